import { InvalidArgumentError, RaftError, errorMessage } from '@lolraft/raft-core/client/internal';
import type protobuf from 'protobufjs/minimal.js';
import { WireWriter } from './wire-writer.js';

const SCRATCH_BYTES = 16 * 1024;

/**
 * Reused. With a new writer for each message, a loop of one-key `KvsApp.query` calls takes 1.4 times the CPU time.
 */
let scratch: WireWriter | undefined;

/**
 * Returns the bytes that `encode` writes. The caller owns them.
 * @throws {InvalidArgumentError} if `encode` fails.
 */
export function encodeWith(encode: (writer: protobuf.Writer) => void): Uint8Array {
  return lendEncoded(encode, (bytes) => (bytes.buffer.byteLength > SCRATCH_BYTES ? bytes : new Uint8Array(bytes)));
}

/**
 * Calls `use` with the bytes that `encode` writes, which are valid only until it returns. For callers that copy them
 * anyway.
 * @throws the errors of `encodeWith` and of `use`.
 */
export function lendEncoded<T>(encode: (writer: protobuf.Writer) => void, use: (bytes: Uint8Array) => T): T {
  const writer = scratch ?? new WireWriter(SCRATCH_BYTES);
  // Take the writer, so that neither a nested call nor a call after a throw finds it half used.
  scratch = undefined;
  try {
    encode(writer);
  } catch (error) {
    // Wrap the encoder's own errors, such as excessive nesting, which have no code.
    if (error instanceof RaftError) throw error;
    throw new InvalidArgumentError(`it cannot be encoded: ${errorMessage(error)}`);
  }
  try {
    return use(writer.take());
  } finally {
    if (writer.buf.length <= SCRATCH_BYTES) {
      writer.reset();
      scratch = writer;
    }
  }
}
