const REVISION_BYTES = 17;
const SEPARATOR = '_'.charCodeAt(0);
/** Ends the name of a deletion. */
const DELETED = 't'.charCodeAt(0);

/**
 * The key of a change in etcd's database: its revision and sub-revision, so that key order is the order of changes.
 */
export class RevisionName {
  readonly #bytes = Buffer.alloc(REVISION_BYTES + 1, DELETED);
  readonly #ofPut = this.#bytes.subarray(0, REVISION_BYTES);

  /** The result is valid until the next call. */
  of(revision: number, subRevision = 0, isDeletion = false): Uint8Array {
    const at = writeNumber(this.#bytes, 0, revision);
    this.#bytes[at] = SEPARATOR;
    writeNumber(this.#bytes, at + 1, subRevision);
    return isDeletion ? this.#bytes : this.#ofPut;
  }
}

/** Writes a non-negative safe integer as 64 bits, big-endian. @returns the end offset. */
export function writeNumber(target: Buffer, at: number, value: number): number {
  target.writeUInt32BE(Math.floor(value / 2 ** 32), at);
  return target.writeUInt32BE(value % 2 ** 32, at + 4);
}

export function numberBytes(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  writeNumber(bytes, 0, value);
  return bytes;
}
