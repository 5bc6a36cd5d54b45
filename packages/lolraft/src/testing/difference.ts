import { inspect, isDeepStrictEqual } from 'node:util';
import {
  type Contents,
  decode,
  decodeKey,
  decodeResult,
  isMessage,
  readSnapshot,
  resultText,
} from '@lolraft/app/internal';
import { AppError, InvalidArgumentError, readAnswer, type SnapshotSource } from '@lolraft/raft-core';
import { comparedLength } from '@lolraft/raft-core/internal';
import { decodeState } from '../class-app/state.js';

/** A part of the state, and its two values as text. */
export interface Difference {
  readonly path: string;
  readonly values: readonly [string, string];
}

const MAX_TEXT = 500;

/** A value for an error message. */
export function show(value: unknown): string {
  if (value instanceof AppError) return `the error ${value.appCode} (${value.message})`;
  const text = inspect(value, { depth: 4, breakLength: Infinity, compact: true });
  return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}...` : text;
}

/** The value of a response of a declared app or a class app, or its `AppError`. */
export function resultOf(response: Uint8Array): unknown {
  try {
    return decodeResult(readAnswer(response));
  } catch (error) {
    if (error instanceof AppError) return error;
    throw error;
  }
}

/**
 * Compares two responses without the digest of the state. Of an error only the code counts, because its message may
 * differ between versions of Node.
 */
export function isSameResult(a: Uint8Array, b: Uint8Array): boolean {
  const textOf = (response: Uint8Array): string =>
    comparedLength(response) < response.length
      ? Buffer.from(response.subarray(0, comparedLength(response))).toString()
      : resultText(response);
  return textOf(a) === textOf(b);
}

/** Reads a snapshot. The caller releases it. */
export async function bytesOf(source: SnapshotSource): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of source.read()) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

/** The first difference between two snapshots, if any. */
export async function stateDifference(a: Buffer, b: Buffer): Promise<Difference | undefined> {
  if (a.equals(b)) return undefined;
  if (!isMessage(a) || !isMessage(b)) return classDifference(a, b);
  const found = declaredDifference(await contentsOf(a), await contentsOf(b));
  if (found !== undefined) return found;
  const at = a.findIndex((byte, i) => byte !== b[i]);
  const excerpt = (bytes: Buffer): string => show(bytes.toString('utf8', Math.max(0, at - 40), at + 40));
  return { path: 'the snapshot', values: [excerpt(a), excerpt(b)] };
}

function contentsOf(bytes: Buffer): Promise<Contents> {
  const pieces = async function* (): AsyncGenerator<Uint8Array> {
    yield bytes;
  };
  return readSnapshot(pieces(), () => undefined);
}

function declaredDifference(a: Contents, b: Contents): Difference | undefined {
  if (a.state.fields !== b.state.fields)
    return valueDifference('state', decode(a.state.fields), decode(b.state.fields));
  for (const [name, rows] of a.state.tables) {
    const others = b.state.tables.get(name);
    for (const key of [...rows.keys(), ...(others?.keys() ?? [])]) {
      const [row = '', other = ''] = [rows.get(key), others?.get(key)];
      if (row !== other)
        return valueDifference(`state.${name}.get(${show(decodeKey(key))})`, decode(row), decode(other));
    }
  }
  for (const id of [...a.tasks.byId.keys(), ...b.tasks.byId.keys()]) {
    const tasks = [a, b].map(({ tasks }) => tasks.byId.get(id));
    const [task, other] = tasks.map((each) => each && { due: new Date(each.due), input: decode(each.input) });
    const { kind = '', name = '' } = tasks[0] ?? tasks[1] ?? {};
    if (!isDeepStrictEqual(task, other)) return { path: `the ${kind} ${name}`, values: [show(task), show(other)] };
  }
  return undefined;
}

/** Snapshots that a class makes itself are not compared: they need not be equal. */
async function classDifference(a: Buffer, b: Buffer): Promise<Difference | undefined> {
  try {
    return valueDifference('state', (await decodeState([a])).state, (await decodeState([b])).state);
  } catch (error) {
    if (error instanceof InvalidArgumentError) return undefined;
    throw error;
  }
}

/** Descends to the innermost property that differs. Undefined if only the order of properties differs. */
function valueDifference(path: string, a: unknown, b: unknown, depth = 0): Difference | undefined {
  if (isDeepStrictEqual(a, b)) return undefined;
  // The bound on the depth ends a cycle.
  if (typeof a === 'object' && typeof b === 'object' && a !== null && b !== null && depth < 20)
    for (const name of new Set([...Object.keys(a), ...Object.keys(b)])) {
      const step = Array.isArray(a) ? `[${name}]` : `.${name}`;
      const found = valueDifference(path + step, Reflect.get(a, name), Reflect.get(b, name), depth + 1);
      if (found !== undefined) return found;
    }
  return { path, values: [show(a), show(b)] };
}
