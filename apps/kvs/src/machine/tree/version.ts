import { crc32c } from '@lolraft/raft-core';
import { compareWith, copyInto, copyOf, readVarint, varintLength } from './bytes.js';
import { MAX_INLINE_BYTES, ORIGIN_BYTES, readExists, readChangeNumber, readIsReference } from './encode-version.js';
import type { Key } from './keys.js';
import type { KeyRecord } from '../history/records.js';
import { readReferenced, Reference } from '../values/reference.js';

/**
 * One version of a key, as bytes in two parts:
 *
 * - The record, as in a snapshot: key length, key, createRevision, modRevision, version, lease and value. A tombstone
 *   has only the first two.
 * - The origin, 6 bytes: four times the number of the change that wrote the version, plus 2 if the record has a
 *   reference in place of its value, plus 1 if the key exists. See `ChangeLog`; the number 0 means that the
 *   change is not retained.
 *
 * The numbers of a record are base-128 varints. So the overhead is about fifteen bytes, and a snapshot copies the
 * record unchanged. Reading a value through a reference throws as `Segment.read`.
 */
export class Version {
  // Declared, and not defined: millions of versions are made, and each field that is defined is written twice.
  declare readonly bytes: Buffer;
  /** Where the record begins. */
  declare readonly start: number;
  /** The offset after the origin. */
  declare readonly end: number;
  /** The number of the change that wrote the version. It may be 0, or that of a dropped change. */
  declare readonly change: number;
  /** False for a tombstone, which has no numbers and no value. */
  declare readonly exists: boolean;
  declare readonly keyAt: number;
  declare readonly keyLength: number;
  declare readonly createRevision: number;
  declare readonly modRevision: number;
  declare readonly version: number;
  declare readonly lease: number;
  declare readonly valueAt: number;

  /** A version is a view of bytes that may change, so callers must not keep it. */
  constructor(bytes: Buffer, start: number, end: number) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    this.change = readChangeNumber(bytes, end);
    this.exists = readExists(bytes, end);
    this.keyLength = readVarint(bytes, start);
    this.keyAt = start + varintLength(this.keyLength);
    let at = this.keyAt + this.keyLength;
    if (this.exists) {
      at += varintLength((this.createRevision = readVarint(bytes, at)));
      at += varintLength((this.modRevision = readVarint(bytes, at)));
      at += varintLength((this.version = readVarint(bytes, at)));
      at += varintLength((this.lease = readVarint(bytes, at)));
    } else {
      this.createRevision = 0;
      this.modRevision = 0;
      this.version = 0;
      this.lease = 0;
    }
    this.valueAt = at;
  }

  /** Where the record ends, and with it the value. */
  get recordEnd(): number {
    return this.end - ORIGIN_BYTES;
  }

  /** Whether the value is in a segment. The record then ends with a reference to it. */
  get isReference(): boolean {
    return readIsReference(this.bytes, this.end);
  }

  get valueLength(): number {
    return this.isReference ? this.bytes.readUInt32LE(this.valueAt + Reference.length) : this.recordEnd - this.valueAt;
  }

  /** The CRC-32C of the value. It reads no segment. */
  get valueChecksum(): number {
    if (this.isReference) return this.bytes.readUInt32LE(this.valueAt + Reference.checksum);
    return crc32c(this.bytes, this.valueAt, this.recordEnd);
  }

  /** The length of the record with its value. */
  get recordLength(): number {
    return this.valueAt - this.start + this.valueLength;
  }

  /** Copies the record with its value, as a snapshot has it. */
  copyRecord(target: Uint8Array, at: number): void {
    const { isReference, start, valueAt } = this;
    copyInto(target, at, this.bytes, start, isReference ? valueAt : this.recordEnd);
    if (isReference) this.copyValue(target, at + valueAt - start);
  }

  copyValue(target: Uint8Array, at: number): void {
    if (this.isReference) readReferenced(this.bytes, this.valueAt, target, at);
    else copyInto(target, at, this.bytes, this.valueAt, this.recordEnd);
  }

  /** The size of key and value. */
  get size(): number {
    return this.keyLength + this.valueLength;
  }

  get key(): Key {
    return this.bytes.toString('latin1', this.keyAt, this.keyAt + this.keyLength);
  }

  /** A copy. */
  get keyBytes(): Uint8Array {
    return copyOf(this.bytes, this.keyAt, this.keyAt + this.keyLength);
  }

  /** Stays valid: a copy, or a view of immutable memory. */
  get value(): Uint8Array {
    if (this.isReference || this.end - this.start > MAX_INLINE_BYTES) return this.valueView;
    return copyOf(this.bytes, this.valueAt, this.recordEnd);
  }

  /** Valid as long as the version is. */
  get valueView(): Uint8Array {
    if (!this.isReference) return this.bytes.subarray(this.valueAt, this.recordEnd);
    const value = Buffer.allocUnsafe(this.valueLength);
    this.copyValue(value, 0);
    return value;
  }

  /** Negative, 0 or positive if this version's key sorts before, equal to or after `key`. */
  compareKey(key: Uint8Array): number {
    return compareWith(this.bytes, this.keyAt, this.keyLength, key);
  }

  /** The same for the key of another version. */
  compareWith(other: Version): number {
    return compareWith(this.bytes, this.keyAt, this.keyLength, other.bytes, other.keyAt, other.keyAt + other.keyLength);
  }

  /** The same for its value. */
  compareValue(value: Uint8Array): number {
    if (this.isReference) return Buffer.compare(this.valueView, value);
    return this.bytes.compare(value, 0, value.length, this.valueAt, this.recordEnd);
  }

  /** Undefined for a tombstone. */
  get record(): KeyRecord | undefined {
    if (!this.exists) return undefined;
    const { key, value, createRevision, modRevision, version, lease } = this;
    return { key, value, createRevision, modRevision, version, lease };
  }
}
