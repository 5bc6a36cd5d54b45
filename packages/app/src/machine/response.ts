import { decode } from '../state/codec.js';
import { textOf } from './messages.js';

/**
 * The response to a command: its encoded result, a line feed, and the digest of the state after it. Replicas and
 * replays compare responses, so they notice a command that stores something else and returns the same.
 */
export function encodeResponse(result: string, digest: number): Uint8Array {
  return Buffer.from(`${result}\n${digest}`);
}

/** The encoded result in the response to a command or query. */
export function resultText(response: Uint8Array): string {
  const text = textOf(response);
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}

export function decodeResult(response: Uint8Array): unknown {
  return decode(resultText(response));
}
