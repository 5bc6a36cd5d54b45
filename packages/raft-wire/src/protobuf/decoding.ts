import { InvalidArgumentError, ProtocolError } from '@lolraft/raft-core/client/internal';

/**
 * Runs a decoder, and converts reader errors and invalid ids or configurations to `ProtocolError`. Errors for corrupt
 * or unknown entries pass through, as do bugs.
 */
export function decoding<T>(what: string, decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    if (error instanceof ProtocolError) throw new ProtocolError(`${what}: ${error.message}`, error);
    if (error instanceof InvalidArgumentError || isReadersError(error)) {
      throw new ProtocolError(`${what} cannot be read: ${error.message}`, error);
    }
    throw error;
  }
}

/** protobufjs throws plain `Error`, or `RangeError` on truncated input. Other classes indicate a bug. */
function isReadersError(error: unknown): error is Error {
  if (!(error instanceof Error)) return false;
  const prototype: unknown = Object.getPrototypeOf(error);
  return prototype === Error.prototype || prototype === RangeError.prototype;
}
