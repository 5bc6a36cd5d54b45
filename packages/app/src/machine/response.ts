import { decode } from '../state/codec.js';
import { hashEncoded } from '../state/digest.js';
import { textOf } from './messages.js';

const LINE_FEED = 0x0a;

/**
 * The response to a command: its encoded result, a line feed, and a digest of that result and of the new state. The
 * digest lets replicas and replays detect a command that returns the same result but stores different data.
 */
export function encodeResponse(result: string, stateDigest: number): Uint8Array {
  return Buffer.from(`${result}\n${hashEncoded(result, stateDigest)}`);
}

/** See `AppComparison.comparedPart`. A response of a class app has no line feed, and is compared as a whole. */
export function digestIn(response: Uint8Array): Uint8Array {
  return response.subarray(response.lastIndexOf(LINE_FEED) + 1);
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
