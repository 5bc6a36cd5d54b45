import { crc32 } from 'node:zlib';
import { ByteWriter } from '@lolraft/storage-kit';
import type { Extent } from './block-index.js';
import { encodeChange, type GroupChange } from './group-change.js';
import type { StoredChange } from './group-log.js';
import { HEADER_BYTES, TRAILER, writeHeader } from './record.js';

/**
 * Buffers up to this size are copied into `#fields`. Without the copy, a loop that encodes and writes 64 changes of
 * one 256-byte entry, with no sync, takes twice the CPU time.
 */
const COPIED_BYTES = 8 * 1024;
/** A non-empty record is ended before entries would grow it beyond this size. */
const RECORD_BYTES = 64 * 1024;
/** The largest buffer that is kept for the next write. */
const KEPT_BYTES = 1024 * 1024;

/** Where the log ends, and what the next record is chained to. */
export interface LogEnd {
  readonly segment: number;
  readonly seed: number;
  readonly offset: number;
  /** The checksum of the last record. */
  readonly checksum: number;
  /** The number of the last write. */
  readonly write: number;
}

/** The records of one write, ready for the disk. */
export interface DraftedWrite {
  readonly buffers: readonly Uint8Array[];
  readonly length: number;
  readonly end: LogEnd;
  /** Each change, and the record that holds it. */
  readonly placed: readonly { readonly change: GroupChange; readonly extent: Extent }[];
}

/** The record that is being built. */
interface OpenRecord {
  /** Offset of the record's header in `#fields`. */
  readonly at: number;
  /** The number of insertions before the record. */
  readonly insertions: number;
  /** The length is filled in when the record ends. */
  readonly extent: { segment: number; offset: number; length: number };
}

/** Builds the records of one write at a time. The result of `finish` is valid until the next `begin`. */
export class WriteDraft {
  #fields = new ByteWriter(16 * 1024);
  /** Buffers that are not copied, each with the offset in `#fields` at which it belongs. */
  #insertions: { readonly at: number; readonly bytes: Uint8Array }[] = [];
  #inserted = 0;
  #placed: { readonly change: GroupChange; readonly extent: Extent }[] = [];
  #start: LogEnd = { segment: 0, seed: 0, offset: 0, checksum: 0, write: 0 };
  #checksum = 0;
  #record: OpenRecord | undefined;

  begin(end: LogEnd): void {
    if (this.#fields.capacity > KEPT_BYTES) this.#fields = new ByteWriter(16 * 1024);
    this.#fields.clear();
    this.#insertions = [];
    this.#inserted = 0;
    this.#placed = [];
    this.#start = end;
    this.#checksum = end.checksum;
    this.#record = undefined;
  }

  add({ change, bytes }: StoredChange): void {
    const entryBytes = change.entries?.byteLength ?? 0;
    if (this.#record !== undefined && this.#length - this.#record.extent.offset + entryBytes > RECORD_BYTES)
      this.#endRecord(this.#record, false);
    const fields = this.#fields;
    const record = (this.#record ??= this.#beginRecord());
    encodeChange(fields, change);
    for (const piece of bytes) {
      if (piece.length <= COPIED_BYTES) {
        fields.raw(piece);
      } else {
        this.#insertions.push({ at: fields.length, bytes: piece });
        this.#inserted += piece.length;
      }
    }
    this.#placed.push({ change, extent: record.extent });
  }

  /** Ends the current record, so that later changes go in a new one. */
  separate(): void {
    if (this.#record !== undefined) this.#endRecord(this.#record, false);
  }

  /** Ends the write. If nothing was added, the write is one empty record. */
  finish(): DraftedWrite {
    this.#endRecord(this.#record ?? this.#beginRecord(), true);
    const { segment, seed, offset, write } = this.#start;
    const end = { segment, seed, offset: this.#length, checksum: this.#checksum, write: write + 1 };
    return { buffers: this.#pieces(0, 0), length: end.offset - offset, end, placed: this.#placed };
  }

  /** The log's end offset, including everything added so far. */
  get #length(): number {
    return this.#start.offset + this.#fields.length + this.#inserted;
  }

  #beginRecord(): OpenRecord {
    const extent = { segment: this.#start.segment, offset: this.#length, length: 0 };
    return { at: this.#fields.skip(HEADER_BYTES), insertions: this.#insertions.length, extent };
  }

  #endRecord({ at, insertions, extent }: OpenRecord, endsWrite: boolean): void {
    this.#fields.u8(TRAILER);
    extent.length = this.#length - extent.offset;
    let bodyChecksum = 0;
    for (const piece of this.#pieces(at + HEADER_BYTES, insertions)) bodyChecksum = crc32(piece, bodyChecksum);
    const headerBytes = this.#fields.view(at, at + HEADER_BYTES);
    const header = {
      previous: this.#checksum,
      bodyChecksum,
      bodyLength: extent.length - HEADER_BYTES,
      write: this.#start.write + 1,
      endsWrite,
    };
    this.#checksum = writeHeader(headerBytes, this.#start.seed, extent.offset, header);
    this.#record = undefined;
  }

  /** The buffers of the write, in order, starting at offset `from` of `#fields`. */
  #pieces(from: number, insertion: number): Uint8Array[] {
    const pieces: Uint8Array[] = [];
    for (const { at, bytes } of this.#insertions.slice(insertion)) {
      if (at > from) pieces.push(this.#fields.view(from, at));
      pieces.push(bytes);
      from = at;
    }
    if (this.#fields.length > from) pieces.push(this.#fields.view(from));
    return pieces;
  }
}
