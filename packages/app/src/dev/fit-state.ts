import { complete } from '@lolraft/raft-core/internal';
import type { DeclaredApp } from '../declaration.js';
import { invalidValue } from '../errors.js';
import { isPlainObject } from '../state/check-value.js';
import type { StoredState } from '../state/stored-state.js';
import { Table } from '../state/table.js';
import { Transaction } from '../state/transaction.js';

/** The type of each field of an initial state. Null stands for any type. */
export interface Shape {
  readonly [field: string]: Shape | string | null;
}

/** Collects the paths of the fields that have entered or left the initial state without a migration. */
interface Drift {
  readonly added: string[];
  readonly kept: string[];
}

export function shapeOf(state: object): Shape {
  return Object.fromEntries(Object.entries(state).map(([name, value]) => [name, typeOf(value)]));
}

function typeOf(value: unknown): Shape[string] {
  if (value === null || value === undefined) return null;
  if (isPlainObject(value)) return shapeOf(value);
  return value instanceof Table ? 'Table' : Object.prototype.toString.call(value);
}

/**
 * Gives a stored state the fields that were added to the initial state of `app`. A field that is gone keeps its data,
 * as in a cluster.
 * @param shape the shape of the initial state with which `stored` was saved.
 * @throws {AppError} if a field with data has another type.
 */
export function fitState(stored: StoredState, shape: Shape, app: DeclaredApp): Drift & { readonly state: StoredState } {
  const transaction = new Transaction(stored, 'write');
  const drift: Drift = { added: [], kept: [] };
  try {
    fitObject(transaction.state, shape, app.state() as Record<string, unknown>, 'state', drift);
    return { ...drift, state: complete(transaction.commitInSteps(transaction.state)) };
  } finally {
    transaction.end();
  }
}

function fitObject(
  data: Record<string, unknown>,
  shape: Shape,
  initial: Record<string, unknown>,
  path: string,
  drift: Drift,
): void {
  for (const [name, old] of Object.entries(shape)) {
    const value = data[name];
    const type = typeOf(initial[name]);
    const isGone = !Object.hasOwn(initial, name);
    if (!isGone && (old === type || ((old === null || type === null) && ![old, type].includes('Table')))) continue;
    if (isPlainObject(old) && isPlainObject(type)) {
      if (isPlainObject(value)) fitObject(value, old, initial[name] as typeof initial, `${path}.${name}`, drift);
    } else if (value instanceof Table ? value.size > 0 : value !== undefined && value !== null) {
      if (isGone) drift.kept.push(`${path}.${name}`);
      // A migration may have given the field the new type.
      else if (!hasType(value, type)) throw invalidValue(`${path}.${name} has another type`);
    } else if (isGone) Reflect.deleteProperty(data, name);
    else data[name] = initial[name];
  }
  for (const [name, value] of Object.entries(initial)) {
    if (Object.hasOwn(shape, name)) continue;
    const stored = data[name];
    if (!Object.hasOwn(data, name)) {
      data[name] = value;
      if (value !== undefined) drift.added.push(`${path}.${name}`);
    } else if (!hasType(stored, typeOf(value))) throw invalidValue(`${path}.${name} has another type`);
    else if (isPlainObject(stored) && isPlainObject(value)) fitObject(stored, {}, value, `${path}.${name}`, drift);
  }
}

function hasType(value: unknown, type: Shape[string]): boolean {
  if (type === null || value === null || value === undefined) return type !== 'Table' && !(value instanceof Table);
  return isPlainObject(value) ? isPlainObject(type) : typeOf(value) === type;
}
