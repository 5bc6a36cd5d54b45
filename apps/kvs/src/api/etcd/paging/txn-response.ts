import type { OperationResult, RangeResult, TxnResult } from '@lolraft/kvs-client';
import { InternalError } from '@lolraft/raft-core';
import { segmentsOf } from '../../../machine/history/key-view.js';
import { type Bounds, boundsOf } from '../../../machine/tree/keys.js';
import { keyValueOf, prevKvOf, rangeBodyOf, type RangeBody } from '../methods/responses.js';
import { LongRange } from './long-range.js';
import { Pages } from './pages.js';
import { EtcdRange } from '../methods/range.js';
import { deletionOf, putOf } from '../methods/requests.js';
import type { View } from '../../views.js';
import type { proto } from '../wire.js';

type RangeResponse = { -readonly [K in keyof RangeBody]: RangeBody[K] } & Pick<
  proto.RangeResponse.$Properties,
  'header'
>;

type OperationBody =
  | Pick<proto.ResponseOp.$Properties, 'response_put' | 'response_delete_range'>
  | { readonly response_range: RangeResponse }
  | { readonly response_txn: TxnBody & Pick<proto.TxnResponse.$Properties, 'header'> };

export interface TxnBody {
  readonly succeeded: boolean;
  readonly responses: readonly OperationBody[];
}

/** A range of which the state machine gave only the first page. */
interface CutRange {
  readonly wanted: EtcdRange;
  readonly response: RangeResponse;
  /** How many writes of the transaction came before it. */
  readonly writes: number;
}

/** Builds the response to a transaction from its result. If `isCut`, the body is right only after `complete`. */
export class TxnResponse {
  readonly body: TxnBody;
  readonly #before: number;
  readonly #after: number;
  /** The operations that have changed something, in their order. */
  readonly #writes: proto.RequestOp.$Properties[] = [];
  readonly #cut: CutRange[] = [];

  /** @param revision of the store after the transaction. */
  constructor(request: proto.TxnRequest.$Properties, result: TxnResult, revision: number) {
    this.#after = revision;
    this.#before = hasChanged(result) ? revision - 1 : revision;
    this.body = this.#txn(request, result);
  }

  get isCut(): boolean {
    return this.#cut.length > 0;
  }

  /** Evaluates the cut ranges on the history of a view. @throws {EtcdError} */
  async complete(view: View, onPageError?: (error: unknown) => never): Promise<void> {
    const written = this.#writes.map(boundsOfWrite);
    for (const { wanted, response, writes } of this.#cut) {
      const { request } = wanted;
      const bounds = boundsOf(request);
      const segments =
        request.revision === 0
          ? segmentsOf(bounds, written.slice(0, writes), this.#before, this.#after)
          : [{ bounds, revision: request.revision }];
      const { kvs, ...rest } = await new LongRange(view, wanted, segments).evaluate(response.count, false);
      Object.assign(response, rest, { kvs: onPageError && kvs instanceof Pages ? kvs.catch(onPageError) : kvs });
      await view.pause();
    }
  }

  #txn(request: proto.TxnRequest.$Properties, { succeeded, results }: TxnResult): TxnBody {
    const operations = (succeeded ? request.success : request.failure) ?? [];
    return { succeeded, responses: results.map((result, i) => this.#operation(operations[i] ?? missing(), result)) };
  }

  #operation(operation: proto.RequestOp.$Properties, result: OperationResult): OperationBody {
    // As with etcd, an inner transaction has an empty header.
    if (result.type === 'txn')
      return { response_txn: { header: {}, ...this.#txn(operation.request_txn ?? missing(), result) } };
    if (hasChanged(result)) this.#writes.push(operation);
    const header = { revision: this.#writes.length > 0 ? this.#after : this.#before };
    switch (result.type) {
      case 'put':
        return { response_put: { header, prev_kv: prevKvOf(result.prevKv) } };
      case 'deleteRange':
        return { response_delete_range: { header, deleted: result.deleted, prev_kvs: result.prevKvs.map(keyValueOf) } };
      case 'range':
        return { response_range: this.#range(new EtcdRange(operation.request_range ?? missing()), result, header) };
    }
  }

  #range(wanted: EtcdRange, first: RangeResult, header: proto.ResponseHeader.$Properties): RangeResponse {
    if (wanted.isCoveredBy(first)) return { header, ...rangeBodyOf(wanted.select(first)) };
    const response = { header, kvs: [], more: true, count: first.count };
    this.#cut.push({ wanted, response, writes: this.#writes.length });
    return response;
  }
}

function hasChanged(result: OperationResult): boolean {
  if (result.type === 'txn') return result.results.some(hasChanged);
  return result.type === 'put' || (result.type === 'deleteRange' && result.deleted > 0);
}

function boundsOfWrite({ request_put, request_delete_range }: proto.RequestOp.$Properties): Bounds {
  if (request_put) return boundsOf({ key: putOf(request_put).key, rangeEnd: new Uint8Array(0) });
  return boundsOf(deletionOf(request_delete_range ?? missing()));
}

function missing(): never {
  throw new InternalError('the results of a transaction do not match its operations');
}
