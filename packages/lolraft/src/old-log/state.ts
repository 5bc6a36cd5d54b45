import { deserialize, serialize } from 'node:v8';
import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { scanState, type Finding, type UnsetFields } from './scan.js';
import { isPlainObject, pathText, replaceAt, valueAt, type Path } from './values.js';

const CHUNK_BYTES = 256 * 1024;

/**
 * Format 1 is JSON: `{ state, initialKeys?, shared?, unset? }`, of which older builds read `state`. Format 2 is this
 * line and the same object as `node:v8` serializes it. It is written only for a state that JSON would change. Older
 * builds fail on it, as they must: they could not bring that state back.
 */
const FORMAT_2 = Buffer.from('lol class state 2\n');

/** The keys of a plain object, and those of the plain objects in it. */
export interface Keys {
  readonly [key: string]: Keys;
}

export interface DecodedState {
  readonly state: unknown;
}

interface Stored {
  readonly state?: unknown;
  /** The keys of the initial state. Only older releases read them, and one may run again after a rollback. */
  readonly initialKeys?: Keys | undefined;
  readonly shared?: readonly (readonly [Path, Path])[] | undefined;
  readonly unset?: readonly UnsetFields[] | undefined;
}

export function keysOf(value: unknown): Keys {
  if (!isPlainObject(value)) return {};
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, keysOf(part)]));
}

export function unsupportedStateError({ path, kind }: Finding): InvalidArgumentError {
  return new InvalidArgumentError(
    `the state cannot be kept: ${pathText('state', path)} is ${kind}, which JSON does not bring back; ` +
      'use plain objects, arrays, strings and numbers',
  );
}

/**
 * Encodes a state losslessly, including shared references and undefined fields.
 * @throws {InvalidArgumentError} naming a value that no snapshot can hold.
 */
export function encodeState(state: unknown, initialKeys?: Keys): Uint8Array {
  const { shared, unset, nonJson, unsupported } = scanState(state);
  if (unsupported !== undefined) throw unsupportedStateError(unsupported);
  if (nonJson !== undefined) return Buffer.concat([FORMAT_2, serialize({ state, initialKeys } satisfies Stored)]);
  const stored: Stored = {
    state,
    initialKeys,
    ...(shared.length > 0 && { shared }),
    ...(unset.length > 0 && { unset }),
  };
  return new TextEncoder().encode(JSON.stringify(stored));
}

/** @throws {InvalidArgumentError} on bytes that are not from `encodeState`. */
export async function decodeState(pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<DecodedState> {
  const copies: Buffer[] = [];
  for await (const piece of pieces) copies.push(Buffer.from(piece));
  const stored = parse(Buffer.concat(copies.splice(0)));
  for (const fields of stored.unset ?? []) restoreUnset(stored.state, fields);
  return withShared(stored);
}

/**
 * Restores undefined fields at their original positions. Otherwise, assigning them later would change the key order.
 */
function restoreUnset(state: unknown, [path, fields]: UnsetFields): void {
  const object = valueAt(state, path);
  if (!isPlainObject(object)) return;
  const unsetAt = new Map(fields);
  const defined = Object.keys(object).reverse();
  const count = defined.length + unsetAt.size;
  for (let position = 0; position < count; position++) {
    const key = unsetAt.get(position) ?? defined.pop() ?? '';
    const value = unsetAt.has(position) ? undefined : object[key];
    Reflect.deleteProperty(object, key);
    // An assignment would not create the key `__proto__`.
    Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
  }
}

/**
 * A copy without undefined fields, because a node that has loaded the snapshot of an older build lacks them.
 * @throws {InvalidArgumentError} as `encodeState`.
 */
export function copyState(state: unknown): unknown {
  return withShared(parse(Buffer.from(encodeState(state)))).state;
}

function withShared({ state, shared = [] }: Stored): DecodedState {
  for (const [path, first] of shared) replaceAt(state, path, valueAt(state, first));
  return { state };
}

function parse(bytes: Buffer): Stored {
  let stored: unknown;
  try {
    stored = bytes.subarray(0, FORMAT_2.length).equals(FORMAT_2)
      ? deserialize(bytes.subarray(FORMAT_2.length))
      : JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch (error) {
    // The message of the parser would quote the data.
    if (!(error instanceof SyntaxError || error instanceof TypeError)) throw error;
  }
  if (isPlainObject(stored) && ('state' in stored || Object.keys(stored).every((key) => key === 'initialKeys')))
    return stored;
  throw new InvalidArgumentError('the snapshot is not that of a class with a state: another app has written it');
}

export function* inChunks(bytes: Uint8Array): Generator<Uint8Array> {
  for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) yield bytes.subarray(offset, offset + CHUNK_BYTES);
}
