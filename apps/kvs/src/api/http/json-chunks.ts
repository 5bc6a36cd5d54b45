import { isUtf8 } from 'node:buffer';
import { StringDecoder } from 'node:string_decoder';
import { bytesToJson } from '@lolraft/cli';
import { groupsOf, isLong, slicesOf } from '../response-size.js';

/** The JSON of a short value. Each `Uint8Array` in it is converted by `bytesToJson`. */
export function jsonText(value: unknown): string {
  return JSON.stringify(withBytesAsJson(value));
}

/** The same text as `jsonText`, in chunks, for a value of any size. */
export function* jsonChunks(value: unknown): Generator<string> {
  if (!isLong(value)) yield jsonText(value);
  else if (value instanceof Uint8Array) yield* bytesChunks(value);
  else if (Array.isArray(value)) yield* listChunks(value);
  else {
    let before = '{';
    for (const [name, part] of Object.entries(value)) {
      if (part === undefined) continue;
      yield `${before}${JSON.stringify(name)}:`;
      yield* jsonChunks(part);
      before = ',';
    }
    yield '}';
  }
}

function* listChunks(items: readonly unknown[]): Generator<string> {
  let before = '[';
  for (const next of groupsOf(items)) {
    if ('group' in next) yield before + jsonText(next.group).slice(1, -1);
    else {
      yield before;
      yield* jsonChunks(next.long);
    }
    before = ',';
  }
  yield ']';
}

function* bytesChunks(bytes: Uint8Array): Generator<string> {
  if (isUtf8(bytes)) {
    // The decoder buffers a character that is split between two slices.
    const decoder = new StringDecoder();
    yield '"';
    for (const slice of slicesOf(bytes)) yield JSON.stringify(decoder.write(slice)).slice(1, -1);
    yield '"';
  } else {
    yield '{"base64":"';
    for (const slice of slicesOf(bytes)) yield slice.toString('base64');
    yield '"}';
  }
}

function withBytesAsJson(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Uint8Array) return bytesToJson(value);
  if (Array.isArray(value)) return value.map(withBytesAsJson);
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, withBytesAsJson(part)]));
}
