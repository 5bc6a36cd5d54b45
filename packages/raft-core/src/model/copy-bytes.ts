// Bytes that are passed between lol and a user's code are checked and copied. JavaScript converts any value that
// is given to a `Uint8Array`, mostly into no bytes or zeros, so a copy without the check would lose data in silence.
import { isBytes, typeName } from '../internal/is-bytes.js';
import { InvalidArgumentError, type RaftError } from './errors.js';

/** @param what Names the value in the message, which never quotes it. */
export function bytesError(value: unknown, what = 'a payload'): RaftError | undefined {
  if (isBytes(value)) return undefined;
  return new InvalidArgumentError(`${what} must be a Uint8Array, not ${typeName(value)}: encode it first`);
}

/** @throws {InvalidArgumentError} unless `bytes` is a `Uint8Array`. */
export function checkedBytes(bytes: Uint8Array, what?: string): Uint8Array {
  const error = bytesError(bytes, what);
  if (error !== undefined) throw error;
  return bytes;
}

/**
 * Copies bytes that must outlive a call. Use this instead of `slice()`, which returns a view on a Node `Buffer`.
 * @throws {InvalidArgumentError} as `checkedBytes`.
 */
export function copyBytes(bytes: Uint8Array, what?: string): Uint8Array<ArrayBuffer> {
  return new Uint8Array(checkedBytes(bytes, what));
}
