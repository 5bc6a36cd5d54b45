import { Fields } from '@lolraft/cli';
import {
  compareKey,
  deleteKey,
  getKey,
  type Guard,
  type Operation,
  type OperationResult,
  putKey,
  type RangeRequest,
  REQUEST_OVERHEAD_BYTES,
} from '@lolraft/kvs-client';
import { rangeOf } from '@lolraft/kvs-client/internal';
import { type AccessRole, DEFAULT_GROUP, InvalidArgumentError, type ReadLevel } from '@lolraft/raft-core';
import {
  handleAppCall,
  type AppCallOptions,
  type HttpResponse,
  type HttpRequest,
  json,
  type Route,
} from '@lolraft/node';
import { refuseAppCall } from '@lolraft/node/internal';
import type { NodeMemory } from '../node-memory.js';
import { keysOf } from '../json/keys.js';
import { checkJsonLimits } from '../json/scan.js';
import { txnOf } from '../json/txn.js';
import { keyValueView, txnView } from '../json/views.js';
import { writes } from '../../machine/state/check.js';
import type { RouteContext } from './route-context.js';
import { cursorOf, rangeAt } from './cursor.js';
import { kvsFailure } from './failures.js';
import * as leases from './leases.js';
import type { OpenStore } from './http-store.js';
import { Responses } from './responses.js';
import { CALL_MS, type ChangeOptions } from '../../service/local-store.js';

export interface KvsHttpOptions extends Omit<AppCallOptions<HttpRequest, HttpResponse>, 'failureOf'> {
  readonly open: OpenStore;
  readonly maxValueBytes: number;
  readonly memory: NodeMemory;
  /** Logs a failure that cannot be reported to the caller, since the response has begun. */
  readonly warn: (text: string) => void;
}

type Handler = (context: RouteContext) => Promise<HttpResponse>;

/** The timeout of a route, including the time to forward the request to the leader. */
const ROUTE_MS = 3 * CALL_MS;
const LEVELS = ['linearizable', 'lease', 'local'] as const;
/** Leaves bytes unchanged, since `Responses` encodes them while it sends them. */
const asBytes = (bytes: Uint8Array): Uint8Array => bytes;

/** The store as JSON over HTTP, for curl and for programs without a client: see docs/reference/kvs.md. */
export function kvsRoutes({ open, maxValueBytes, memory, warn, ...access }: KvsHttpOptions): Route[] {
  const onFault = (error: unknown): void => warn(`a response over HTTP failed: ${String(error)}`);
  const responses = (request: HttpRequest): Responses => new Responses(memory, request, onFault);
  const passOn: KvsHttpOptions['passOn'] = (url, request) =>
    access.passOn?.(url, request)?.then((response) => responses(request).encoded(response, request.method !== 'GET'));
  const calls = { ...access, passOn, failureOf: kvsFailure };
  const route = (
    method: Route['method'],
    path: string,
    role: AccessRole,
    handle: Handler,
    maxBodyBytes = 0,
  ): Route => ({
    method,
    path,
    maxBodyBytes,
    timeout: ROUTE_MS,
    admit: (request) => refuseAppCall(request, role, calls),
    handle: (request) =>
      handleAppCall(request, role, calls, (requireRole) => {
        const query = Fields.ofQuery(request.query);
        const store = open(query.text('group') ?? DEFAULT_GROUP, request.signal);
        return handle({ store, query, request, requireRole, respond: responses(request) });
      }),
  });
  // Binary data takes a third more in base64, and JSON escapes rarely double a text.
  const maxTxnBytes = 2 * (maxValueBytes + REQUEST_OVERHEAD_BYTES);
  const KEY = '/v1/keys/:key';
  const SESSION = '/v1/sessions/:session';
  const LEASE = '/v1/leases/:lease';
  return [
    route('GET', '/v1/keys', 'read', list),
    route('GET', KEY, 'read', get),
    route('PUT', KEY, 'write', put, maxValueBytes),
    route('DELETE', KEY, 'write', remove),
    route('POST', '/v1/txn', 'read', transact, maxTxnBytes),
    route('GET', '/v1/leases', 'read', leases.list),
    route('POST', '/v1/leases', 'write', leases.grant),
    route('GET', LEASE, 'read', leases.describe),
    route('PUT', LEASE, 'write', leases.renew),
    route('DELETE', LEASE, 'write', leases.revoke),
    route('POST', '/v1/sessions', 'write', async ({ store, query }) => {
      const key = query.text('key');
      query.end();
      const { session, ttl } = await store.openSession(key);
      return json(201, { session, ttl });
    }),
    route('PUT', SESSION, 'write', async ({ store, query, request }) => {
      query.end();
      return json(200, { ttl: await store.keepSession(sessionOf(request)) });
    }),
    route('DELETE', SESSION, 'write', async ({ store, query, request }) => {
      query.end();
      await store.closeSession(sessionOf(request));
      return json(200, {});
    }),
  ];
}

function sessionOf({ parameters: { session = '' } }: HttpRequest): string {
  return session;
}

function levelOf(query: Fields): ReadLevel['type'] | undefined {
  return query.oneOf('level', LEVELS);
}

async function get({ store, query, request, respond }: RouteContext): Promise<HttpResponse> {
  const level = levelOf(query);
  const revision = query.number('revision') ?? 0;
  const isRaw = query.flag('raw') ?? false;
  query.end();
  const { result } = await store.read({ ...getKey(keyOf(request)), revision }, level);
  const [kv] = result.kvs;
  if (kv === undefined)
    return json(404, {
      code: 'KEY_NOT_FOUND',
      message: 'there is no such key',
      outcome: 'not_applied',
      retryable: false,
    });
  if (isRaw) return respond.encoded({ status: 200, type: 'application/octet-stream', body: kv.value });
  return respond.json(200, keyValueView(kv, asBytes));
}

function keyOf({ parameters: { key = '' } }: HttpRequest): string {
  return key;
}

async function list({ store, query, respond }: RouteContext): Promise<HttpResponse> {
  const level = levelOf(query);
  const range = listedRange(query);
  query.end();
  const { revision, result, next } = await store.page(range, level);
  const kvs = result.kvs.map((kv) => keyValueView(kv, asBytes));
  return respond.json(200, {
    revision,
    count: result.count,
    kvs: range.keysOnly ? kvs.map((kv) => ({ ...kv, value: undefined })) : kvs,
    next: next && cursorOf(next),
  });
}

function listedRange(query: Fields): RangeRequest {
  const cursor = query.text('next');
  if (cursor !== undefined) return rangeAt(cursor);
  return {
    type: 'range',
    ...(keysOf(query) ?? rangeOf('all')),
    limit: query.number('limit') ?? 0,
    revision: query.number('revision') ?? 0,
    keysOnly: query.flag('keysOnly') ?? false,
    countOnly: false,
  };
}

/** The session and sequence number that deduplicate a retried write. */
function sessionOptionsOf(query: Fields): Pick<ChangeOptions, 'session' | 'sequence'> {
  return { session: query.text('session'), sequence: query.number('sequence') };
}

function guardOf(query: Fields): Guard | undefined {
  const name = query.text('guard');
  const token = query.number('guardToken');
  if ((name === undefined) !== (token === undefined))
    throw new InvalidArgumentError('guard and guardToken must be used together');
  return name === undefined || token === undefined ? undefined : { name, token };
}

function put(context: RouteContext): Promise<HttpResponse> {
  const { request, query } = context;
  const lease = query.number('lease');
  const keepLease = query.flag('keepLease') ?? false;
  const options = { ...(lease !== undefined && { lease }), ...(keepLease && { keepLease }) };
  return changeKey(context, putKey(keyOf(request), request.body, false, options), () => undefined);
}

function remove(context: RouteContext): Promise<HttpResponse> {
  return changeKey(context, deleteKey(keyOf(context.request)), (done) =>
    done?.type === 'deleteRange' ? { deleted: done.deleted } : undefined,
  );
}

/** Writes one key. An `ifRevision` must be the key's last revision; 0 means that the key must not exist. */
async function changeKey(
  { store, query, request, respond }: RouteContext,
  operation: Operation,
  view: (done: OperationResult | undefined) => object | undefined,
): Promise<HttpResponse> {
  const key = keyOf(request);
  const expected = query.number('ifRevision');
  const options = { ...sessionOptionsOf(query), guard: guardOf(query) };
  query.end();
  const compare = expected === undefined ? [] : [compareKey(key, '=', { field: 'modRevision', number: expected })];
  const txn = { type: 'txn', compare, success: [operation], failure: [getKey(key)] } as const;
  const { revision, result } = await store.change(txn, options);
  const [done] = result.results;
  if (result.succeeded) return json(200, { revision, ...view(done) });
  const current = done?.type === 'range' ? done.kvs[0] : undefined;
  return respond.json(409, {
    code: 'NOT_AS_EXPECTED',
    message:
      current === undefined ? 'the key does not exist' : `the key was last changed at revision ${current.modRevision}`,
    outcome: 'not_applied',
    retryable: false,
    details: { current: current === undefined ? null : keyValueView(current, asBytes) },
  });
}

/** A transaction without writes, guard or session is a read, and needs only the role `read`. */
async function transact({ store, query, request, requireRole, respond }: RouteContext): Promise<HttpResponse> {
  checkJsonLimits(request.body);
  const { txn, guard } = txnOf(Fields.ofBody(request.body));
  const sessionOptions = sessionOptionsOf(query);
  query.end();
  if (!writes(txn) && guard === undefined && sessionOptions.session === undefined) {
    const { revision, result } = await store.read(txn);
    return respond.json(200, txnView(revision, result, asBytes));
  }
  await requireRole('write');
  const { revision, result } = await store.change(txn, { ...sessionOptions, guard });
  return respond.json(200, txnView(revision, result, asBytes), true);
}
