import { types } from 'node:util';
import type { AppError } from '@lolraft/raft-core';
import type { SqlValue } from '../database.js';
import { toBlob } from './cells.js';
import { bugError } from '@lolraft/app/internal';

function invalid(message: string): AppError {
  return bugError('INVALID_VALUE', message);
}

/** Normalizes a parameter. Bindings differ in the type that they give to an integer, and in what they refuse. */
function toSql(value: unknown, name: string | number): SqlValue {
  // SQLite's functions of text, and some bindings, end a text at its first NUL.
  if (typeof value === 'string' && value.includes('\0'))
    throw invalid(`the SQL parameter ${name} contains the character NUL: remove it, or pass a Uint8Array`);
  // Bindings store different bytes for a lone surrogate.
  if (typeof value === 'string' && /\p{Cs}/u.test(value))
    throw invalid(`the SQL parameter ${name} contains half of a character: pass the result of its toWellFormed()`);
  if (typeof value === 'string' || value === null) return value;
  if (Number.isNaN(value))
    throw invalid(`the SQL parameter ${name} is NaN, which SQLite would take for NULL: pass a number or null`);
  if (typeof value === 'number') return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) === value) return value;
  if (types.isUint8Array(value)) return toBlob(value);
  throw invalid(
    `the SQL parameter ${name} is ${value === undefined ? 'undefined' : `an unsupported ${typeof value}`}: ` +
      'pass null, a number, a bigint of 64 bits, a boolean, a string or a Uint8Array',
  );
}

/** @param names see `StatementInfo.parameters`. @throws {AppError} `INVALID_VALUE` */
export function bind(names: readonly string[], values: readonly unknown[]): SqlValue[] {
  if ((names[0] ?? '') === '') {
    if (values.length !== names.length)
      throw invalid(`the statement has ${names.length} parameters, and got ${values.length} values`);
    return values.map((value, position) => toSql(value, position + 1));
  }
  const [object] = values;
  if (values.length !== 1 || typeof object !== 'object' || object === null)
    throw invalid(`the statement needs one object with ${names.join(', ')}`);
  return names.map((name) => toSql(Reflect.get(object, name), name));
}

export function fromSql(value: SqlValue): SqlValue {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  return typeof value === 'object' && value !== null
    ? Buffer.from(value.buffer, value.byteOffset, value.length)
    : value;
}

/** Converts a row to an object, or without `columns` an array. */
export function toRow(values: readonly SqlValue[], columns: readonly string[] | undefined): unknown {
  if (columns === undefined) return values.map(fromSql);
  return Object.fromEntries(columns.map((name, position) => [name, fromSql(values[position] ?? null)]));
}
