import { AppError } from '@lolraft/raft-core';
import { decodeRequest, textOf } from '../machine/messages.js';
import { Dependencies } from './dependencies.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { missedChange, type RunQuery } from './live-queries.js';
import { ReadSet } from '../state/read-set.js';

/** The part of the class `Replica` that the check reads. */
interface Replica {
  readonly machine: ReplicatedState;
  readonly requests: { readonly query: RunQuery };
}

/** For tests: runs a query after each write, to find a change that a watch would miss. */
export class WatchCheck {
  readonly replica: Replica;
  readonly #request: Uint8Array;
  readonly #dependencies: Dependencies<this>;
  /** Undefined if the next result may differ without a change. */
  #expected: string | undefined;

  constructor(replica: Replica, request: Uint8Array) {
    this.replica = replica;
    this.#request = request;
    this.#dependencies = new Dependencies(replica.machine);
  }

  /** Returns a message if the result has changed since the last call, and nothing that the query had read has. */
  run(): string | undefined {
    const { machine, requests } = this.replica;
    // In a database, each write counts as a change.
    if (machine.rules === undefined || machine.usesEngine) return undefined;
    const expected = this.#dependencies.takeChanged().length === 0 ? this.#expected : undefined;
    const reads = new ReadSet();
    let result: string;
    try {
      result = textOf(requests.query(this.#request, undefined, reads) as Uint8Array);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      result = `error ${error.appCode}`;
    }
    this.#dependencies.set(this, reads);
    this.#expected = reads.usesNow ? undefined : result;
    if (expected === undefined || expected === result) return undefined;
    return missedChange(decodeRequest(this.#request, ['query']).header.name);
  }
}
