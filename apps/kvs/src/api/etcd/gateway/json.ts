import type { Stepwise } from '@lolraft/app/parts';
import { plainBytes } from '@lolraft/proto-kit/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { type Int64, shapes } from '../wire.js';

type Shape = typeof shapes;
type Field = NonNullable<Shape['fields']>[string];
type Fields = Readonly<Record<string, unknown>>;

const PACKAGE = shapes.nested?.['etcdserverpb'] ?? {};
const NUMBERS = new Set(['int64', 'uint64']);
/** A number of up to 64 bits as JSON writes it: `10`, `10.0` and `1e1` are the same. */
const NUMBER = /^(-?\d{1,20})(?:\.(\d{1,20}))?(?:[eE]\+?(\d{1,2}))?$/;

/** The base64 characters that one step decodes; a multiple of four. */
const BASE64_STEP = 256 * 1024;

/** A message or an enum, named in a field of `scope`, or of the package. */
function shapeOf(name: string, scope: Shape = {}): Shape | undefined {
  return scope.nested?.[name] ?? PACKAGE.nested?.[name];
}

/**
 * Converts a message to the JSON of etcd's gateway: fields are named as in the .proto file, 64-bit integers are
 * strings, bytes are base64, and default values are omitted.
 */
export function toJson(name: string, message: object): Record<string, unknown> {
  return messageToJson(shapeOf(name) ?? {}, message as Fields);
}

function messageToJson(shape: Shape, message: Fields): Record<string, unknown> {
  const json: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(shape.fields ?? {})) {
    const value = message[name];
    if (value === undefined || value === null) continue;
    if (field.rule === 'repeated') {
      const values = value as readonly unknown[];
      if (values.length > 0) json[name] = values.map((each) => valueToJson(field, each, shape));
    } else if (!isDefault(value)) json[name] = valueToJson(field, value, shape);
  }
  return json;
}

function isDefault(value: unknown): boolean {
  return value === 0 || value === '' || value === false || (value instanceof Uint8Array && value.length === 0);
}

function valueToJson({ type }: Field, value: unknown, scope: Shape): unknown {
  if (value instanceof Uint8Array) return Buffer.from(value).toString('base64');
  if (NUMBERS.has(type)) return String(value);
  const shape = shapeOf(type, scope);
  if (shape?.values !== undefined)
    return Object.entries(shape.values).find(([, number]) => number === value)?.[0] ?? value;
  return shape === undefined ? value : messageToJson(shape, value as Fields);
}

/**
 * Converts JSON to a message, in steps because a request may have long values. Like etcd, it also accepts names in
 * camel case, and skips unknown fields.
 * @throws {InvalidArgumentError} that names the field.
 */
export function fromJsonInSteps(name: string, json: unknown): Stepwise<object> {
  return messageFromJson(shapeOf(name) ?? {}, json, name);
}

function* messageFromJson(shape: Shape, json: unknown, path: string): Stepwise<object> {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return invalid(path, 'an object');
  const message: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(json)) {
    const found = fieldsByName(shape).get(key);
    if (found === undefined || value === null) continue;
    const [name, field] = found;
    const fieldPath = `${path}.${name}`;
    if (field.rule !== 'repeated') message[name] = yield* valueFromJson(field, value, shape, fieldPath);
    else if (Array.isArray(value)) {
      const items: unknown[] = [];
      for (const each of value) items.push(yield* valueFromJson(field, each, shape, fieldPath));
      message[name] = items;
    } else invalid(fieldPath, 'a list');
  }
  for (const { oneof } of Object.values(shape.oneofs ?? {})) {
    const chosen = oneof.filter((name) => name in message);
    if (chosen.length > 1) invalid(path, `given only one of ${chosen.join(' and ')}`);
  }
  return message;
}

const FIELDS_BY_NAME = new WeakMap<Shape, ReadonlyMap<string, readonly [string, Field]>>();

/** Each field with its own name, under both spellings. */
function fieldsByName(shape: Shape): ReadonlyMap<string, readonly [string, Field]> {
  let fields = FIELDS_BY_NAME.get(shape);
  if (fields === undefined) {
    const entries = Object.entries(shape.fields ?? {});
    fields = new Map(entries.flatMap((entry) => [entry[0], camelCase(entry[0])].map((name) => [name, entry] as const)));
    FIELDS_BY_NAME.set(shape, fields);
  }
  return fields;
}

function* valueFromJson({ type }: Field, value: unknown, scope: Shape, path: string): Stepwise<unknown> {
  switch (type) {
    case 'int64':
    case 'uint64':
      return integerOf(type, value, path);
    case 'bytes':
      return typeof value === 'string' ? yield* bytesOf(value, path) : invalid(path, 'a base64 string');
    case 'bool':
      return typeof value === 'boolean' ? value : invalid(path, 'true or false');
    case 'string':
      return typeof value === 'string' ? value : invalid(path, 'a text');
  }
  const shape = shapeOf(type, scope);
  if (shape?.values === undefined) return yield* messageFromJson(shape ?? {}, value, path);
  const number = typeof value === 'string' ? shape.values[value] : value;
  return Number.isSafeInteger(number) ? number : invalid(path, `one of ${Object.keys(shape.values).join(', ')}`);
}

/** A JSON number beyond 2^53 - 1 has lost digits, so it must come as a string: see `quoteLargeNumbers`. */
function integerOf(type: 'int64' | 'uint64', value: unknown, path: string): Int64 {
  const exact = typeof value === 'string' || Number.isSafeInteger(value) ? parseInteger(String(value)) : undefined;
  if (exact === undefined) return invalid(path, 'an integer');
  const fitted = type === 'int64' ? BigInt.asIntN(64, exact) : BigInt.asUintN(64, exact);
  if (fitted !== exact) return invalid(path, `an integer within the range of ${type}`);
  return Number.isSafeInteger(Number(exact)) ? Number(exact) : exact;
}

function parseInteger(text: string): bigint | undefined {
  const [, integer, fraction = '', exponent = '0'] = NUMBER.exec(text) ?? [];
  if (integer === undefined) return undefined;
  const scaled = BigInt(integer + fraction) * 10n ** BigInt(exponent);
  const divisor = 10n ** BigInt(fraction.length);
  return scaled % divisor === 0n ? scaled / divisor : undefined;
}

/** Decodes standard or URL-safe base64. Padding and line breaks are optional. */
function* bytesOf(text: string, path: string): Stepwise<Uint8Array> {
  const joined = text.includes('\n') || text.includes('\r') ? text.replaceAll(/[\r\n]+/g, '') : text;
  const padding = joined.endsWith('==') ? 2 : Number(joined.endsWith('='));
  const characters = joined.slice(0, joined.length - padding);
  // `Buffer.from` would drop a leftover character.
  const hasValidLength = characters.length % 4 !== 1 && (padding === 0 || joined.length % 4 === 0);
  if (!hasValidLength) return invalid(path, 'a base64 string');
  const bytes = Buffer.allocUnsafe(Math.floor((characters.length * 3) / 4));
  for (let at = 0; at < characters.length; at += BASE64_STEP) {
    const step = characters.slice(at, at + BASE64_STEP);
    if (/[^A-Za-z0-9+/_-]/.test(step)) return invalid(path, 'a base64 string');
    bytes.write(step, (at / 4) * 3, 'base64');
    if (step.length === BASE64_STEP) yield;
  }
  return plainBytes(bytes);
}

function camelCase(name: string): string {
  return name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

function invalid(path: string, expected: string): never {
  throw new InvalidArgumentError(`${path} must be ${expected}`);
}
