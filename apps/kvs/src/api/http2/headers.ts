import { ErrorCode, Http2Error } from './frames.js';
import { HeaderTable, STATIC_FIELDS } from './header-table.js';
import { decodeHuffman } from './huffman.js';

/** Request headers. A repeated field keeps its first value. */
export type Headers = ReadonlyMap<string, string>;

/** The default size of the dynamic table. */
const TABLE_BYTES = 4_096;
/** An integer with more continuation bytes than this is rejected. */
const MAX_NUMBER_BYTES = 5;

/** Decodes the header blocks of one connection (RFC 7541). It must receive all of them, in order. */
export class HeaderDecoder {
  readonly #table = new HeaderTable(TABLE_BYTES);
  #block: Buffer = Buffer.alloc(0);
  #offset = 0;

  /** @throws {Http2Error} */
  decode(block: Buffer): Headers {
    this.#block = block;
    this.#offset = 0;
    const headers = new Map<string, string>();
    while (this.#offset < block.length) {
      const first = block.readUInt8(this.#offset);
      if ((first & 0xe0) === 0x20) {
        const bytes = this.#number(0x1f);
        if (bytes > TABLE_BYTES) throw compressionError('a table is too large');
        this.#table.resize(bytes);
        continue;
      }
      const [name, value] = first >= 0x80 ? this.#indexed(this.#number(0x7f)) : this.#literal(first);
      if (!headers.has(name)) headers.set(name, value);
    }
    return headers;
  }

  #indexed(index: number): readonly [string, string] {
    const field = this.#table.get(index);
    if (field === undefined) throw compressionError(`there is no field ${index}`);
    return field;
  }

  /** Reads a literal field, whose name may be indexed, and adds it to the table if `first` says so. */
  #literal(first: number): readonly [string, string] {
    const isIndexed = first >= 0x40;
    const index = this.#number(isIndexed ? 0x3f : 0x0f);
    const name = index === 0 ? this.#text() : this.#indexed(index)[0];
    const field = [name, this.#text()] as const;
    if (isIndexed) this.#table.add(field);
    return field;
  }

  /** @param prefixMask The bits of the first byte that belong to the integer. */
  #number(prefixMask: number): number {
    let value = this.#byte() & prefixMask;
    if (value < prefixMask) return value;
    for (let i = 0, scale = 1; i < MAX_NUMBER_BYTES; i++, scale *= 0x80) {
      const byte = this.#byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    throw compressionError('a number is too long');
  }

  #byte(): number {
    const byte = this.#block[this.#offset++];
    if (byte === undefined) throw compressionError('a block ends too early');
    return byte;
  }

  #text(): string {
    const isHuffman = (this.#block[this.#offset] ?? 0) >= 0x80;
    const length = this.#number(0x7f);
    const end = this.#offset + length;
    if (end > this.#block.length) throw compressionError('a string ends too early');
    const begin = this.#offset;
    this.#offset = end;
    if (!isHuffman) return this.#block.toString('latin1', begin, end);
    return decodeHuffman(this.#block.subarray(begin, end)) ?? fail('a string has invalid Huffman coding');
  }
}

/**
 * Encodes headers without the dynamic table, so the block can be reused on any connection. Names must be lower case.
 */
export function headerBlock(fields: readonly (readonly [name: string, value: string])[]): Uint8Array {
  const bytes: number[] = [];
  for (const [name, value] of fields) {
    const fieldIndex = STATIC_FIELDS.findIndex((field) => field[0] === name && field[1] === value);
    if (fieldIndex >= 0) {
      pushNumber(bytes, 0x80, 0x7f, fieldIndex + 1);
      continue;
    }
    const nameIndex = STATIC_FIELDS.findIndex((field) => field[0] === name);
    pushNumber(bytes, 0, 0x0f, nameIndex + 1);
    for (const text of nameIndex < 0 ? [name, value] : [value]) {
      const encoded = Buffer.from(text, 'latin1');
      pushNumber(bytes, 0, 0x7f, encoded.length);
      for (const byte of encoded) bytes.push(byte);
    }
  }
  return Uint8Array.from(bytes);
}

function pushNumber(bytes: number[], kind: number, prefixMask: number, value: number): void {
  if (value < prefixMask) {
    bytes.push(kind | value);
    return;
  }
  bytes.push(kind | prefixMask);
  for (value -= prefixMask; value >= 0x80; value = Math.floor(value / 0x80)) bytes.push((value % 0x80) | 0x80);
  bytes.push(value);
}

function compressionError(reason: string): Http2Error {
  return new Http2Error(ErrorCode.Compression, `headers cannot be read: ${reason}`);
}

function fail(reason: string): never {
  throw compressionError(reason);
}
