import { printableLog } from '@lolraft/raft-core/internal';

/** Options of `partedApp`. */
export interface AppLogOptions {
  /** Gets warnings about bugs of the app. Default: `console.warn`. */
  readonly log?: ((line: string) => void) | undefined;
}

/** Reports a warning. `kind` is one of a few fixed names, by which repetitions are counted. */
export type Warn = (kind: string, message: string) => void;

/** Logs the 1st, 10th, 100th... warning of each kind, so that a frequent command cannot flood the log. */
export function warnings({ log = (line) => console.warn(line) }: AppLogOptions = {}): Warn {
  const print = printableLog(log);
  const counts = new Map<string, number>();
  return (kind, message) => {
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    if (/^10*$/.test(String(count))) print(`lol sharding: ${count === 1 ? '' : `(${count} times so far) `}${message}`);
  };
}
