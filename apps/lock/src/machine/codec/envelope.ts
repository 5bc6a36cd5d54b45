import { ProtocolError, UnknownEntryError } from '@lolraft/raft-core';
import { ByteReader } from '@lolraft/app/parts';
import { ByteWriter } from './byte-writer.js';
import type { Shape } from './shape.js';

/** The first byte of each command, result, query and query response. */
const FORMAT_VERSION = 1;

/** The writer that all encodings share, because creating one costs more than encoding a command. */
const writer = new ByteWriter();

/** Encodes the format version and then the value into a new buffer. */
export function encodeAs<T>(shape: Shape<T>, value: T): Uint8Array {
  writer.clear();
  writer.byte(FORMAT_VERSION);
  shape.write(writer, value);
  return writer.finish();
}

/**
 * @throws {UnknownEntryError} for another format version, because guessing could make replicas diverge.
 * @throws {ProtocolError} if the bytes are malformed.
 */
export function decodeAs<T>(what: string, shape: Shape<T>, bytes: Uint8Array): T {
  const reader = new ByteReader(bytes, (why) => new ProtocolError(`${what} does not decode: ${why}`));
  const version = reader.byte();
  if (version !== FORMAT_VERSION)
    throw new UnknownEntryError(`${what} has version ${version}, and this build knows version ${FORMAT_VERSION}`);
  const value = shape.read(reader);
  reader.end();
  return value;
}

/** Creates the error factory that `union` calls for an unknown tag. */
export function unknownVariant(what: string): (tag: number) => Error {
  return (tag) => new UnknownEntryError(`${what} is of a kind (${tag}) that this build does not know`);
}
