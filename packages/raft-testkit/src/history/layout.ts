import { printable, widthOf } from './explain.js';
import type { ViolationWindow, WindowOperation } from './window.js';

/** An operation drawn as a bar over a range of columns. */
export interface Bar {
  readonly operation: WindowOperation;
  readonly text: string;
  /** First and last column. */
  readonly from: number;
  readonly to: number;
  /** Whether the operation continues past the end of the window. */
  readonly continues: boolean;
}

export interface Lane {
  /** Empty for an additional lane of the process above. */
  readonly process: string;
  readonly bars: readonly Bar[];
}

export interface Layout {
  readonly lanes: readonly Lane[];
  readonly columns: number;
  /** Times of calls and returns, and their columns. */
  readonly ticks: readonly { readonly column: number; readonly text: string }[];
  /** The labels, if they did not fit and the bars show numbers instead. */
  readonly legend: readonly string[];
}

const GAP = 2;
/** Columns of a bar besides its text: two ends and two spaces. */
const BAR_PADDING = 4;

/**
 * Assigns operations to lanes, one or more per process, and times to columns. Columns keep the order of the times and
 * leave space for the labels. Spare width is distributed to scale. Labels that do not fit become numbers.
 */
export function layOut(window: ViolationWindow, width: number): Layout {
  const labels = window.operations.map(({ label }) => printable(label));
  const full = arrange(window, labels, width);
  if (full.columns <= width) return { ...full, legend: [] };
  const numbers = labels.map((_, i) => String(i + 1));
  return { ...arrange(window, numbers, width), legend: labels.map((label, i) => `${i + 1}: ${label}`) };
}

function arrange(window: ViolationWindow, texts: readonly string[], width: number): Omit<Layout, 'legend'> {
  const { operations, end } = window;
  const continues = ({ returned }: WindowOperation): boolean => returned > end;
  const ends = operations.filter((operation) => !continues(operation)).map(({ returned }) => returned);
  const times = [...new Set([...operations.map(({ called }) => called), ...ends])].sort((a, b) => a - b);
  const minWidth = (i: number): number => widthOf(texts[i] ?? '') + BAR_PADDING;

  // The minimum column of each time: after the previous time, and wide enough for each bar that ends there.
  const minColumns = new Map<number, number>();
  let column = -GAP;
  for (const time of times) {
    column += GAP;
    operations.forEach((operation, i) => {
      if (!continues(operation) && operation.returned === time)
        column = Math.max(column, (minColumns.get(operation.called) ?? column) + minWidth(i) - 1);
    });
    minColumns.set(time, column);
  }
  let last = column;
  operations.forEach((operation, i) => {
    if (continues(operation))
      last = Math.max(last, (minColumns.get(operation.called) ?? 0) + minWidth(i) - 1, column + GAP);
  });

  const [first = 0] = times;
  const span = (times.at(-1) ?? first) - first;
  const spare = Math.max(0, width - last - 1);
  const columnOf = (time: number): number =>
    (minColumns.get(time) ?? 0) + (span === 0 ? 0 : Math.round((spare * (time - first)) / span));
  const columns = last + 1 + (span === 0 ? 0 : spare);
  const bars = operations.map((operation, i): Bar => {
    const open = continues(operation);
    const to = open ? columns - 1 : columnOf(operation.returned);
    return { operation, text: texts[i] ?? '', from: columnOf(operation.called), to, continues: open };
  });
  return {
    lanes: pack(bars),
    columns,
    ticks: times.map((time) => ({ column: columnOf(time), text: String(Number(time.toFixed(3))) })),
  };
}

/** Processes in the order of their first calls; a bar goes to the first lane of its process where it fits. */
function pack(bars: readonly Bar[]): Lane[] {
  const processes = new Map<string, Bar[][]>();
  for (const bar of bars) {
    const { process } = bar.operation;
    const lanes = processes.get(process) ?? [];
    processes.set(process, lanes);
    const free = lanes.find((lane) => (lane.at(-1)?.to ?? -1) < bar.from);
    if (free === undefined) lanes.push([bar]);
    else free.push(bar);
  }
  return [...processes].flatMap(([process, lanes]) =>
    lanes.map((lane, i) => ({ process: i === 0 ? printable(process, 24) : '', bars: lane })),
  );
}
