// The rules of idempotency keys. They read only the entry, the replicated state, and `CommandInfo.spareKeys`.
//
// A key is certain to last until it expires. After that it is spare: without an explicit `ttl`, it still answers, and
// stays while there is space. Only the leader of a log of changes decides that, and its entries carry the deletes. So
// the replicas need not know of spare keys.
import { createHash } from 'node:crypto';
import { AppError } from '@lolraft/raft-core';
import type { IdempotencyOptions } from '../declaration.js';
import { invalidValue, isUnexpected } from '../errors.js';
import { hashEncoded, hashText } from '../state/digest.js';
import { jsonCopyOf } from '../state/json-copy.js';
import { encodeKey } from '../state/keys.js';
import type { CommandInfo, SpareKeys } from './context.js';
import { keyTime } from './key-clock.js';
import type { Idempotency } from './messages.js';
import { MAX_BYTES_OF_SHARD_KEY, MAX_STORED_ERROR, type StoredResult } from './stored-results.js';
import type { Contents } from './snapshot.js';

const DEFAULT_TTL = 3_600_000;
/** Milliseconds for which a key may be spare: the rest of a week. */
const SPARE_TIME = 7 * 24 * 3_600_000 - DEFAULT_TTL;
export const DEFAULT_MAX_BYTES = 64 * 1024 * 1024;

/** @limit Bytes of the result of a command with an idempotency key. A larger one fails the command. */
const MAX_RESULT_BYTES = 64 * 1024;
/** A command deletes this many expired results, and more only to free space for its own. */
const EXPIRED_PER_COMMAND = 64;

export function spareKeysOf(options: IdempotencyOptions | undefined, hasMemory: boolean): SpareKeys | undefined {
  if (options?.ttl !== undefined) return undefined;
  return { time: SPARE_TIME, maxBytes: hasMemory ? (options?.maxBytes ?? DEFAULT_MAX_BYTES) / 4 : 0 };
}

/**
 * What the leader records of a key.
 * @param input as the client has sent it, because a schema may add random defaults.
 * @throws {Error} if the input is damaged.
 */
export function idempotencyOf(key: string, name: string, input: string, options: IdempotencyOptions = {}): Idempotency {
  const { ttl = DEFAULT_TTL, maxBytes = DEFAULT_MAX_BYTES } = options;
  const id = `=${createHash('sha256').update(key, 'utf16le').digest().toString('base64url', 0, 16)}`;
  const json = jsonCopyOf(input);
  const jsonCall = json === undefined ? undefined : hashEncoded(json, hashText(name));
  return { id, call: hashEncoded(input, hashText(name)), jsonCall, ttl, maxBytes };
}

/** The key for the log. It has the `other` hashes only if the first call with this key has stored one of them. */
export function asStored({ other, ...own }: Idempotency, tasks: Contents['tasks'], shardKey = ''): Idempotency {
  const stored = tasks.record(shardKey, own.id);
  if (other === undefined || stored?.kind !== 'result') return own;
  return stored.call === other.call || stored.call === other.jsonCall ? { ...own, ...other } : own;
}

/** The encoded result or the error of the first command with this key. Undefined if the key is new or has expired. */
export function firstOutcome(
  { meta, tasks }: Contents,
  { id, call, jsonCall }: Idempotency,
  info: CommandInfo,
): string | AppError | undefined {
  const stored = tasks.record(info.key ?? '', id);
  if (stored?.kind !== 'result' || stored.expires + (info.spareKeys?.time ?? 0) <= keyTime(meta)) return undefined;
  const isCopy = meta.keyClock !== undefined && stored.call === jsonCall;
  if (stored.call !== call && !isCopy)
    return new AppError(
      'IDEMPOTENCY_KEY_REUSED',
      'this idempotency key was used with another command or input: give each action a key of its own',
    );
  if (stored.error === undefined) return stored.text;
  const [message, data] = JSON.parse(stored.text) as [string, unknown?];
  return new AppError(stored.error, message, { data });
}

/** Deletes expired results. Returns the error for a new key that does not fit: no result is deleted early. */
export function freeSpace(
  { meta, tasks }: Contents,
  idempotency: Idempotency | undefined,
  info: CommandInfo,
): AppError | undefined {
  const { results } = tasks;
  const isFull = (): boolean => results.bytes >= (idempotency?.maxBytes ?? Infinity);
  const isKeyFull = (): boolean =>
    idempotency !== undefined && info.key !== undefined && results.bytesOf(info.key) >= MAX_BYTES_OF_SHARD_KEY;
  const { spareKeys, key = '' } = info;
  const mayStay = ({ expires }: StoredResult): boolean =>
    spareKeys !== undefined &&
    expires + spareKeys.time > keyTime(meta) &&
    results.expiredAt(keyTime(meta)).bytes <= spareKeys.maxBytes;
  // The spare keys of other shard keys would free no space for this one.
  const own = spareKeys !== undefined && isKeyFull() ? expiredOf({ meta, tasks }, key).slice(0, info.maxExpired) : [];
  for (const { id } of own) tasks.delete(key, id);
  for (let count = own.length; count < EXPIRED_PER_COMMAND || isFull() || isKeyFull(); count++) {
    const { oldest } = results;
    if (oldest === undefined || oldest.expires > keyTime(meta)) break;
    // The next commands delete the rest.
    if (count === info.maxExpired) return undefined;
    if (!isFull() && mayStay(oldest)) break;
    tasks.delete(oldest.key, oldest.id);
  }
  if (isFull()) return tooManyKeys('have reached idempotency.maxBytes of the app', 'raise that', info);
  return isKeyFull() ? tooManyKeys('of this shard key take 256 KiB', 'use more shard keys', info) : undefined;
}

/** The expired results of a shard key, the oldest first. */
function expiredOf({ meta, tasks }: Pick<Contents, 'meta' | 'tasks'>, key: string): StoredResult[] {
  return tasks.byId
    .getRange(encodeKey([key, '=']), encodeKey([key, '>']))
    .flatMap(([, record]) => (record.kind === 'result' && record.expires <= keyTime(meta) ? record : []))
    .sort((a, b) => a.expires - b.expires);
}

function tooManyKeys(problem: string, advice: string, { spareKeys }: CommandInfo): AppError {
  // Only an app without a `ttl` has spare keys.
  const when = spareKeys === undefined ? 'have expired, lower idempotency.ttl' : 'are an hour old';
  return new AppError('TOO_MANY_KEYS', `the idempotency keys ${problem}: retry when some ${when}, or ${advice}`);
}

/** Checks that an idempotency key can store a result. Call it before the commit. @throws {AppError} `INVALID_VALUE` */
export function checkStorable(result: string, command: string): void {
  const bytes = Buffer.byteLength(result);
  if (bytes > MAX_RESULT_BYTES)
    throw invalidValue(
      `the result of ${command} takes ${bytes} bytes, and the limit with an idempotency key is 64 KiB: return an id`,
    );
}

/** Stores a key's outcome. An unexpected failure has changed nothing, so its retry may run once the bug is fixed. */
export function storeOutcome(
  { meta, tasks }: Contents,
  keyed: Idempotency,
  info: CommandInfo,
  outcome: string | AppError,
): void {
  if (outcome instanceof AppError && meta.keyClock !== undefined && isUnexpected(outcome)) return;
  const { id, ttl } = keyed;
  const call = (meta.keyClock && keyed.jsonCall) ?? keyed.call;
  const head = { kind: 'result', id, key: info.key ?? '', call, expires: keyTime(meta) + ttl } as const;
  tasks.put(typeof outcome === 'string' ? { ...head, text: outcome } : { ...head, ...errorFields(outcome) });
}

function errorFields({ appCode, message, data }: AppError): Pick<StoredResult, 'error' | 'text'> {
  const text = JSON.stringify(data === undefined ? [message] : [message, data]);
  // JSON takes at most six bytes for a character.
  const start = message.slice(0, (MAX_STORED_ERROR - 4) / 6);
  return { error: appCode, text: Buffer.byteLength(text) <= MAX_STORED_ERROR ? text : JSON.stringify([start]) };
}
