import { KvsError, type TxnRequest } from '@lolraft/kvs-client';
import { InternalError } from '@lolraft/raft-core';
import { GrpcStatus } from '../../grpc/status.js';
import type { Call } from '../../call.js';
import type { ChangeOptions, LocalStore } from '../../../service/local-store.js';
import { writes } from '../../../machine/state/check.js';
import { boundsOf } from '../../../machine/tree/keys.js';
import { keyValueOf, prevKvOf, rangeBodyOf, type RangeBody } from './responses.js';
import type { MethodResult } from '../contract.js';
import { EtcdError, etcdError } from '../errors.js';
import { asEtcdError } from '../failures.js';
import { LongRange } from '../paging/long-range.js';
import { type MaybePaged, Pages, VIEW } from '../paging/pages.js';
import { EtcdRange } from './range.js';
import { deletionOf, isSerializable, putOf, txnOf } from './requests.js';
import { type TxnBody, TxnResponse } from '../paging/txn-response.js';
import type { View, Views } from '../../views.js';
import { proto } from '../wire.js';

/** The options of a write without a guard or a session. */
export const NO_OPTIONS: ChangeOptions = { guard: undefined, session: undefined, sequence: undefined };
/** The maximum number of attempts of a long read, if the history that it needs is compacted meanwhile. */
const MAX_TRIES = 5;
/** The key limit of the first page of a sorted or filtered range. It is low, as a longer range discards that page. */
const PROBE_KEYS = 256;

export interface ReadDeps {
  readonly store: LocalStore;
  readonly views: Views;
}

/**
 * Reads a range. The first read waits for the read barrier and checks the caller's rights. Most ranges need no other.
 * @throws {EtcdError | KvsError | RaftError} as all functions here.
 */
export async function range(
  { store, views }: ReadDeps,
  request: proto.RangeRequest.$Properties,
  call: Call,
): Promise<MethodResult<RangeBody & MaybePaged>> {
  const wanted = new EtcdRange(request);
  const query = wanted.needsAll ? { ...wanted.request, limit: PROBE_KEYS } : wanted.request;
  for (let tries = 1; ; tries++) {
    const { revision, result } = await store.read(query, wanted.isSerializable ? 'local' : 'linearizable');
    if (wanted.isCoveredBy(result)) return { revision, body: rangeBodyOf(wanted.select(result)) };
    // The closure below must not keep the first page in memory.
    const { count } = result;
    const view = await views.pin(call);
    if (query.revision === 0 && mayRetry(view, revision, tries)) continue;
    const segment = { bounds: boundsOf(query), revision: query.revision || revision };
    const body = await closeOnFailure(view, () => new LongRange(view, wanted, [segment]).evaluate(count, true));
    if (body.kvs instanceof Pages) return { revision, body: { ...body, [VIEW]: view } };
    view.close();
    return { revision, body };
  }
}

/** The first key of a range, in its order. */
export async function first(
  deps: ReadDeps & Call,
  request: proto.RangeRequest.$Properties,
): Promise<{ readonly revision: number; readonly first: proto.KeyValue.$Properties | undefined }> {
  const { revision, body } = await range(deps, new proto.RangeRequest({ ...request, limit: 1 }), deps);
  if (body.kvs instanceof Pages) throw new InternalError('a range of one key has pages');
  return { revision, first: body.kvs[0] };
}

/** Whether to read again because the revision of the first read is compacted by now. If so, it closes the view. */
function mayRetry(view: View, revision: number, tries: number): boolean {
  if (revision >= view.store.oldestRevision || tries === MAX_TRIES) return false;
  view.close();
  return true;
}

async function closeOnFailure<T>(view: View, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    view.close();
    throw error;
  }
}

export async function put(
  store: LocalStore,
  request: proto.PutRequest.$Properties,
): Promise<MethodResult<proto.PutResponse.$Properties>> {
  const { revision, result } = await store.change(putOf(request), NO_OPTIONS);
  return { revision, body: { prev_kv: prevKvOf(result.prevKv) } };
}

export async function deleteRange(
  store: LocalStore,
  request: proto.DeleteRangeRequest.$Properties,
): Promise<MethodResult<proto.DeleteRangeResponse.$Properties>> {
  const deletion = deletionOf(request);
  const { revision, result } = await store.change(deletion, NO_OPTIONS).catch((error: unknown) => {
    if (!(error instanceof KvsError) || error.code !== 'TOO_MANY_KEYS') throw error;
    // The first attempt lacks `unbounded`, which a leader of 0.4.0 refuses at cluster version 1.
    return store.change({ ...deletion, unbounded: true }, NO_OPTIONS);
  });
  return { revision, body: { deleted: result.deleted, prev_kvs: result.prevKvs.map(keyValueOf) } };
}

export async function txn(
  deps: ReadDeps,
  request: proto.TxnRequest.$Properties,
  call: Call,
): Promise<MethodResult<TxnBody & MaybePaged>> {
  const wanted = txnOf(request);
  if (writes(wanted)) return await writingTxn(deps, request, wanted, call);
  for (let tries = 1; ; tries++) {
    const { revision, result } = await deps.store.read(wanted, isSerializable(request) ? 'local' : 'linearizable');
    const response = new TxnResponse(request, result, revision);
    if (!response.isCut) return { revision, body: response.body };
    const view = await deps.views.pin(call);
    if (!mayRetry(view, revision, tries)) return { revision, body: await completed(response, view) };
  }
}

async function writingTxn(
  { store, views }: ReadDeps,
  request: proto.TxnRequest.$Properties,
  wanted: TxnRequest,
  call: Call,
): Promise<MethodResult<TxnBody & MaybePaged>> {
  const { revision, result } = await store.change(wanted, NO_OPTIONS);
  const response = new TxnResponse(request, result, revision);
  if (!response.isCut) return { revision, body: response.body };
  // The original error could make this node or the client repeat a transaction that is applied.
  const fail = (error: unknown): never => {
    const { code, message } = asEtcdError(error);
    const applied = `the transaction was applied at revision ${revision}`;
    const text = `${applied}, but its ranges could not be read (${message}): do not repeat it`;
    throw new EtcdError(code === GrpcStatus.INTERNAL ? code : GrpcStatus.DATA_LOSS, text, { cause: error });
  };
  const view = await views.pin(call).catch(fail);
  return { revision, body: await completed(response, view, fail).catch(fail) };
}

async function completed(
  response: TxnResponse,
  view: View,
  fail?: (error: unknown) => never,
): Promise<TxnBody & MaybePaged> {
  await closeOnFailure(view, () => response.complete(view, fail));
  return { ...response.body, [VIEW]: view };
}

/** Compacts the history. It frees the memory at once, whether or not the request sets `physical`. */
export async function compact(
  store: LocalStore,
  { revision = 0 }: proto.CompactionRequest.$Properties,
): Promise<MethodResult<proto.CompactionResponse.$Properties>> {
  if ((revision ?? 0) < 0) throw etcdError('compacted');
  const done = await store.write({ type: 'compact', revision: revision ?? 0 });
  return { revision: done.revision, body: {} };
}
