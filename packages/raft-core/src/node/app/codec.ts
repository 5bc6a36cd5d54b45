import { hasMethods } from '../../input/option-rules.js';
import { warnOnce } from '../../internal/warn-once.js';
import { copyBytes } from '../../model/copy-bytes.js';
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

/** Encodes into bytes that stay as they are, although a user's codec may reuse its buffer for the next value. */
export function encodeOwn<T>(codec: Codec<T>, value: T): Uint8Array {
  return copyBytes(codec.encode(value), "the result of a codec's encode");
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

const REQUEST_BYTES: Codec<unknown> = {
  ...bytesCodec,
  encode(value) {
    if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
    throw new InvalidArgumentError('the app has no codec, so it takes a Uint8Array: for other values, use typedApp');
  },
};
const BYTES = { command: REQUEST_BYTES, response: bytesCodec, query: REQUEST_BYTES, answer: bytesCodec };

/** The codec of an app, or bytes if it has none. */
export function codecOf<C, R, Q, A>(app: { readonly codec?: AppCodec<C, R, Q, A> | undefined }): AppCodec<C, R, Q, A> {
  const bytes = BYTES as AppCodec<C, R, Q, A>;
  const codec = app.codec ?? bytes;
  // An app that is only written or only read may lack the other parts.
  if (hasMethods(codec.command, 'encode') || hasMethods(codec.query, 'encode')) return codec;
  // A `RaftApp` may have a member named `codec` for its own purposes.
  warnOnce("the node ignores the app's codec", 'give it command, response, query and answer, or rename it');
  return bytes;
}
