import type { RwMode } from '../model/commands.js';
import type { SessionId } from '../model/ids.js';
import type { QueryResponse, ObjectInfo, Query, SessionInfo, StakeInfo } from '../model/queries.js';
import type { AcquireResult, LeaveResult } from '../model/results.js';
import { LAST, objectKey } from './keys.js';
import type { LockObject, Session, Stake } from './records.js';
import { requestState } from './release.js';
import { Step } from './step.js';
import type { Store } from './store.js';

/** Runs a query. Read-only. */
export function runQuery(store: Store, query: Query): QueryResponse {
  switch (query.type) {
    case 'check':
      return check(store, query);
    case 'object': {
      const object = store.object(objectKey(query.namespace, query.name));
      if (object === undefined) return { type: 'object', object: undefined, holders: [], waiting: [] };
      return {
        type: 'object',
        object: objectInfo(object),
        holders: store.holders(object.no, undefined, query.limit).map((stake) => stakeInfo(store, stake)),
        waiting: store.waiters(object.no, query.limit).map((stake) => stakeInfo(store, stake)),
      };
    }
    case 'session': {
      const session = store.session(query.session);
      return { type: 'session', session: session === undefined ? undefined : sessionInfo(session) };
    }
    case 'request': {
      const state = requestState(new Step(store, 0, 0), query.session, query.request) ?? { type: 'unknown' };
      return { type: 'request', state: state as AcquireResult | LeaveResult };
    }
    case 'objects':
      return listObjects(store, query);
    case 'sessions':
      return listSessions(store, query);
    case 'namespace': {
      const namespace = store.namespace(query.namespace);
      const { sessions, objects, waiters, requests } = namespace;
      const isOwn = namespace.quotas !== undefined;
      return { type: 'namespace', quotas: store.quotasOf(namespace), isOwn, sessions, objects, waiters, requests };
    }
  }
}

function check(store: Store, { namespace, name, token }: Query & { readonly type: 'check' }): QueryResponse {
  const object = store.object(objectKey(namespace, name));
  if (object === undefined) return { type: 'checked', isCurrent: false, newest: 0 };
  const newest = store.trees.held.nextLowerKey([object.no, LAST, LAST]);
  return {
    type: 'checked',
    isCurrent: store.holders(object.no, token, 1).length > 0,
    newest: newest?.[0] === object.no ? (newest[1] ?? 0) : 0,
  };
}

function objectInfo({ name, kind, size, holds, waiters }: LockObject): ObjectInfo {
  return { name, kind, size, holds, waiters };
}

export function sessionInfo({ id, namespace, owner, ttlMs, epoch, requests }: Session): SessionInfo {
  return { session: id, namespace, owner, ttlMs, epoch, requests };
}

function stakeInfo(store: Store, { session, requests, token, want, leaves }: Stake): StakeInfo {
  const mode: RwMode | undefined = want.kind === 'rwlock' ? want.mode : undefined;
  return {
    session,
    owner: store.session(session)?.owner ?? '',
    requests,
    token,
    mode,
    weight: want.kind === 'semaphore' ? want.weight : 1,
    value: want.kind === 'election' ? want.value : undefined,
    isLeaving: leaves.length > 0,
  };
}

/** One page of a tree keyed by `objectKey`: the values after `after` in one namespace. */
function page<V>(
  tree: { getRange(low: string, high: string, includeHigh: boolean, most: number): [string, V][] },
  { namespace, after, limit }: { readonly namespace: string; readonly after: string; readonly limit: number },
): { values: V[]; more: boolean } {
  // Appending NUL, the smallest character, gives the next possible name. '0' follows '/', so it ends the namespace.
  const from = after === '' ? objectKey(namespace, '') : `${objectKey(namespace, after)}\0`;
  const found = tree.getRange(from, `${namespace}0`, false, limit + 1);
  return { values: found.slice(0, limit).map(([, value]) => value), more: found.length > limit };
}

function listObjects(store: Store, query: Query & { readonly type: 'objects' }): QueryResponse {
  const { values, more } = page(store.trees.objects, query);
  return { type: 'objects', objects: values.map(objectInfo), more };
}

function listSessions(store: Store, query: Query & { readonly type: 'sessions' }): QueryResponse {
  const { values, more } = page<SessionId>(store.trees.members, query);
  const sessions = values.flatMap((id) => {
    const session = store.session(id);
    return session === undefined ? [] : [sessionInfo(session)];
  });
  return { type: 'sessions', sessions, more };
}
