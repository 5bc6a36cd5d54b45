import { damaged } from '../bolt/damage.js';

const WireType = { Varint: 0, Fixed64: 1, Bytes: 2, Fixed32: 5 } as const;
const NO_BYTES = Buffer.alloc(0);
/** The import reads no field with a higher number. */
const MAX_FIELD = 15;

/**
 * A message of Protocol Buffers in etcd's database. The generated code is not used, because it refuses integers above
 * 2^53, as the ids of leases and members are. All methods throw `CorruptionError` if the bytes are no such message.
 */
export class StoredMessage {
  readonly #bytes: Buffer;
  readonly #fields: (bigint | Buffer)[][] = [];
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
    while (this.#at < bytes.length) {
      const tag = Number(this.#varint());
      const value = this.#value(tag % 8);
      const field = Math.floor(tag / 8);
      if (field <= MAX_FIELD) (this.#fields[field] ??= []).push(value);
    }
  }

  int64(field: number): bigint {
    const value = this.#fields[field]?.at(-1) ?? 0n;
    if (typeof value !== 'bigint') throw damaged('a record has bytes instead of a number');
    return BigInt.asIntN(64, value);
  }

  /** An integer from 0 to 2^53 - 1. */
  count(field: number): number {
    return safeCount(this.int64(field));
  }

  /** A view of the message. */
  bytes(field: number): Buffer {
    return this.repeated(field).at(-1) ?? NO_BYTES;
  }

  repeated(field: number): Buffer[] {
    return (this.#fields[field] ?? []).map((value) => {
      if (typeof value === 'bigint') throw damaged('a record has a number instead of bytes');
      return value;
    });
  }

  #value(wireType: number): bigint | Buffer {
    if (wireType === WireType.Varint) return this.#varint();
    if (wireType === WireType.Bytes) return this.#take(Number(this.#varint()));
    if (wireType === WireType.Fixed64) return this.#take(8);
    if (wireType === WireType.Fixed32) return this.#take(4);
    throw damaged('a record has a field of an unknown type');
  }

  #take(length: number): Buffer {
    const start = this.#at;
    this.#at += length;
    if (this.#at > this.#bytes.length) throw damaged('a record ends within a field');
    return this.#bytes.subarray(start, this.#at);
  }

  #varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#bytes[this.#at++];
      if (byte === undefined) break;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw damaged('a record has an unterminated number');
  }
}

/** The integer of 64 bits that the bytes begin with, highest byte first. @throws {CorruptionError} */
export function leadingCount(bytes: Buffer): number {
  if (bytes.length < 8) throw damaged('a number has fewer than 8 bytes');
  return safeCount(bytes.readBigInt64BE(0));
}

function safeCount(value: bigint): number {
  const count = Number(value);
  if (count < 0 || !Number.isSafeInteger(count)) throw damaged(`the number ${value} is not from 0 to 2^53 - 1`);
  return count;
}
