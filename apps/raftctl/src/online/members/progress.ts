import type { Terminal } from '@lolraft/cli';

/** Milliseconds between two lines of progress in a log. A command that ends sooner prints none. */
const LOGGED_INTERVAL = 10_000;

/** Shows the progress of a long wait: in place on a TTY, and otherwise as a line now and then. Undefined clears it. */
export function progressOn(terminal: Terminal, now = (): number => performance.now()): Terminal['progress'] {
  let loggedAt = now();
  return (line) => {
    terminal.progress(line);
    if (terminal.isWatched || line === undefined || now() - loggedAt < LOGGED_INTERVAL) return;
    loggedAt = now();
    terminal.note(`raftctl: ${line}`);
  };
}
