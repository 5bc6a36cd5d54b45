import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Decodes a key or value as UTF-8. `undefined` stays `undefined`.
 * @throws {InvalidArgumentError} if the bytes are not UTF-8.
 */
export function asText(bytes: Uint8Array): string;
export function asText(bytes: Uint8Array | undefined): string | undefined;
export function asText(bytes: Uint8Array | undefined): string | undefined {
  if (bytes === undefined) return undefined;
  if (!ArrayBuffer.isView(bytes)) throw new InvalidArgumentError('expected bytes, such as the `value` of a result');
  try {
    return decoder.decode(bytes);
  } catch {
    throw new InvalidArgumentError('the bytes are not UTF-8 text');
  }
}

/**
 * Parses a value as JSON. `undefined` stays `undefined`.
 * @throws {InvalidArgumentError} if the bytes are not JSON.
 */
export function asJson(bytes: Uint8Array | undefined): unknown {
  if (bytes === undefined) return undefined;
  const text = asText(bytes);
  try {
    return JSON.parse(text);
  } catch {
    // The parser's message quotes the value, which may be a secret.
    throw new InvalidArgumentError('the bytes are not JSON');
  }
}
