import type { EntryBatch } from './entry-batch.js';
import type { Entry, EntryKind } from './entry.js';

/** A movable view of one entry in a batch. Avoids allocating an object per entry. */
export class EntryCursor implements Entry {
  readonly #batch: EntryBatch;
  /** Index of the current entry. */
  index: number;

  constructor(batch: EntryBatch) {
    this.#batch = batch;
    this.index = batch.firstIndex;
  }

  get term(): number {
    return this.#batch.term(this.index);
  }

  get kind(): EntryKind {
    return this.#batch.kind(this.index);
  }

  get time(): number {
    return this.#batch.time(this.index);
  }

  get session(): number {
    return this.#batch.session(this.index);
  }

  get sequence(): number {
    return this.#batch.sequence(this.index);
  }

  get window(): number {
    return this.#batch.window(this.index);
  }

  get payload(): Uint8Array {
    return this.#batch.payload(this.index);
  }
}
