import { InvalidArgumentError } from '@lolraft/raft-core';

/** Bytes of a session's id. */
export const SESSION_BYTES = 16;

const HEX = /^[0-9a-f]{32}$/;
const DIGITS = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/**
 * Formats a session id as 32 lower-case hexadecimal digits, as used in logs and HTTP.
 * @throws {InvalidArgumentError} unless it is 16 bytes long.
 */
export function sessionHex(id: Uint8Array): string {
  if (id.length !== SESSION_BYTES)
    throw new InvalidArgumentError(`a session's id has ${SESSION_BYTES} bytes, not ${id.length}`);
  let text = '';
  for (const byte of id) text += DIGITS[byte] ?? '';
  return text;
}

/**
 * Parses a session id into the bytes used in protobuf messages.
 * @throws {InvalidArgumentError} if it is not 32 lower-case hexadecimal digits.
 */
export function sessionBytes(id: string): Uint8Array {
  if (!HEX.test(id)) throw new InvalidArgumentError("a session's id is 32 lower-case hexadecimal digits");
  return Uint8Array.from({ length: SESSION_BYTES }, (_, at) => Number.parseInt(id.slice(2 * at, 2 * at + 2), 16));
}
