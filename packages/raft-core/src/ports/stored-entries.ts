import { EntryBatch } from '../model/entry-batch.js';
import { ENTRY_HEADER_BYTES } from '../model/entry.js';
import { CorruptionError, UnknownEntryError } from '../model/errors.js';
import { readU64 } from '../model/u64.js';

/** A stored entry, or a gap where one is expected. */
export interface InspectedEntry {
  readonly index: number;
  /** Undefined if the entry is missing. Unreliable if `problem` is set. */
  readonly header:
    | {
        readonly term: number;
        readonly kind: number;
        readonly time: number;
        readonly session: number;
        readonly sequence: number;
      }
    | undefined;
  /** The stored bytes, including the header. */
  readonly bytes: Uint8Array;
  /** Why the entry is invalid, in human-readable form. Undefined for a valid entry. */
  readonly problem: string | undefined;
}

const EMPTY = new Uint8Array(0);

/** Checks the stored entries of one group in order. Unlike opening a store, it continues after a problem. */
export class StoredEntries {
  #next: number;
  #term = 0;

  /** @param from The first index to check. */
  constructor(from: number) {
    this.#next = from;
  }

  /** The next expected index. */
  get next(): number {
    return this.#next;
  }

  /** Reports the gap before index `to`, if there is one. */
  missing(to: number): InspectedEntry[] {
    const from = this.#next;
    if (from >= to) return [];
    this.#next = to;
    const problem = to - from === 1 ? 'it is missing' : `entries ${from} to ${to - 1} are missing`;
    return [{ index: from, header: undefined, bytes: EMPTY, problem }];
  }

  /** @param bytes The stored bytes. The result retains them. */
  judge(index: number, bytes: Uint8Array): InspectedEntry {
    const header = headerOf(bytes);
    const before = this.#term;
    this.#next = index + 1;
    const found = { index, header, bytes };
    try {
      const term = EntryBatch.decode(index, bytes).term(index);
      if (term < before) return { ...found, problem: `it has term ${term} after term ${before}` };
      // Track only the terms of valid entries.
      this.#term = term;
      return { ...found, problem: undefined };
    } catch (error) {
      if (!(error instanceof CorruptionError || error instanceof UnknownEntryError)) throw error;
      return { ...found, problem: error.message };
    }
  }

  /** Reports that the remainder of the log cannot be read. */
  unreadable(why: string): InspectedEntry {
    const problem = `it cannot be read, nor what follows it: ${why}`;
    return { index: this.#next, header: undefined, bytes: EMPTY, problem };
  }
}

/** Splits packed entries into views by their length fields. An unparsable remainder becomes the last piece. */
export function cutEntries(bytes: Uint8Array): Uint8Array[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const pieces: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; ) {
    const length = at + ENTRY_HEADER_BYTES <= bytes.length ? view.getUint32(at, true) : 0;
    const isValid = length >= ENTRY_HEADER_BYTES && at + length <= bytes.length;
    const end = isValid ? at + length : bytes.length;
    pieces.push(bytes.subarray(at, end));
    at = end;
  }
  return pieces;
}

function headerOf(bytes: Uint8Array): InspectedEntry['header'] {
  if (bytes.length < ENTRY_HEADER_BYTES) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const number = (at: number): number => readU64(view, at);
  return { kind: bytes[9] ?? 0, term: number(20), time: number(28), session: number(36), sequence: number(44) };
}
