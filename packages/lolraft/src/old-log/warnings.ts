import { printableLog } from '@lolraft/raft-core/client/internal';

/** Milliseconds between two warnings of one kind. */
const INTERVAL = 60_000;

/** Logs a warning. Kinds must be few. `text` is called only if the warning is logged. */
export type Warn = (kind: string, text: () => string) => void;

/** Logs each kind of warning at once, and then at most once a minute, with the number that were left out. */
export function rateLimited(log: (line: string) => void): Warn {
  const print = printableLog(log);
  const kinds = new Map<string, { at: number; skipped: number }>();
  return (kind, text) => {
    const now = performance.now();
    const last = kinds.get(kind);
    if (last !== undefined && now - last.at < INTERVAL) {
      last.skipped++;
      return;
    }
    kinds.set(kind, { at: now, skipped: 0 });
    print(
      last === undefined || last.skipped === 0 ? text() : `${text()} (${last.skipped} more since the last warning)`,
    );
  };
}
