import type { ErrorRow } from '@lolraft/raft-client/internal';
import type { DeclaredApp } from '../declaration.js';
import type { AppReport } from '../status.js';
import { ErrorCounts } from './error-counts.js';

/** A `timer` is a command that a timer has run. For `effect` and `cron`, each attempt is a call. */
export type CallKind = 'command' | 'query' | 'timer' | 'effect' | 'cron';

export interface CallCount {
  readonly kind: CallKind;
  readonly name: string;
  /** Includes the failures. */
  calls: number;
  failures: number;
}

/** What one node knows of its app, with or without shards. */
export interface LocalReport extends AppReport {
  readonly calls: readonly CallCount[];
  readonly errors: readonly ErrorRow[];
  /** See `Incidents.oftenBlocking`. */
  readonly oftenBlocking?: readonly string[];
}

/**
 * The calls that one node has run since its start, in all its groups. A command counts only at the leader that has
 * written its entry, so a replay counts nothing, and the counts of all nodes add up.
 */
export class CallCounts {
  /** These include the commands of other leaders. */
  readonly errors = new ErrorCounts();
  readonly #byKind: Readonly<Record<CallKind, Map<string, CallCount>>> = {
    command: new Map(),
    query: new Map(),
    timer: new Map(),
    effect: new Map(),
    cron: new Map(),
  };

  /** `testCluster` also passes a class app. */
  constructor({ commands = {}, queries = {}, effects = {} }: Partial<DeclaredApp>) {
    // Prometheus misses the first increase of a series that does not begin at 0.
    for (const name of Object.keys(commands)) this.#of('command', name);
    for (const name of Object.keys(queries)) this.#of('query', name);
    for (const name of Object.keys(effects)) this.#of('effect', name);
  }

  #of(kind: CallKind, name: string): CallCount {
    let count = this.#byKind[kind].get(name);
    if (count === undefined) this.#byKind[kind].set(name, (count = { kind, name, calls: 0, failures: 0 }));
    return count;
  }

  /** @param name must come from the app's code and not from a client, because it becomes a label. */
  add(kind: CallKind, name: string, hasFailed: boolean): void {
    const count = this.#of(kind, name);
    count.calls++;
    if (hasFailed) count.failures++;
  }

  /** Runs and counts a query. The runs of a watch are no calls. @param date milliseconds since 1970. */
  query<T>(name: string, run: () => T, date: number, isWatch: boolean): T {
    const count = this.#of('query', name);
    if (!isWatch) count.calls++;
    const failed = (error: unknown): void => {
      if (!isWatch) count.failures++;
      this.errors.add('query', name, error, date);
    };
    try {
      const result = run();
      if (result instanceof Promise) result.catch(failed);
      return result;
    } catch (error) {
      failed(error);
      throw error;
    }
  }

  list(): CallCount[] {
    return Object.values(this.#byKind).flatMap((counts) => Array.from(counts.values(), (count) => ({ ...count })));
  }
}
