export interface Entry {
  readonly key: string;
  readonly value: string;
}

/** A request that the server refused, or whose connection was lost. Under faults that is allowed. */
export class RequestFailure extends Error {
  override readonly name = 'RequestFailure';
}

/** Ends a watch or a reader. */
export type Close = () => void;

/** One API of one node, as the workload uses it. An API omits the methods that it does not support. */
export interface Api extends AsyncDisposable {
  /** Writes all in one transaction. @returns its revision. */
  putAll(entries: readonly Entry[]): Promise<number>;
  /** A write with a large response: one transaction puts the entry, and returns the value of `key`. */
  putAndGet(entry: Entry, key: string): Promise<string | undefined>;
  range(prefix: string): Promise<Entry[]>;
  /** The keys that were changed from this revision on, in descending order of their values. */
  sortedRange?(prefix: string, minRevision: number): Promise<Entry[]>;
  /** @returns the deleted entries. */
  deleteAll(prefix: string): Promise<Entry[]>;
  /** Watches from a revision on. @returns the previous entries of the first `count` deletions. */
  deletions?(prefix: string, fromRevision: number, count: number): Promise<Entry[]>;
  /** Grants a lease, and renews it this many times concurrently. @returns how many renewals were confirmed. */
  renew(times: number): Promise<number>;
  /** Requests the keys, and reads nothing of the response. */
  stall(prefix: string): Promise<Close>;
}

export const LEASE_SECONDS = 600;
/** Milliseconds for each request. */
export const TIMEOUT = 120_000;

export function times<T>(count: number, make: (i: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i));
}

/** Like `Promise.all`, but a failed request hides no other error, and nothing is left running. */
export async function all<T>(promises: readonly Promise<T>[]): Promise<T[]> {
  for (const result of await Promise.allSettled(promises))
    if (result.status === 'rejected' && !(result.reason instanceof RequestFailure)) throw result.reason;
  return Promise.all(promises);
}
