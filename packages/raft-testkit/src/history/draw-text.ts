import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { explainWindow, widthOf } from './explain.js';
import { layOut, type Bar } from './layout.js';
import type { ViolationWindow } from './window.js';

const DEFAULT_WIDTH = 100;
const MIN_WIDTH = 20;

function drawBar({ operation, text, from, to, continues }: Bar): string {
  const [left, line, right] = operation.needed ? ['┣', '━', '┫'] : ['├', '─', '┤'];
  const padding = to - from - 1 - widthOf(text) - 2;
  const before = Math.floor(padding / 2);
  return `${left}${line.repeat(before)} ${text} ${line.repeat(padding - before)}${continues ? '▷' : right}`;
}

/** Builds a row with each text at its column. Omits a text that would overlap the previous one. */
function row(texts: readonly { readonly column: number; readonly text: string }[]): string {
  let line = '';
  let length = 0;
  for (const { column, text } of texts) {
    if (length > 0 && column <= length) continue;
    line += ' '.repeat(column - length) + text;
    length = column + widthOf(text);
  }
  return line;
}

/**
 * Draws the window as text: a timeline with one or more rows per process, and a sentence that explains it.
 * @param options.width Columns to fill. Labels that do not fit become numbers with a legend. Default: 100.
 */
export function drawText(window: ViolationWindow, options: { readonly width?: number } = {}): string {
  warnOfUnknownOptions('drawText', options, { width: true });
  const names = window.operations.map(({ process }) => process);
  const margin = Math.max(0, ...layOut(window, MIN_WIDTH).lanes.map(({ process }) => widthOf(process)));
  const indent = names.every((name) => name === '') ? 0 : margin + 1;
  const { lanes, ticks, legend } = layOut(window, Math.max(MIN_WIDTH, (options.width ?? DEFAULT_WIDTH) - indent));
  const head = (process: string): string => process + ' '.repeat(indent - widthOf(process));
  const alone = window.operations.filter(({ needed }) => needed).length === 1;
  const keys = [alone ? '━ cannot be explained' : '━ contradicts the others'];
  if (window.operations.some(({ needed }) => !needed)) keys.push('─ may have taken effect, or not');
  if (lanes.some(({ bars }) => bars.some(({ continues }) => continues))) keys.push('▷ did not return in time');
  return [
    ...lanes.map(({ process, bars }) =>
      (head(process) + row(bars.map((bar) => ({ column: bar.from, text: drawBar(bar) })))).trimEnd(),
    ),
    `${head('')}${row(ticks)}`,
    ...legend,
    '',
    keys.join('   '),
    explainWindow(window),
  ].join('\n');
}
