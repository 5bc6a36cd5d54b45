import { ProtocolError, UnknownEntryError } from '@lolraft/raft-core/client/internal';
import protobuf from 'protobufjs/minimal.js';
import { INLINE_BYTES, plainBytes } from './bytes.js';

/** The part of protobufjs's reader that is used. Omits `uint64`, which returns a `Long` instead of a number. */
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
/** Far above any legitimate message. */
const DEFAULT_MAX_FIELDS = 1_000_000;

export interface WireReaderOptions {
  /**
   * Maximum number of fields, including nested ones. Bounds the memory that a small, hostile message can allocate.
   * Default: 1,000,000.
   */
  readonly maxFields?: number;
  /** Appended to the error for too many fields, to name the protocol limit that the sender exceeded. */
  readonly tooManyFields?: string;
  /** Rejects unknown fields instead of skipping them. */
  readonly strict?: boolean;
}

/**
 * A strict protobuf reader. It rejects out-of-range integers instead of truncating them. It also limits the number of
 * fields, because an empty two-byte message decodes to an object of about 100 bytes.
 *
 * Only this class converts 64-bit integers to numbers.
 */
export class WireReader extends Reader {
  readonly #maxFields: number;
  readonly #tooManyFields: string | undefined;
  readonly #strict: boolean;
  #fields = 0;
  /**
   * Calls in a frame usually name the same group, so they share one string, which is hashed once. Without it, a loop
   * that decodes a client frame of 64 writes takes 1.2 times the CPU time.
   */
  #lastText = '';

  /** Decoded `bytes` fields are views of the input, unless the input is tiny. */
  constructor(bytes: Uint8Array, options: WireReaderOptions = {}) {
    const { maxFields = DEFAULT_MAX_FIELDS, tooManyFields, strict = false } = options;
    super(plainBytes(bytes));
    this.discardUnknown = true;
    this.#maxFields = maxFields;
    this.#tooManyFields = tooManyFields;
    this.#strict = strict;
  }

  /** Called by protobufjs for the value of a `bytes` field. */
  raw(start: number, end: number): Uint8Array {
    const { buf } = this;
    // eslint-disable-next-line lol/no-byte-slice -- the constructor has made it a plain array.
    return buf.length <= INLINE_BYTES ? buf.slice(start, end) : buf.subarray(start, end);
  }

  /** @throws {ProtocolError} above 2^53 - 1. */
  uint64(): number {
    const { buf, len } = this;
    let pos = this.pos;
    let low = 0;
    let high = 0;
    // Seven bits per byte: 28 go in `low` and 28 in `high`. Any further bits must be zero.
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

  /** @throws {ProtocolError} outside ±(2^53 - 1). */
  int64(): number {
    const { buf, len } = this;
    let pos = this.pos;
    let low = 0;
    let high = 0;
    // 64-bit two's complement: 28 bits in `low` and 36 in `high`, whose top bit is the sign.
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

  /** Any int64: a number within ±(2^53 - 1), and a bigint outside. @throws as `exactUint64`. */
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

  /** @throws {ProtocolError} on invalid UTF-8. */
  override stringVerify(): string {
    if (this.#skipText(this.#lastText)) return this.#lastText;
    try {
      this.#lastText = super.stringVerify();
      return this.#lastText;
    } catch (error) {
      // protobufjs may use a TextDecoder, which throws TypeError.
      if (error instanceof TypeError) throw new ProtocolError('a text is no UTF-8', error);
      throw error;
    }
  }

  /** Skips the next string if it equals `text` and is short ASCII. Returns whether it did. */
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

  /** @throws {ProtocolError} if the message has too many fields. */
  override tag(): number {
    if (++this.#fields > this.#maxFields)
      throw new ProtocolError(
        `a message has more than ${this.#maxFields} ` +
          `fields${this.#tooManyFields === undefined ? '' : `: ${this.#tooManyFields}`}`,
      );
    return super.tag();
  }

  /** Called by generated code for unknown fields. @throws {UnknownEntryError} in strict mode. */
  override skipType(wireType: number, depth?: number, field?: number): unknown {
    if (this.#strict) throw new UnknownEntryError(`it has a field ${String(field)}, which this build does not know`);
    return super.skipType(wireType, depth, field);
  }
}

function narrowed(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/** Casts the reader to the type that generated code expects. */
export function asReader(reader: WireReader): protobuf.Reader {
  return reader as unknown as protobuf.Reader;
}
