import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

/** @throws {InvalidArgumentError} unless `value` is an integer from `min` to `max`. */
export function checkInteger(what: string, value: number, min: number, max: number): number {
  if (!Number.isSafeInteger(value) || value < min || value > max) {
    throw new InvalidArgumentError(`${what} is ${value}, expected an integer from ${min} to ${max}`);
  }
  return value;
}

/** @throws {InvalidArgumentError} over `limit` messages. */
export function atMost(count: number, limit: number): void {
  if (count > limit) throw new InvalidArgumentError(`${count} messages are over the batch limit of ${limit}`);
}

const PRINTABLE = /^[\x20-\x7e]+$/;

/**
 * Returns `text` if it is valid. The error never shows the text, which may be a secret.
 * @throws {InvalidArgumentError} unless `text` is 1 to `max` characters of printable ASCII.
 */
export function printable(what: string, text: string, max: number): string {
  if (typeof text !== 'string' || text.length > max || !PRINTABLE.test(text)) {
    throw new InvalidArgumentError(`${what} is not valid: expected 1 to ${max} printable ASCII characters`);
  }
  return text;
}
