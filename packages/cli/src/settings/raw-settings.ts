import { toMilliseconds } from '@lolraft/raft-core/internal';
import { commaList } from '../client/input/comma-list.js';
import { fileNamed } from '../client/input/text-file.js';
import { SCHEMES } from '../client/client-transport.js';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { checkMemberAddress } from '@lolraft/transport-kit/internal';

/** The values from flags, environment and file, by the keys of the settings. */
export type RawSettings = Readonly<Record<string, unknown>>;

/** @throws {InvalidArgumentError} */
export function fail(name: string, expected: string, value: unknown): never {
  throw new InvalidArgumentError(`${name} must be ${expected}, not ${JSON.stringify(value)}`);
}

export function text(raw: RawSettings, key: string): string | undefined {
  return exactText(raw, key)?.trim();
}

/** Like `text`, but keeps leading and trailing spaces. */
export function exactText(raw: RawSettings, key: string): string | undefined {
  const value = raw[key];
  if (value === undefined) return undefined;
  // A file may have 9464 for "9464". The original spelling of other numbers cannot be recovered.
  if (typeof value === 'number' && Number.isSafeInteger(value)) return String(value);
  return typeof value === 'string' && value !== '' ? value : fail(key, 'a text', value);
}

/** The name of a file or folder. */
export function pathOf(raw: RawSettings, key: string): string | undefined {
  const name = exactText(raw, key);
  return name === undefined ? undefined : fileNamed(name);
}

export function integer(raw: RawSettings, key: string, defaultValue: number, max: number, min = 1): number {
  const value = raw[key];
  if (value === undefined) return defaultValue;
  const number = typeof value === 'string' && /^\s*\d+\s*$/.test(value) ? Number(value) : value;
  if (typeof number !== 'number' || !Number.isSafeInteger(number) || number < min || number > max)
    fail(key, `an integer from ${String(min)} to ${String(max)}`, value);
  return number;
}

/** A time, with or without a unit. The arguments and the result are in milliseconds. */
export function duration(raw: RawSettings, key: string, defaultValue: number, max: number, min = 1): number {
  const value = raw[key] === undefined ? defaultValue : toMilliseconds(raw[key], key);
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  return fail(key, `a time from ${min} to ${max} milliseconds`, raw[key]);
}

export function choice<T extends string>(raw: RawSettings, key: string, defaultValue: T, choices: readonly T[]): T {
  const value = raw[key] ?? defaultValue;
  // A file may have true for "true".
  const word = typeof value === 'boolean' ? String(value) : typeof value === 'string' ? value.trim() : value;
  return choices.find((c) => c === word) ?? fail(key, `one of ${choices.join(', ')}`, value);
}

/** Validates an address that other members dial. */
export function memberAddress(name: string, value: unknown): string {
  if (typeof value !== 'string') return fail(name, 'like ws://127.0.0.1:7001 or grpc://127.0.0.1:7001', value);
  try {
    checkMemberAddress(value, SCHEMES);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InvalidArgumentError(`${name} cannot be used: ${error.message}`);
  }
  return value;
}

export function address(name: string, value: unknown): string {
  return typeof value === 'string' && /^(wss?|grpcs?):\/\/.+/.test(value)
    ? value
    : fail(name, 'like ws://127.0.0.1:7001 or grpc://127.0.0.1:7001', value);
}

/** A comma-separated string or, in a file, an array. */
export function listOf(value: unknown): string[] | undefined {
  if (typeof value === 'string') return commaList(value);
  return Array.isArray(value) ? value.map(String) : undefined;
}
