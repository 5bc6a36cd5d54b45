import { InvalidArgumentError } from '../../model/errors.js';
import { unwrapResponse } from './app-responses.js';

/** Turns values into bytes and back. `decode` throws on bytes that `encode` could not have made. */
export interface Codec<T> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
}

/** An app's codecs for commands, their responses, queries, and query results (`answer`). */
export interface AppCodec<C, R, Q = C, A = R> {
  readonly command: Codec<C>;
  readonly response: Codec<R>;
  readonly query: Codec<Q>;
  readonly answer: Codec<A>;
}

function json<T>(): Codec<T> {
  const encoder = new TextEncoder();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  return {
    encode: (value) => {
      const text = JSON.stringify(value) as string | undefined;
      if (text === undefined) throw new InvalidArgumentError('JSON cannot hold undefined or a function');
      return encoder.encode(text);
    },
    decode: (bytes) => JSON.parse(decoder.decode(bytes)) as T,
  };
}

/** JSON, with `undefined` encoded as zero bytes. */
function optionalJson<T>(): Codec<T> {
  const codec = json<T>();
  return {
    encode: (value) => (value === undefined ? new Uint8Array() : codec.encode(value)),
    decode: (bytes) => (bytes.length === 0 ? (undefined as T) : codec.decode(bytes)),
  };
}

/**
 * Codecs for UTF-8 JSON. The types are not checked at run time. Responses, queries and query results may be
 * `undefined`. Commands may not, because that is most likely a mistake.
 */
export function jsonCodec<C, R, Q = C, A = R>(): AppCodec<C, R, Q, A> {
  const response = optionalJson<R>();
  return {
    command: json<C>(),
    response: { encode: (value) => response.encode(value), decode: (bytes) => response.decode(unwrapResponse(bytes)) },
    query: optionalJson<Q>(),
    answer: optionalJson<A>(),
  };
}

/** Passes bytes through unchanged. */
export const bytesCodec: Codec<Uint8Array> = { encode: (value) => value, decode: (bytes) => bytes };
