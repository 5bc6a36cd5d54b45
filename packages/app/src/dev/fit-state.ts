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

export function shapeOf(state: object): Shape {
  return Object.fromEntries(Object.entries(state).map(([name, value]) => [name, typeOf(value)]));
}

function typeOf(value: unknown): Shape[string] {
  if (value === null || value === undefined) return null;
  if (isPlainObject(value)) return shapeOf(value);
  return value instanceof Table ? 'Table' : Object.prototype.toString.call(value);
}

/**
 * Gives a stored state the fields that were added to the initial state of `app`.
 * @param shape that of the initial state with which it was stored.
 * @throws {AppError} if a field with data is gone, or has another type.
 */
export function fitState(stored: StoredState, shape: Shape, app: DeclaredApp): StoredState {
  const transaction = new Transaction(stored, 'write');
  try {
    fitObject(transaction.state, shape, app.state() as Record<string, unknown>, 'state');
    return complete(transaction.commitInSteps(transaction.state));
  } finally {
    transaction.end();
  }
}

function fitObject(data: Record<string, unknown>, shape: Shape, initial: Record<string, unknown>, path: string): void {
  for (const [name, old] of Object.entries(shape)) {
    const value = data[name];
    const type = typeOf(initial[name]);
    const isGone = !Object.hasOwn(initial, name);
    if (!isGone && (old === type || ((old === null || type === null) && ![old, type].includes('Table')))) continue;
    if (isPlainObject(old) && isPlainObject(type)) {
      if (isPlainObject(value)) fitObject(value, old, initial[name] as typeof initial, `${path}.${name}`);
    } else if (value instanceof Table ? value.size > 0 : value !== undefined && value !== null)
      throw invalidValue(`${path}.${name} ${isGone ? 'is gone' : 'has another type'}`);
    else if (isGone) Reflect.deleteProperty(data, name);
    else data[name] = initial[name];
  }
  for (const [name, value] of Object.entries(initial))
    if (!Object.hasOwn(shape, name) && !Object.hasOwn(data, name)) data[name] = value;
}
