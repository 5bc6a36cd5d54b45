import { copyBytes } from './copy-bytes.js';
import { EntryBatch } from './entry-batch.js';
import { ENTRY_HEADER_BYTES, type EntryKind, type Proposal } from './entry.js';
import { writeProposal } from './entry-writer.js';

/** The largest buffer that `clear` leaves in a draft. It is enough for the proposals of a typical turn. */
const KEPT_BYTES = 256 * 1024;
/** A draft takes the spare buffer if it needs more than the first size. `clear` keeps one up to the second. */
const [MIN_SPARE_BYTES, MAX_SPARE_BYTES] = [16 * 1024, 8 * 1024 * 1024];

/**
 * The large buffer that a draft has last released, unless another has taken it. Without it, a busy leader would grow a
 * new one in each turn, which starts full collections. No batch shares its bytes, because `place` copies them.
 */
let spare: Uint8Array<ArrayBuffer> | undefined;

function allocate(needed: number, wanted: number): Uint8Array<ArrayBuffer> {
  const buffer = spare;
  if (buffer === undefined || needed <= MIN_SPARE_BYTES || needed > buffer.length) return new Uint8Array(wanted);
  spare = undefined;
  return buffer;
}

/**
 * Proposals packed as entries that have no index, term or time yet. The caller may reuse a payload's memory
 * immediately. No object is kept per command, and the leader appends all of them with one copy.
 */
export class EntryDraft {
  #bytes = new Uint8Array(0);
  #view = new DataView(this.#bytes.buffer);
  /** Where each entry begins, and the last one ends. */
  #offsets = [0];

  static of(proposals: readonly Proposal[]): EntryDraft {
    const draft = new EntryDraft();
    for (const proposal of proposals) draft.add(proposal);
    return draft;
  }

  get count(): number {
    return this.#offsets.length - 1;
  }

  get byteLength(): number {
    return this.#offsets[this.count] as number;
  }

  add(proposal: Proposal): void {
    const end = this.byteLength;
    this.#reserve(end + ENTRY_HEADER_BYTES + proposal.payload.length);
    this.#offsets.push(writeProposal(this.#bytes, this.#view, end, proposal));
  }

  #reserve(bytes: number): void {
    if (bytes <= this.#bytes.length) return;
    const grown = allocate(bytes, Math.max(bytes, 2 * this.#bytes.length));
    grown.set(this.#bytes.subarray(0, this.byteLength));
    this.#bytes = grown;
    this.#view = new DataView(grown.buffer);
  }

  /** The kind of the entry at the zero-based position `at`. */
  kind(at: number): EntryKind {
    return this.#bytes[(this.#offsets[at] as number) + 9] as EntryKind;
  }

  /** How many entries begin before `bytes`. */
  countWithin(bytes: number): number {
    let count = 0;
    while (count < this.count && (this.#offsets[count] as number) < bytes) count++;
    return count;
  }

  /** Copies the first `count` entries into a batch at `firstIndex`. `time` is the log time in milliseconds. */
  place(count: number, firstIndex: number, term: number, time: number): EntryBatch {
    const offsets = new Uint32Array(count === this.count ? this.#offsets : this.#offsets.slice(0, count + 1));
    return EntryBatch.seal(firstIndex, term, time, copyBytes(this.#bytes.subarray(0, offsets[count])), offsets);
  }

  /** Keeps only the entries whose zero-based position passes `keep`. */
  filter(keep: (at: number) => boolean): void {
    const offsets = [0];
    let end = 0;
    for (let at = 0; at < this.count; at++) {
      if (!keep(at)) continue;
      const [from, to] = [this.#offsets[at] as number, this.#offsets[at + 1] as number];
      this.#bytes.copyWithin(end, from, to);
      end += to - from;
      offsets.push(end);
    }
    this.#offsets = offsets;
  }

  clear(): void {
    this.#offsets = [0];
    if (this.#bytes.length <= KEPT_BYTES) return;
    if (this.#bytes.length <= MAX_SPARE_BYTES) spare = this.#bytes;
    this.#bytes = new Uint8Array(0);
    this.#view = new DataView(this.#bytes.buffer);
  }
}
