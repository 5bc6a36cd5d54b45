interface FailureLogDeps {
  readonly clock: { now(): number };
  readonly log: (line: string) => void;
}

/** The lines for each queue in one window. An outage of another system makes thousands of tasks fail alike. */
const MAX_LINES = 10;
/** Milliseconds. */
const WINDOW = 60_000;

export type FailureLog = (queue: string, line: string) => void;

/** Logs failures at a limited rate. @param advice says where the others are listed. */
export function failureLog(
  { clock, log }: FailureLogDeps,
  advice = '"raftctl app tasks" and tasks() list all',
): FailureLog {
  const windows = new Map<string, { readonly end: number; lines: number }>();
  return (queue, line) => {
    let window = windows.get(queue);
    if (window === undefined || clock.now() >= window.end)
      windows.set(queue, (window = { end: clock.now() + WINDOW, lines: 0 }));
    if (++window.lines <= MAX_LINES) log(line);
    else if (window.lines === MAX_LINES + 1) log(`further failures (${queue}) are not logged for a minute: ${advice}`);
  };
}
