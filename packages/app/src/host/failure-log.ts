import type { Leader } from './leader.js';

/** The lines for each queue in one window. An outage of another system makes thousands of tasks fail alike. */
const MAX_LINES = 10;
/** Milliseconds. */
const WINDOW = 60_000;

export type FailureLog = (queue: string, line: string) => void;

/** Logs the failures of tasks at a limited rate. */
export function failureLog({ clock, log }: Pick<Leader, 'clock' | 'log'>): FailureLog {
  const windows = new Map<string, { readonly end: number; lines: number }>();
  return (queue, line) => {
    let window = windows.get(queue);
    if (window === undefined || clock.now() >= window.end)
      windows.set(queue, (window = { end: clock.now() + WINDOW, lines: 0 }));
    if (++window.lines <= MAX_LINES) log(line);
    else if (window.lines === MAX_LINES + 1)
      log(`further failures (${queue}) are not logged for a minute: "raftctl app tasks" and tasks() list all`);
  };
}
