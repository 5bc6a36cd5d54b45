import { Segment } from './segment.js';

/** A reference takes the place of a value that is in a segment. It has four numbers of 32 bits, little-endian. */
export const REFERENCE_BYTES = 16;
/** The offsets of these numbers. Length and checksum are equal on all replicas; the location is not. */
export const Reference = { handle: 0, offset: 4, length: 8, checksum: 12 } as const;

/** A value of up to this size is never in a segment. The format of the comparison depends on it. */
export const MAX_TINY_VALUE_BYTES = 64;
/** A value of up to this size stays in memory until it is replaced or deleted. */
export const MAX_SMALL_VALUE_BYTES = 1024;

/** Reads the value of the reference at `bytes[from]` into `target`. @throws as `Segment.read`. */
export function readReferenced(bytes: Buffer, from: number, target: Uint8Array, at: number): void {
  Segment.of(bytes.readUInt32LE(from + Reference.handle)).read(
    bytes.readUInt32LE(from + Reference.offset),
    bytes.readUInt32LE(from + Reference.length),
    bytes.readUInt32LE(from + Reference.checksum),
    target,
    at,
  );
}

/** Sets the location of the reference at `bytes[at]`. */
export function writeLocation(bytes: Buffer, at: number, segment: Segment, offset: number): void {
  bytes.writeUInt32LE(segment.handle, at + Reference.handle);
  bytes.writeUInt32LE(offset, at + Reference.offset);
}
