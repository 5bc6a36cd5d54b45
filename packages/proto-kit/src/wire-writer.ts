import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import protobuf from 'protobufjs/minimal.js';

const MAX_UINT32 = 0xffff_ffff;
/** Extra capacity after a long value, for its length and for short fields. */
const SPARE_BYTES = 256;

function checkUint64(value: unknown): asserts value is number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    throw new InvalidArgumentError(`${String(value)} cannot be sent: expected a whole number from 0 to 2^53 - 1`);
}

/** Passes the initial buffer from the constructor to `alloc`. */
let initialBuffer: Uint8Array | undefined;

/**
 * Writes protobuf into a plain `Uint8Array`, which grows if the initial capacity is too small.
 *
 * Only this class converts numbers to 64-bit integers. It rejects non-integers and out-of-range values, for which
 * protobufjs would write a different number.
 */
export class WireWriter extends protobuf.Writer {
  /** Number of open nested messages. */
  #depth = 0;
  /** By depth: the offset of the open message, after the bytes reserved for its length. */
  readonly #starts: number[] = [];
  /** By depth: the bytes reserved for the length. Taken from the previous message, so that most need no move. */
  readonly #widths: number[] = [];

  /** `capacity` is the expected number of bytes, or the buffer to use. */
  constructor(capacity: number | Uint8Array) {
    initialBuffer = typeof capacity === 'number' ? new Uint8Array(capacity) : capacity;
    super();
  }

  /** The first call comes from the base constructor, whose `size` is ignored. */
  static override alloc(size: number): Uint8Array {
    const bytes = initialBuffer ?? new Uint8Array(size);
    initialBuffer = undefined;
    return bytes;
  }

  /** @throws {InvalidArgumentError} unless the value is an integer from 0 to 2^53 - 1. */
  override uint64(value: unknown): protobuf.Writer {
    checkUint64(value);
    return value <= MAX_UINT32 ? super.uint32(value) : super.uint64(value);
  }

  /** @throws {InvalidArgumentError} as `uint64`. */
  override uint64s(values: number[]): protobuf.Writer {
    for (const value of values) checkUint64(value);
    return super.uint64s(values);
  }

  /** @throws {InvalidArgumentError} unless the value is a safe integer. */
  override int64(value: unknown): protobuf.Writer {
    if (typeof value === 'number' && value < 0 && Number.isSafeInteger(value)) return super.int64(value);
    return this.uint64(value);
  }

  /** Writes an int64 or a uint64. @throws {InvalidArgumentError} on a value that is neither. */
  bigint64(value: bigint): protobuf.Writer {
    if (value < -(2n ** 63n) || value >= 2n ** 64n)
      throw new InvalidArgumentError(`${value} cannot be sent: expected a whole number of 64 bits`);
    const [low, high] = [Number(BigInt.asIntN(32, value)), Number(BigInt.asIntN(32, value >> 32n))];
    return super.uint64({ low, high, unsigned: true });
  }

  /** @throws {InvalidArgumentError} unless the value is an integer from 0 to 2^32 - 1. */
  override uint32(value: number): protobuf.Writer {
    if (value >>> 0 !== value)
      throw new InvalidArgumentError(`${String(value)} cannot be sent: expected a whole number from 0 to 2^32 - 1`);
    return super.uint32(value);
  }

  /** protobufjs grows to fit a long value exactly. The next byte would then copy it again, into twice the memory. */
  override bytes(value: Uint8Array | string): protobuf.Writer {
    if (this.pos + value.length > 2 * this.buf.length) {
      const grown = new Uint8Array(this.pos + value.length + SPARE_BYTES);
      grown.set(this.buf.subarray(0, this.pos));
      this.buf = grown;
      this.view = null;
    }
    return super.bytes(value);
  }

  /** Begins a nested message. */
  override fork(): protobuf.Writer {
    const depth = this.#depth++;
    if (depth === this.#widths.length) this.#widths.push(1);
    this.#skip(this.#widths[depth] as number);
    this.#starts[depth] = this.pos;
    return this;
  }

  /** Ends a nested message and writes its length prefix. */
  override ldelim(): protobuf.Writer {
    if (this.#depth === 0) return super.ldelim();
    const depth = --this.#depth;
    const start = this.#starts[depth] as number;
    const length = this.pos - start;
    const reserved = this.#widths[depth] as number;
    const width = Math.ceil((32 - Math.clz32(length | 1)) / 7);
    let at = start - reserved;
    if (width !== reserved) {
      this.#skip(width - reserved);
      this.buf.copyWithin(at + width, start, start + length);
      this.pos = at + width + length;
      this.#widths[depth] = width;
    }
    let remaining = length;
    for (; remaining >= 0x80; remaining >>>= 7) this.buf[at++] = (remaining & 0x7f) | 0x80;
    this.buf[at] = remaining;
    return this;
  }

  /** Discards the innermost open message, or everything if none is open. */
  override reset(): protobuf.Writer {
    if (this.#depth === 0) return super.reset();
    const depth = --this.#depth;
    this.pos = (this.#starts[depth] as number) - (this.#widths[depth] as number);
    return this;
  }

  #skip(bytes: number): void {
    for (let i = 0; i < bytes; i++) super.uint32(0);
  }

  /** Returns the written bytes as a view of the writer's buffer. */
  take(): Uint8Array {
    return this.finish(true);
  }
}
