import { ProtocolError, UnknownEntryError, errorMessage } from '@lolraft/raft-core/client/internal';
import type protobuf from 'protobufjs/minimal.js';
import { asReader, WireReader, type WireReaderOptions } from './wire-reader.js';
import { encodeWith } from './encode-with.js';

/** A generated message type. */
export interface MessageType<Properties, Decoded> {
  encode(message: Properties, writer?: protobuf.Writer): protobuf.Writer;
  decode(reader: protobuf.Reader | Uint8Array): Decoded;
}

/** @throws {InvalidArgumentError} if the message cannot be encoded, such as a number that overflows its field. */
export function encodeMessage<P>(type: MessageType<P, unknown>, message: P): Uint8Array {
  return encodeWith((writer) => type.encode(message, writer));
}

/** @throws {ProtocolError} if the bytes are not a valid message of this type. */
export function decodeMessage<D>(what: string, type: MessageType<never, D>, bytes: Uint8Array): D {
  return decodeWith(what, bytes, {}, (reader) => type.decode(reader));
}

/**
 * Decodes with generated code.
 * @throws {UnknownEntryError} on an unknown field, if `options.strict` is set.
 * @throws {ProtocolError} on any other malformed input.
 */
export function decodeWith<T>(
  what: string,
  bytes: Uint8Array,
  options: WireReaderOptions,
  decode: (reader: protobuf.Reader) => T,
): T {
  try {
    return decode(asReader(new WireReader(bytes, options)));
  } catch (error) {
    const reason = errorMessage(error);
    if (error instanceof UnknownEntryError) throw new UnknownEntryError(`${what} cannot be read: ${reason}`);
    throw new ProtocolError(`${what} cannot be read: ${reason}`, error);
  }
}
