import { ProtocolError, UnknownEntryError } from '@lolraft/raft-core';
import protobuf from 'protobufjs/minimal.js';
import { INLINE_BYTES, plainBytes } from './bytes.js';

/** What is used of protobufjs's reader. Its `uint64` would give objects of another library; here it gives numbers. */
interface BaseReader {
  readonly buf: Uint8Array;
  readonly len: number;
  pos: number;
  discardUnknown: boolean;
  uint32(): number;
  tag(): number;
  stringVerify(): string;
  size(): number;
  skip(length?: number): unknown;
  skipType(wireType: number, depth?: number, field?: number): unknown;
}
const Reader = protobuf.Reader as unknown as new (bytes: Uint8Array) => BaseReader;

const MAX_UINT32 = 0xffff_ffff;
/** No message that anybody means comes near it. */
const DEFAULT_MAX_FIELDS = 1_000_000;

export interface WireReaderOptions {
  /** Of a message with all its inner ones: bounds what a small, hostile one can make of memory. 1,000,000 by default. */
  readonly maxFields?: number;
  /** What whoever sends more should know: which bound of the protocol's own was broken. */
  readonly tooManyFields?: string;
  /** Refuses a field that this build does not know, where others skip it. */
  readonly strict?: boolean;
}

/**
 * Reads protobuf, strictly: integers that do not fit are refused instead of cut, and the fields of a message are
 * counted, because an empty one of two bytes becomes an object of a hundred.
 *
 * This is the one place where 64-bit integers become numbers.
 */
export class WireReader extends Reader {
  readonly #maxFields: number;
  readonly #tooManyFields: string | undefined;
  readonly #strict: boolean;
  #fields = 0;
  /** The calls of a frame mostly name the same group: one string serves them all, and is hashed once. */
  #lastText = '';

  /** Reads `bytes`, of which `bytes` fields are views, unless it is tiny. */
  constructor(bytes: Uint8Array, options: WireReaderOptions = {}) {
    const { maxFields = DEFAULT_MAX_FIELDS, tooManyFields, strict = false } = options;
    super(plainBytes(bytes));
    this.discardUnknown = true;
    this.#maxFields = maxFields;
    this.#tooManyFields = tooManyFields;
    this.#strict = strict;
  }

  /** What protobufjs gives for a `bytes` field. */
  raw(start: number, end: number): Uint8Array {
    const { buf } = this;
    // eslint-disable-next-line lol/no-byte-slice -- the constructor has made it a plain array.
    return buf.length <= INLINE_BYTES ? buf.slice(start, end) : buf.subarray(start, end);
  }

  /** @throws {ProtocolError} above 2^53 - 1. */
  uint64(): number {
    const { buf, len } = this;
    // Nearly all have 28 bits at most, which an engine counts without floating point.
    for (let pos = this.pos, value = 0, shift = 0; shift < 28 && pos < len; shift += 7) {
      const byte = buf[pos++] as number;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) {
        this.pos = pos;
        return value;
      }
    }
    return this.#largeUint64();
  }

  #largeUint64(): number {
    const { buf, len } = this;
    let pos = this.pos;
    let low = 0;
    let high = 0;
    // Seven bits a byte: 28 in `low`, 28 in `high`; what follows must be zero.
    for (let i = 0; i < 10; i++) {
      if (pos >= len) throw new ProtocolError('a number ends too early');
      const byte = buf[pos++] as number;
      const bits = byte & 0x7f;
      if (i < 4) low |= bits << (7 * i);
      else if (i < 8) high |= bits << (7 * (i - 4));
      else if (bits !== 0) break;
      if (byte < 0x80) {
        const value = high * 0x1000_0000 + low;
        if (value > Number.MAX_SAFE_INTEGER) break;
        this.pos = pos;
        return value;
      }
    }
    throw new ProtocolError('a number is above 2^53 - 1');
  }

  /** @throws {ProtocolError} beyond 2^53 - 1, to either side. */
  int64(): number {
    const { buf, len } = this;
    let pos = this.pos;
    let low = 0;
    let high = 0;
    // Two's complement of 64 bits: 28 in `low`, 36 in `high`, of which the topmost says that all of it is below 0.
    for (let i = 0; i < 10; i++) {
      if (pos >= len) throw new ProtocolError('a number ends too early');
      const byte = buf[pos++] as number;
      const bits = byte & 0x7f;
      if (i < 4) low |= bits << (7 * i);
      else high += bits * 2 ** (7 * (i - 4));
      if (byte >= 0x80) continue;
      const value = (high >= 2 ** 35 ? (high % 2 ** 36) - 2 ** 36 : high) * 0x1000_0000 + low;
      if (!Number.isSafeInteger(value)) break;
      this.pos = pos;
      return value;
    }
    throw new ProtocolError('a number is beyond 2^53 - 1');
  }

  /** Any uint64: a number up to 2^53 - 1, and a bigint above. @throws {ProtocolError} on more than 64 bits. */
  exactUint64(): number | bigint {
    return this.#isShort() ? this.uint64() : narrowed(this.#bits64());
  }

  /** Any int64: a number up to 2^53 - 1 to either side, and a bigint beyond. @throws as `exactUint64`. */
  exactInt64(): number | bigint {
    return this.#isShort() ? this.uint64() : narrowed(BigInt.asIntN(64, this.#bits64()));
  }

  /** Whether the next number has at most 49 bits, so that it needs no bigint. */
  #isShort(): boolean {
    const end = Math.min(this.len, this.pos + 7);
    for (let at = this.pos; at < end; at++) if ((this.buf[at] as number) < 0x80) return true;
    return false;
  }

  #bits64(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 64n; shift += 7n) {
      if (this.pos >= this.len) throw new ProtocolError('a number ends too early');
      const byte = this.buf[this.pos++] as number;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80 && value >> 64n === 0n) return value;
    }
    throw new ProtocolError('a number has more than 64 bits');
  }

  /** @throws {ProtocolError} above 2^32 - 1. */
  override uint32(): number {
    const value = this.uint64();
    if (value > MAX_UINT32) throw new ProtocolError(`${value} is above 2^32 - 1`);
    return value;
  }

  /** @throws {ProtocolError} on what is no UTF-8. */
  override stringVerify(): string {
    if (this.#skipText(this.#lastText)) return this.#lastText;
    try {
      this.#lastText = super.stringVerify();
      return this.#lastText;
    } catch (error) {
      // What a TextDecoder throws, where protobufjs uses one.
      if (error instanceof TypeError) throw new ProtocolError('a text is no UTF-8', error);
      throw error;
    }
  }

  /** Reads a text if it is this one, is short, and is ASCII. */
  #skipText(text: string): boolean {
    const { buf, pos } = this;
    const { length } = text;
    if (length >= 0x80 || pos + length >= this.len || buf[pos] !== length) return false;
    for (let i = 0; i < length; i++) {
      const byte = buf[pos + 1 + i] as number;
      if (byte >= 0x80 || byte !== text.charCodeAt(i)) return false;
    }
    this.pos = pos + 1 + length;
    return true;
  }

  /** @throws {ProtocolError} where the message has more fields than it may. */
  override tag(): number {
    if (++this.#fields > this.#maxFields)
      throw new ProtocolError(
        `a message has more than ${this.#maxFields} fields${this.#tooManyFields === undefined ? '' : `: ${this.#tooManyFields}`}`,
      );
    return super.tag();
  }

  /** @throws {UnknownEntryError} where it is strict: generated code skips what it does not know. */
  override skipType(wireType: number, depth?: number, field?: number): unknown {
    if (this.#strict) throw new UnknownEntryError(`it has a field ${String(field)}, which this build does not know`);
    return super.skipType(wireType, depth, field);
  }
}

function narrowed(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/** The reader as generated code takes it. */
export function asReader(reader: WireReader): protobuf.Reader {
  return reader as unknown as protobuf.Reader;
}
