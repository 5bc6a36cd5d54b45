import { deserialize, serialize } from 'node:v8';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { scanState, type Finding } from './scan.js';
import { isPlainObject, pathText, replaceAt, valueAt, type Path } from './values.js';

const SLICE = 256 * 1024;

/**
 * Format 1 is JSON: `{ state, initialKeys?, shared? }`, of which older builds read `state`. Format 2 is this line and
 * the same object as `node:v8` serializes it. It is written only for a state that JSON would change. Older builds
 * fail on it, as they must: they could not bring that state back.
 */
const FORMAT_2 = Buffer.from('lol class state 2\n');

/** The keys of a plain object, and those of the plain objects in it. */
export interface Keys {
  readonly [key: string]: Keys;
}

export interface DecodedState {
  readonly state: unknown;
  /** Of the initial state of the code that wrote the snapshot; undefined if an older build wrote it. */
  readonly initialKeys: Keys | undefined;
}

interface Stored {
  readonly state?: unknown;
  readonly initialKeys?: Keys | undefined;
  readonly shared?: readonly (readonly [Path, Path])[] | undefined;
}

export function keysOf(value: unknown): Keys {
  if (!isPlainObject(value)) return {};
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, keysOf(part)]));
}

export function cannotBeKept({ path, kind }: Finding): InvalidArgumentError {
  return new InvalidArgumentError(
    `the state cannot be kept: ${pathText('state', path)} is ${kind}, which JSON does not bring back; ` +
      'use plain objects, arrays, strings and numbers',
  );
}

/**
 * A state as bytes, from which it comes back as it is, with its shared references.
 * @throws {InvalidArgumentError} that names a value which no snapshot can hold.
 */
export function encodeState(state: unknown, initialKeys?: Keys): Uint8Array {
  const { shared, nonJson, unsupported } = scanState(state);
  if (unsupported !== undefined) throw cannotBeKept(unsupported);
  if (nonJson !== undefined) return Buffer.concat([FORMAT_2, serialize({ state, initialKeys } satisfies Stored)]);
  const stored: Stored = { state, initialKeys, shared: shared.length === 0 ? undefined : shared };
  return new TextEncoder().encode(JSON.stringify(stored));
}

/** @throws {InvalidArgumentError} on bytes that are not from `encodeState`. */
export async function decodeState(pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<DecodedState> {
  const copies: Buffer[] = [];
  for await (const piece of pieces) copies.push(Buffer.from(piece));
  return decodeBytes(Buffer.concat(copies.splice(0)));
}

/** The state as a node has it after it has loaded a snapshot. @throws {InvalidArgumentError} as `encodeState`. */
export function copyState(state: unknown): unknown {
  return decodeBytes(Buffer.from(encodeState(state))).state;
}

function decodeBytes(bytes: Buffer): DecodedState {
  const { state, initialKeys, shared = [] } = parse(bytes);
  for (const [path, first] of shared) replaceAt(state, path, valueAt(state, first));
  return { state, initialKeys };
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

export function* inSlices(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += SLICE) yield bytes.subarray(at, at + SLICE);
}
