// Sends operations of a session in batches. The rules:
//
// 1. One batch is in flight, and it is repeated until it has a response. So no operation overtakes an earlier one.
// 2. A batch has the waiting operations with the lowest `order`, as far as they fit into one request.
import { encodeMessage } from '@lolraft/proto-kit';
import { InvalidArgumentError, ProtocolError, RaftError } from '@lolraft/raft-core';
import { proto } from '../../codec/generated.js';
import { SUBMIT } from '../../codec/methods.js';
import { MAX_OPERATIONS, MAX_REQUEST_BYTES, requestTooLong } from '../../protocol/limits.js';
import { isOutage } from '../lock-error.js';
import { pause } from '../pause.js';
import type { SenderDeps } from './entry.js';

/** Upper bounds of the bytes that a request adds to each operation, and to all of them. */
const OPERATION_OVERHEAD = 4;
const REQUEST_OVERHEAD = 32;

export interface Submission {
  readonly operation: proto.Operation.$Properties;
  readonly order: number;
  readonly onResult: (result: proto.OperationResult.$Properties) => void;
  /** Called with an error that a retry would not fix. The operation may have had its effect. */
  readonly onError: (error: unknown) => void;
}

export class Submitter {
  readonly #deps: SenderDeps;
  readonly #waiting: { readonly submission: Submission; readonly bytes: number }[] = [];
  #isSending = false;
  /** Resolves once the results of the batch in flight are delivered. */
  inFlight: Promise<void> | undefined;

  constructor(deps: SenderDeps) {
    this.#deps = deps;
  }

  /** @throws {InvalidArgumentError} if the operation fits into no request. */
  add(submission: Submission): void {
    const bytes = encodeMessage(proto.Operation, submission.operation).length + OPERATION_OVERHEAD;
    if (bytes + REQUEST_OVERHEAD > MAX_REQUEST_BYTES) throw new InvalidArgumentError(requestTooLong(bytes));
    this.#waiting.push({ submission, bytes });
    if (this.#isSending) return;
    this.#isSending = true;
    this.#deps.background(this.#sendAll());
  }

  async #sendAll(): Promise<void> {
    for (;;) {
      // The callers that the last results have woken add their next operations in this turn.
      await new Promise<void>((resolve) => this.#deps.clock.defer(resolve));
      if (this.#waiting.length === 0) break;
      await (this.inFlight = this.#send(this.#takeBatch()));
    }
    this.#isSending = false;
  }

  #takeBatch(): Submission[] {
    const waiting = this.#waiting.sort((a, b) => a.submission.order - b.submission.order);
    let total = REQUEST_OVERHEAD;
    const end = waiting.findIndex(({ bytes }, at) => at === MAX_OPERATIONS || (total += bytes) > MAX_REQUEST_BYTES);
    return waiting.splice(0, end === -1 ? waiting.length : end).map(({ submission }) => submission);
  }

  async #send(batch: readonly Submission[]): Promise<void> {
    let results: readonly proto.OperationResult.$Properties[];
    try {
      results = await this.#call(batch.map(({ operation }) => operation));
    } catch (error) {
      for (const { onError } of batch) onError(error);
      return;
    }
    for (const [at, result] of results.entries()) batch[at]?.onResult(result);
  }

  async #call(operations: proto.Operation.$Properties[]): Promise<readonly proto.OperationResult.$Properties[]> {
    const { clock, calls, timeout, session, numbers } = this.#deps;
    const { signal } = session.ended;
    for (let failures = 1; ; failures++) {
      signal.throwIfAborted();
      try {
        const message = { session: session.idBytes, floor: numbers.floor, operations };
        const { results } = await calls.call(SUBMIT, message, { signal, timeout });
        if (results.length === operations.length) return results;
        throw new ProtocolError(`${operations.length} operations got ${results.length} results`);
      } catch (error) {
        if (!(error instanceof RaftError && (error.retryable || isOutage(error)))) throw error;
      }
      await pause(clock, failures, signal);
    }
  }
}
