import type { WorkBudget, Stepwise } from '@lolraft/app/parts';
import type { Command, Query } from '@lolraft/kvs-client';
import {
  decodeCommand,
  decodeQuery,
  encodeCommand,
  encodeResponse,
  encodeResponseInSteps,
  lendResponse,
  type Response,
} from '@lolraft/kvs-client/internal';
import { PermissionDeniedError, ProtocolError } from '@lolraft/raft-core';
import { runQueryInSteps, runKeyQuery, executePut, executeInSteps, type EntryPosition } from '../state/machine.js';
import type { Store } from '../state/store.js';
import { type Envelope, encodeEnvelope, encodeUserResponse, openEnvelope, type UserProof } from './envelope.js';
import { isPermitted } from './rights.js';
import type { UserChange, UserRefusal } from './user-change.js';
import { NODE, type Users } from './users.js';

const USERS_ONLY = "etcd's users are enabled: keys are served by etcd's API alone, to its users";

/** A command, a query or a change of users, with the proof of the user that sent it. */
export type DecodedRequest<T> =
  | { readonly voucher: UserProof | undefined; readonly request: T; readonly change?: undefined }
  | { readonly voucher: UserProof | undefined; readonly request?: undefined; readonly change: UserChange };

/** @throws {ProtocolError | UnknownEntryError} if the bytes are not a command. */
export function readCommand(payload: Uint8Array): DecodedRequest<Command> {
  return read(payload, decodeCommand);
}

/** @throws {ProtocolError | UnknownEntryError} if the bytes are not a query. */
export function readQuery(payload: Uint8Array): DecodedRequest<Query> {
  return read(payload, decodeQuery);
}

function read<T>(payload: Uint8Array, decode: (bytes: Uint8Array) => T): DecodedRequest<T> {
  const opened = openEnvelope(payload);
  if (opened === undefined) return { voucher: undefined, request: decode(payload) };
  const { envelope, content } = opened;
  const { voucher, change }: Envelope = envelope;
  if (change === undefined) return { voucher, request: decode(content) };
  if (content.length > 0) throw new ProtocolError('an envelope has a change of users, and something else');
  return { voucher, change };
}

/** Encodes a command that the node itself issues. */
export function ownCommand(users: Users, command: Command): Uint8Array {
  const content = encodeCommand(command);
  return users.areEnabled ? encodeEnvelope({ voucher: proofOf(users, NODE) }, content) : content;
}

export function proofOf(users: Users, user: string): UserProof {
  return { user, revision: users.revision, seal: users.sealOf(user) };
}

/** @throws {PermissionDeniedError} if users are enabled, and the request names no user. */
export function checkHasUser({ users }: Store, decoded?: DecodedRequest<Command | Query>): void {
  // The nodes themselves query the statistics.
  const isAllowed = decoded?.voucher !== undefined || decoded?.request?.type === 'stats';
  if (users.areEnabled && !isAllowed)
    throw new PermissionDeniedError(`${USERS_ONLY}. For kvs's own clients, run "etcdctl auth disable"`);
}

/**
 * The fast path for a put without `prevKv` and without users. Undefined if the command needs `applyRequest`. Without
 * it, `decodePut` and `encodePutResponse`, a loop that applies puts takes about 1.1 times the CPU time.
 */
export function applyPlainPut(store: Store, { voucher, request }: DecodedRequest<Command>): Uint8Array | undefined {
  if (request?.type !== 'put' || request.prevKv || voucher !== undefined || store.users.areEnabled) return undefined;
  return encodeResponse(executePut(store, request));
}

/** Applies a command in steps. If users are enabled, it first checks the user's permissions. */
export function* applyRequest(
  store: Store,
  decoded: DecodedRequest<Command>,
  position: EntryPosition,
  budget: WorkBudget,
): Stepwise<Uint8Array> {
  const { voucher, request, change } = decoded;
  const { revision, users } = store;
  const refused = users.areEnabled ? yield* authorize(store, decoded, budget) : undefined;
  if (change !== undefined) {
    const reason = refused ?? store.changeUsers(change);
    return encodeUserResponse({ revision, ...(reason && { refused: reason }) });
  }
  if (refused === undefined)
    return yield* encodeResponseInSteps(yield* executeInSteps(store, request, position, budget));
  // The command was proposed before users were enabled, so its client expects an ordinary response.
  if (voucher === undefined)
    return encodeResponse({ revision, result: { type: 'failure', code: 'INVALID', message: USERS_ONLY } });
  return encodeUserResponse({ revision, refused });
}

/**
 * The fast path for a read of one key without users. Undefined if the query needs `serveQuery`. Without it, a loop of
 * one-key `KvsApp.query` calls takes 2.5 times the CPU time.
 */
export function servePlainGet(store: Store, { voucher, request }: DecodedRequest<Query>): Uint8Array | undefined {
  if (request === undefined || voucher !== undefined || store.users.areEnabled) return undefined;
  const response = runKeyQuery(store, request);
  return response && encodePooled(response);
}

/** Runs a query in steps, after checking the user's permissions. @throws {PermissionDeniedError} as `checkHasUser`. */
export function* serveQuery(store: Store, decoded: DecodedRequest<Query>, budget: WorkBudget): Stepwise<Uint8Array> {
  const { voucher, request } = decoded;
  if (request === undefined) throw new ProtocolError('a query changes nothing');
  checkHasUser(store, decoded);
  const refused =
    store.users.areEnabled && voucher !== undefined ? yield* authorize(store, decoded, budget) : undefined;
  if (refused !== undefined) return encodeUserResponse({ revision: store.revision, refused });
  return yield* encodeResponseInSteps(yield* runQueryInSteps(store, request, budget), encodePooled);
}

/**
 * Encodes a response into Node's buffer pool, since it is short-lived. Without the pool, a loop of one-key
 * `KvsApp.query` calls takes 1.2 times the CPU time.
 */
function encodePooled(response: Response): Uint8Array {
  return lendResponse(response, (bytes) => Buffer.from(bytes));
}

function* authorize(
  store: Store,
  { voucher, request }: DecodedRequest<Command | Query>,
  budget: WorkBudget,
): Stepwise<UserRefusal | undefined> {
  const { users } = store;
  if (voucher === undefined) return 'userEmpty';
  const { user, revision, seal } = voucher;
  if (revision !== users.revision) return 'oldRevision';
  if (!users.isSealOf(user, seal)) return 'permissionDenied';
  const isAllowed = request === undefined ? users.isRoot(user) : yield* isPermitted(store, user, request, budget);
  return isAllowed ? undefined : 'permissionDenied';
}
