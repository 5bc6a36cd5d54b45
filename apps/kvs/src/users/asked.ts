import type { Effort, Stepwise } from '@lolraft/app-kit';
import {
  type Command,
  decodeCommand,
  decodeQuery,
  encodeCommand,
  encodeResponse,
  encodeResponseInSteps,
  lendResponse,
  type Query,
  type Response,
} from '@lolraft/kvs-client';
import { PermissionDeniedError, ProtocolError } from '@lolraft/raft-core';
import { answering, answerKey, executePut, executing, type Place } from '../state/machine.js';
import type { Store } from '../state/store.js';
import { type Envelope, encodeEnvelope, encodeUserAnswer, openEnvelope, type Voucher } from './envelope.js';
import { mayHave } from './rights.js';
import type { UserChange, UserRefusal } from './user-change.js';
import { NODE, type Users } from './users.js';

const CLOSED = "etcd's users are enabled: keys are served by etcd's API alone, to its users";

/** A command, a query or a change of users, with the proof of the user that sent it. */
export type Asked<T> =
  | { readonly voucher: Voucher | undefined; readonly request: T; readonly change?: undefined }
  | { readonly voucher: Voucher | undefined; readonly request?: undefined; readonly change: UserChange };

/** @throws {ProtocolError | UnknownEntryError} if the bytes are not a command. */
export function readCommand(payload: Uint8Array): Asked<Command> {
  return read(payload, decodeCommand);
}

/** @throws {ProtocolError | UnknownEntryError} if the bytes are not a query. */
export function readQuery(payload: Uint8Array): Asked<Query> {
  return read(payload, decodeQuery);
}

function read<T>(payload: Uint8Array, decode: (bytes: Uint8Array) => T): Asked<T> {
  const opened = openEnvelope(payload);
  if (opened === undefined) return { voucher: undefined, request: decode(payload) };
  const { envelope, content } = opened;
  const { voucher, change }: Envelope = envelope;
  if (change === undefined) return { voucher, request: decode(content) };
  if (content.length > 0) throw new ProtocolError('an envelope has a change of users, and something else');
  return { voucher, change };
}

/** A command that a node writes by itself. */
export function ownCommand(users: Users, command: Command): Uint8Array {
  const content = encodeCommand(command);
  return users.areEnabled ? encodeEnvelope({ voucher: voucherOf(users, NODE) }, content) : content;
}

export function voucherOf(users: Users, user: string): Voucher {
  return { user, revision: users.revision, seal: users.sealOf(user) };
}

/** @throws {PermissionDeniedError} if users are enabled, and the request names no user. */
export function checkOpen({ users }: Store, asked?: Asked<Command | Query>): void {
  // The nodes themselves query the statistics.
  const isFree = asked?.voucher !== undefined || asked?.request?.type === 'stats';
  if (users.areEnabled && !isFree) throw new PermissionDeniedError(CLOSED);
}

/** The fast path for a put without `prevKv` and without users. Undefined if the command needs `executingAsked`. */
export function executePutAsked(store: Store, { voucher, request }: Asked<Command>): Uint8Array | undefined {
  if (request?.type !== 'put' || request.prevKv || voucher !== undefined || store.users.areEnabled) return undefined;
  return encodeResponse(executePut(store, request));
}

/** Applies a command in steps. If users are enabled, it first checks the user's permissions. */
export function* executingAsked(
  store: Store,
  asked: Asked<Command>,
  place: Place,
  effort: Effort,
): Stepwise<Uint8Array> {
  const { voucher, request, change } = asked;
  const { revision, users } = store;
  const refused = users.areEnabled ? yield* judging(store, asked, effort) : undefined;
  if (change !== undefined) {
    const why = refused ?? store.changeUsers(change);
    return encodeUserAnswer({ revision, ...(why && { refused: why }) });
  }
  if (refused === undefined) return yield* encodeResponseInSteps(yield* executing(store, request, place, effort));
  // The command was proposed before users were enabled, so its client expects an ordinary response.
  if (voucher === undefined)
    return encodeResponse({ revision, result: { type: 'failure', code: 'INVALID', message: CLOSED } });
  return encodeUserAnswer({ revision, refused });
}

/** The fast path for a read of one key without users. Undefined if the query needs `answeringAsked`. */
export function answerKeyAsked(store: Store, { voucher, request }: Asked<Query>): Uint8Array | undefined {
  if (request === undefined || voucher !== undefined || store.users.areEnabled) return undefined;
  const response = answerKey(store, request);
  return response && encodeAnswer(response);
}

/** Runs a query in steps, after checking the user's permissions. @throws {PermissionDeniedError} as `checkOpen`. */
export function* answeringAsked(store: Store, asked: Asked<Query>, effort: Effort): Stepwise<Uint8Array> {
  const { voucher, request } = asked;
  if (request === undefined) throw new ProtocolError('a query changes nothing');
  checkOpen(store, asked);
  const refused = store.users.areEnabled && voucher !== undefined ? yield* judging(store, asked, effort) : undefined;
  if (refused !== undefined) return encodeUserAnswer({ revision: store.revision, refused });
  return yield* encodeResponseInSteps(yield* answering(store, request, effort), encodeAnswer);
}

/** Uses Node's buffer pool: the response is short-lived, and allocating an array takes longer than the encoding. */
function encodeAnswer(response: Response): Uint8Array {
  return lendResponse(response, (bytes) => Buffer.from(bytes));
}

function* judging(
  store: Store,
  { voucher, request }: Asked<Command | Query>,
  effort: Effort,
): Stepwise<UserRefusal | undefined> {
  const { users } = store;
  if (voucher === undefined) return 'userEmpty';
  const { user, revision, seal } = voucher;
  if (revision !== users.revision) return 'oldRevision';
  if (!users.isSealOf(user, seal)) return 'permissionDenied';
  const may = request === undefined ? users.isRoot(user) : yield* mayHave(store, user, request, effort);
  return may ? undefined : 'permissionDenied';
}
