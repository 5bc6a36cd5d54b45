import type { ErrorRow } from '@lolraft/raft-client/internal';
import { AppError } from '@lolraft/raft-core';

/** @limit Rows of failures on the status page. The one that has not occurred for the longest time is dropped. */
const MAX_ROWS = 200;

/** The failures that one node has seen since its start, by function and code. Messages may have private data. */
export class ErrorCounts {
  /** The latest comes last. */
  readonly #rows = new Map<string, ErrorRow>();

  /** @param date milliseconds since 1970. */
  add(kind: string, name: string, error: unknown, date: number): void {
    const code = error instanceof AppError ? error.appCode : undefined;
    const key = [kind, code, name].join();
    const count = (this.#rows.get(key)?.count ?? 0) + 1;
    this.#rows.delete(key);
    this.#rows.set(key, { kind, name, code, count, date });
    if (this.#rows.size > MAX_ROWS) this.#rows.delete(this.#rows.keys().next().value as string);
  }

  /** The latest comes first. */
  list(): ErrorRow[] {
    return [...this.#rows.values()].reverse();
  }
}
