/**
 * The hashes of the comparison. They find accidents, not attacks. Their values are in logs, so they never change.
 *
 * None is a CRC: a state that ends with its own CRC has the same CRC whatever it holds.
 */

/** FNV-1a of the first `length` bytes. For responses, which are short. */
export function hashBytes(bytes: Uint8Array, length = bytes.length): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = 0; at < length; at++) hash = Math.imul(hash ^ (bytes[at] as number), 0x01000193);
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
