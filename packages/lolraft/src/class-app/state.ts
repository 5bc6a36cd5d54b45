import { InvalidArgumentError } from '@lolraft/raft-core';

const SLICE = 256 * 1024;

/**
 * A state as JSON. Strict: what would come back as something else after a restart is refused, be it a `Map` that JSON takes for an
 * empty object.
 * @throws {InvalidArgumentError} that says what is in the way, and where.
 */
export function encodeState(state: unknown): Uint8Array {
  const text = JSON.stringify({ state }, function (this: Readonly<Record<string, unknown>>, key, value: unknown) {
    // `value` is what toJSON made of it, if it has one.
    const given = this[key];
    const problem = problemOf(given, Array.isArray(this));
    if (problem !== undefined)
      throw new InvalidArgumentError(
        `the state cannot be kept: ${JSON.stringify(key)} is ${problem}, which JSON does not bring back; use plain objects, arrays, strings and numbers`,
      );
    return value;
  });
  return new TextEncoder().encode(text);
}

function problemOf(value: unknown, isInArray: boolean): string | undefined {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return undefined;
    case 'number':
      return Number.isFinite(value) ? undefined : String(value);
    case 'undefined':
      return isInArray ? 'undefined in an array' : undefined;
    case 'object': {
      if (value === null || Array.isArray(value)) return undefined;
      const prototype: unknown = Object.getPrototypeOf(value);
      if (prototype === null || prototype === Object.prototype) return undefined;
      return `a ${value.constructor.name}`;
    }
    default:
      return `a ${typeof value}`;
  }
}

/** @throws {SyntaxError} on bytes that are none of `encodeState`. */
export async function decodeState(pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<unknown> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let text = '';
  for await (const piece of pieces) text += decoder.decode(piece, { stream: true });
  const { state } = JSON.parse(text + decoder.decode()) as { readonly state?: unknown };
  return state;
}

export function* inSlices(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += SLICE) yield bytes.subarray(at, at + SLICE);
}
