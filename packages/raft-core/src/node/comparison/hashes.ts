/**
 * The hashes of the comparison. They find accidents, not attacks. Their values are in logs, so they never change.
 *
 * None is a CRC: a state that ends with its own CRC has the same CRC whatever it holds.
 */

const FNV_BASIS = 0x811c9dc5 | 0;
const FNV_PRIME = 0x01000193;

/** FNV-1a. For short texts. */
export function hashBytes(bytes: Uint8Array): number {
  let hash = FNV_BASIS;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, FNV_PRIME);
  return hash >>> 0;
}

const [QUOTE, COMMA, BACKSLASH] = [0x22, 0x2c, 0x5c];
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d];

/** Bounds the memory used for input that is not JSON. In deeper objects the order of members matters. */
const MAX_DEPTH = 200;

/** A JSON object whose end `hashResponse` has not reached. */
interface OpenObject {
  readonly outer: OpenObject | undefined;
  readonly depth: number;
  /** The hash of the text before the object. */
  readonly before: number;
  /** The sum of the hashes of its complete members. */
  sum: number;
  openArrays: number;
}

/** The state of `hashResponse` after the bytes read so far. */
interface HashState {
  readonly hash: number;
  readonly object: OpenObject | undefined;
  readonly isInString: boolean;
  readonly isEscaped: boolean;
}

const START: HashState = { hash: FNV_BASIS, object: undefined, isInString: false, isEscaped: false };
/** Hashing this many bytes of a response takes about a millisecond. */
export const STEP_BYTES = 256 * 1024;

/**
 * FNV-1a of the first `length` bytes, except that the members of a JSON object may have any order. A snapshot in JSON
 * drops undefined fields, so correct replicas may differ in that order. The bytes need not be JSON.
 */
export function hashResponse(bytes: Uint8Array, length: number): number {
  return finishHash(hashPart(START, bytes, 0, length));
}

/** Like `hashResponse`, but yields after every `STEP_BYTES`. */
export function* hashResponseInSteps(bytes: Uint8Array, length: number): Generator<undefined, number, undefined> {
  let state = START;
  for (let at = 0; at < length; at += STEP_BYTES) {
    state = hashPart(state, bytes, at, Math.min(length, at + STEP_BYTES));
    yield;
  }
  return finishHash(state);
}

function hashPart(state: HashState, bytes: Uint8Array, from: number, to: number): HashState {
  let { hash, object, isInString, isEscaped } = state;
  for (let at = from; at < to; at++) {
    const byte = bytes[at] as number;
    const previous = hash;
    hash = Math.imul(hash ^ byte, FNV_PRIME);
    if (isInString) {
      isInString = isEscaped || byte !== QUOTE;
      isEscaped = !isEscaped && byte === BACKSLASH;
    } else if (byte === QUOTE) isInString = true;
    else if (byte === OPEN_OBJECT && object?.depth !== MAX_DEPTH) {
      object = { outer: object, depth: (object?.depth ?? 0) + 1, before: hash, sum: 0, openArrays: 0 };
      hash = FNV_BASIS;
    } else if (object === undefined) continue;
    else if (byte === OPEN_ARRAY) object.openArrays++;
    else if (byte === CLOSE_ARRAY) object.openArrays--;
    else if (object.openArrays === 0 && (byte === COMMA || byte === CLOSE_OBJECT)) {
      object.sum = (object.sum + avalanche(previous)) | 0;
      hash = byte === COMMA ? FNV_BASIS : addWord(object.before, object.sum);
      if (byte === CLOSE_OBJECT) object = object.outer;
    }
  }
  return { hash, object, isInString, isEscaped };
}

function finishHash(state: HashState): number {
  let { hash, object } = state;
  for (; object !== undefined; object = object.outer) hash = addWord(addWord(object.before, object.sum), hash);
  return hash >>> 0;
}

/** The final step of MurmurHash3: each bit of the input changes half of the bits of the result. */
export function avalanche(input: number): number {
  let hash = Math.imul(input ^ (input >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

function scramble(word: number): number {
  const product = Math.imul(word, 0xcc9e2d51);
  return Math.imul((product << 15) | (product >>> 17), 0x1b873593);
}

function addWord(hash: number, word: number): number {
  const mixed = hash ^ scramble(word);
  return (Math.imul((mixed << 13) | (mixed >>> 19), 5) + 0xe6546b64) | 0;
}

/** MurmurHash3 (x86, 32 bits, seed 0) of a stream, however it is cut into pieces. */
export class StreamHash {
  #hash = 0;
  /** The bytes after the last complete word. */
  #tail = 0;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get value(): number {
    return avalanche(this.#hash ^ scramble(this.#tail) ^ this.#size);
  }

  add(bytes: Uint8Array): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    let at = 0;
    while (at < bytes.length && this.#size % 4 !== 0) this.#addByte(view.getUint8(at++));
    const end = bytes.length - ((bytes.length - at) % 4);
    this.#size += end - at;
    let hash = this.#hash;
    for (; at < end; at += 4) hash = addWord(hash, view.getInt32(at, true));
    this.#hash = hash;
    while (at < bytes.length) this.#addByte(view.getUint8(at++));
  }

  #addByte(byte: number): void {
    this.#tail |= byte << (8 * (this.#size % 4));
    if (++this.#size % 4 !== 0) return;
    this.#hash = addWord(this.#hash, this.#tail);
    this.#tail = 0;
  }
}
