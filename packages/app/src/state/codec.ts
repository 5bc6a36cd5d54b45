import { types } from 'node:util';
import { parse, stringify } from 'devalue';
import { isPlainObject, MAX_VALUE_LENGTH, type Owners, tooLarge, ValueCheck, valueLimit } from './check-value.js';

/** Precedes the output of devalue. No JSON text begins with it. */
const DEVALUE = '~';

const toBase64 = (bytes: Uint8Array): [string] => [
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64'),
];

// devalue would store the whole buffer behind a view, which differs between nodes if it is Node's shared pool.
const REDUCERS = {
  Buffer: (value: unknown) => Buffer.isBuffer(value) && toBase64(value),
  Bytes: (value: unknown) => types.isUint8Array(value) && toBase64(value),
};
const REVIVERS = {
  Buffer: ([text]: [string]) => Buffer.from(new Uint8Array(Buffer.from(text, 'base64')).buffer),
  Bytes: ([text]: [string]) => new Uint8Array(Buffer.from(text, 'base64')),
};

/**
 * Encodes a value as one line of well-formed text. Equal values give equal text on every node.
 *
 * A value that JSON restores exactly is stored as JSON, which takes half the time of devalue.
 * @param name names the value in error messages.
 * @param owners see `ValueCheck`. Only the values of a state have them.
 * @param limit see `ValueCheck`.
 * @throws {AppError} `INVALID_VALUE` if `decode` would not restore the value, or if the value is too large.
 */
export function encode(value: unknown, name: () => string, owners?: Owners, limit?: string): string {
  const check = new ValueCheck(name, owners, limit);
  check.visit(value);
  return checkLength(encodeChecked(value, check), name, owners, limit);
}

/** @param check has visited the value. */
export function encodeChecked(value: unknown, check: ValueCheck): string {
  if (value === undefined) return '';
  return check.isJson ? JSON.stringify(value) : DEVALUE + stringify(value, REDUCERS);
}

/** @returns the text. @throws {AppError} `INVALID_VALUE` */
export function checkLength(text: string, name: () => string, owners: Owners | undefined, limit?: string): string {
  if (text.length > MAX_VALUE_LENGTH) throw tooLarge(name(), String(text.length), limit ?? valueLimit(owners));
  return text;
}

/** Whether an encoded value is JSON, or empty. */
export function isJson(text: string): boolean {
  return !text.startsWith(DEVALUE);
}

/** Returns a new copy of the encoded value. @throws {Error} if `encode` did not make the text. */
export function decode(text: string): unknown {
  if (text === '') return undefined;
  return isJson(text) ? JSON.parse(text) : parse(text.slice(1), REVIVERS);
}

/** Encodes a value again, with the properties of each object sorted. Correct replicas may differ in that order. */
export function sortProperties(text: string, name: () => string): string {
  const root = decode(text);
  const values = new Set([root]);
  for (const value of values) {
    if (types.isMap(value) || types.isSet(value)) for (const [key, item] of value.entries()) values.add(key).add(item);
    else if (Array.isArray(value)) for (const item of Object.values(value)) values.add(item);
    else if (isPlainObject(value))
      for (const key of Object.keys(value).sort()) {
        const property = Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor;
        Reflect.deleteProperty(value, key);
        Object.defineProperty(value, key, property);
        values.add(property.value);
      }
  }
  return encode(root, name);
}
