import {
  checkTermOrder,
  CorruptionError,
  EntryBatch,
  type GroupId,
  type GroupWrite,
  planGroupWrite,
  type StoredGroup,
} from '@lolraft/raft-core';

/** The durable state of one group on a simulated disk, as it would survive a power loss. */
export class GroupImage {
  readonly group: GroupId;
  state: StoredGroup | undefined;
  /** Consecutive batches from `state.firstIndex` on. */
  #log: EntryBatch[] = [];
  /** Term of each entry; the first is that of `firstIndex`. */
  readonly #terms: number[] = [];

  /**
   * @internal The term when a full disk first refused a truncation that is not written yet. Hard states are written
   * ahead of it, so the stored term may be later than that of the truncation.
   */
  refusedInTerm: number | undefined;
  readonly #former: GroupImage | undefined;

  /** @param former The same group on the disk that this one replaces. */
  constructor(group: GroupId, former?: GroupImage) {
    this.group = group;
    this.#former = former;
  }

  /** Returns an independent copy that replaces `former`. */
  copy(former?: GroupImage): GroupImage {
    const copy = new GroupImage(this.group, former);
    copy.state = this.state;
    copy.#log = [...this.#log];
    copy.#terms.push(...this.#terms);
    return copy;
  }

  get lastIndex(): number {
    return this.state?.lastIndex ?? 0;
  }

  /** The term of the stored entry or snapshot at `index`, or undefined if there is neither. */
  termAt(index: number): number | undefined {
    const { state } = this;
    if (state === undefined) return undefined;
    if (index === state.snapshot.index) return state.snapshot.term;
    return index < state.firstIndex ? undefined : this.#terms[index - state.firstIndex];
  }

  /** Whether the entry is on this disk or was on a lost one, whose acknowledgements still count. */
  held(index: number, term: number | undefined): boolean {
    return this.holds(index, term) || this.heldBefore(index, term);
  }

  /** Whether the entry was on a disk that this one has replaced. */
  heldBefore(index: number, term: number | undefined): boolean {
    return this.#former?.held(index, term) === true;
  }

  /** Whether the disk has entry `index` with this term, or a snapshot that covers it. */
  holds(index: number, term: number | undefined): boolean {
    return (
      (this.state !== undefined && index < this.state.snapshot.index) ||
      (term !== undefined && this.termAt(index) === term)
    );
  }

  /** @throws {InvalidArgumentError} if the write contradicts the stored state. */
  plan(write: GroupWrite): StoredGroup {
    const next = planGroupWrite(this.state, write);
    if (write.entries !== undefined && this.state !== undefined) {
      const before = Math.min(write.truncateFrom ?? Infinity, this.lastIndex + 1) - 1;
      checkTermOrder(this.termAt(before) ?? this.state.snapshot.term, write);
    }
    return next;
  }

  apply(write: GroupWrite, next: StoredGroup): void {
    const { truncateFrom, entries } = write;
    if (truncateFrom !== undefined) this.refusedInTerm = undefined;
    const first = this.state?.firstIndex ?? next.firstIndex;
    if (truncateFrom !== undefined) this.#truncate(truncateFrom, first);
    for (const batch of entries ?? []) {
      if (batch.count === 0) continue;
      this.#log.push(batch);
      for (let index = batch.firstIndex; index <= batch.lastIndex; index++) this.#terms.push(batch.term(index));
    }
    if (next.firstIndex > first) this.#compact(next, first);
    this.state = next;
  }

  #truncate(from: number, first: number): void {
    this.#terms.length = Math.max(0, from - first);
    while (this.#log.length > 0) {
      const last = this.#log[this.#log.length - 1] as EntryBatch;
      if (last.lastIndex < from) return;
      this.#log.pop();
      if (last.firstIndex < from) this.#log.push(last.slice(last.firstIndex, from - 1));
    }
  }

  #compact({ firstIndex, lastIndex }: StoredGroup, first: number): void {
    this.#terms.splice(0, firstIndex - first);
    this.#log = this.#log.filter((batch) => batch.lastIndex >= firstIndex && firstIndex <= lastIndex);
  }

  /** @throws {CorruptionError} if entry `from` is missing. */
  read(from: number, to: number, maxBytes: number): EntryBatch {
    const { state } = this;
    if (state === undefined || from < state.firstIndex || from > state.lastIndex) {
      throw new CorruptionError(`group ${this.group} has ${this.lastIndex} entries, not entry ${from}`);
    }
    let at = this.#find(from);
    const parts: EntryBatch[] = [];
    let bytesLeft = maxBytes;
    let next = from;
    for (; next <= to && at < this.#log.length; at++) {
      const batch = this.#log[at] as EntryBatch;
      if (parts.length > 0 && batch.sizeOf(next) > bytesLeft) break;
      const part = batch.take(next, to, bytesLeft);
      parts.push(part);
      bytesLeft -= part.byteLength;
      next = part.lastIndex + 1;
      if (next <= batch.lastIndex) break;
    }
    return EntryBatch.concat(parts).copy();
  }

  #find(index: number): number {
    let low = 0;
    let high = this.#log.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#log[middle] as EntryBatch).lastIndex < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
