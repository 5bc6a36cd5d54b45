import { inspect, isDeepStrictEqual } from 'node:util';
import {
  type Contents,
  decode,
  decodeRow,
  decodeKey,
  isTask,
  decodeResult,
  digestOf,
  hashEncoded,
  resultText,
  isMessage,
  readSnapshot,
} from '@lolraft/app/internal';
import { AppError, InvalidArgumentError, type SnapshotSource } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { decodeState } from '../old-log/state.js';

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
    return decodeResult(unwrapResponse(response));
  } catch (error) {
    if (error instanceof AppError) return error;
    throw error;
  }
}

/**
 * Compares the results in two responses. The order of properties does not count. Of an error only the code counts,
 * because its message may differ between versions of Node.
 */
export function isSameResult(a: Uint8Array, b: Uint8Array): boolean {
  if (Buffer.compare(a, b) === 0) return true;
  const [one, other] = [resultOf(a), resultOf(b)];
  if (one instanceof AppError && other instanceof AppError) return one.appCode === other.appCode;
  return !(one instanceof AppError || other instanceof AppError) && isSameValue(resultText(a), resultText(b));
}

/** Compares encoded values as the nodes of a cluster do. */
function isSameValue(a: string, b: string): boolean {
  return a === b || hashEncoded(a) === hashEncoded(b);
}

/** Describes how two encoded values differ, if they do. */
function encodedDifference(path: () => string, a: string, b: string): Difference | undefined {
  if (isSameValue(a, b)) return undefined;
  const [one, other] = [decodeRow(a), decodeRow(b)];
  return valueDifference(path(), one, other) ?? { path: path(), values: [show(one), show(other)] };
}

/** Reads a snapshot. The caller releases it. */
export async function bytesOf(source: SnapshotSource): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of source.read()) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

/** The first difference between two snapshots, if any. The order of properties does not count. */
export async function stateDifference(a: Buffer, b: Buffer): Promise<Difference | undefined> {
  if (a.equals(b)) return undefined;
  if (!isMessage(a) || !isMessage(b)) return classDifference(a, b);
  const [one, other] = [await contentsOf(a), await contentsOf(b)];
  return databaseDifference(one.database, other.database) ?? declaredDifference(one, other);
}

/** Rows by the name of their table. */
type DatabaseRows = Map<string, unknown[]>;

async function contentsOf(bytes: Buffer): Promise<Contents & { readonly database: DatabaseRows }> {
  const pieces = async function* (): AsyncGenerator<Uint8Array> {
    yield bytes;
  };
  const database: DatabaseRows = new Map();
  const add = ([table, ...rows]: readonly unknown[]): void => {
    const name = typeof table === 'string' ? table : 'sqlite_schema';
    const all = database.get(name) ?? [];
    all.push(...rows);
    database.set(name, all);
  };
  return { ...(await readSnapshot(pieces(), () => undefined, add)), database };
}

function databaseDifference(a: DatabaseRows, b: DatabaseRows): Difference | undefined {
  for (const table of new Set([...a.keys(), ...b.keys()])) {
    const [rows = [], others = []] = [a.get(table), b.get(table)];
    for (let i = 0; i < Math.max(rows.length, others.length); i++)
      if (!isDeepStrictEqual(rows[i], others[i]))
        return { path: `row ${i + 1} of the table ${table}`, values: [show(rows[i]), show(others[i])] };
  }
  return undefined;
}

function declaredDifference(a: Contents, b: Contents): Difference | undefined {
  const [{ fields }, { fields: otherFields }] = [a.state, b.state];
  const inFields =
    fields.digest === otherFields.digest ? undefined : valueDifference('state', fields.decode(), otherFields.decode());
  if (inFields !== undefined) return inFields;
  for (const [name, rows] of a.state.tables) {
    const others = b.state.tables.get(name);
    for (const key of [...rows.keys(), ...(others?.keys() ?? [])]) {
      const [row = '', other = ''] = [rows.get(key)?.text, others?.get(key)?.text];
      const inRow = encodedDifference(() => `state.${name}.get(${show(decodeKey(key))})`, row, other);
      if (inRow !== undefined) return inRow;
    }
  }
  for (const id of [...a.tasks.byId.keys(), ...b.tasks.byId.keys()]) {
    const tasks = [a, b].map(({ tasks }) => tasks.byId.get(id)).map((each) => (isTask(each) ? each : undefined));
    const [task, other] = tasks.map((each) => each && { due: new Date(each.due), input: decode(each.input) });
    const { kind = '', name = '' } = tasks[0] ?? tasks[1] ?? {};
    const isSame = tasks[0]?.due === tasks[1]?.due && isSameValue(tasks[0]?.input ?? '', tasks[1]?.input ?? '');
    if (!isSame) return { path: `the ${kind} ${name}`, values: [show(task), show(other)] };
  }
  // The digest catches what the comparisons above miss: a row that holds undefined, a timer's name, a stored result.
  const [digest, other] = [a, b].map(({ state, tasks }) => digestOf(state) ^ tasks.digest);
  if (digest !== other) return { path: 'the digest of the state', values: [show(digest), show(other)] };
  const [meta, otherMeta] = [a, b].map((each) => ({
    ...each.meta,
    unused: undefined,
    mayRaise: undefined,
    inputKeys: undefined,
  }));
  return valueDifference('the snapshot', meta, otherMeta);
}

/** The snapshot of a class app, before its migration, is not compared: those need not be equal. */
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
