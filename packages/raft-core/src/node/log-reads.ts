import type { EntryBatch } from '../model/entry-batch.js';
import type { GroupId } from '../model/ids.js';
import type { RaftStorage } from '../ports/storage.js';

/**
 * A group's reads of its log, counted: entries are removed only once nobody reads them, as the storage may assume. Whoever removes
 * sees to it that no read of them begins any more.
 */
export class LogReads {
  readonly #storage: Pick<RaftStorage, 'read'>;
  readonly #group: GroupId;
  /** Where each one that is under way begins. */
  readonly #under: number[] = [];
  #waiting: { to: number; resolve: () => void }[] = [];

  constructor(storage: Pick<RaftStorage, 'read'>, group: GroupId) {
    this.#storage = storage;
    this.#group = group;
  }

  /** As `RaftStorage.read`. */
  async read(from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    this.#under.push(from);
    try {
      return await this.#storage.read(this.#group, from, to, maxBytes);
    } finally {
      this.#under.splice(this.#under.indexOf(from), 1);
      this.#release();
    }
  }

  /** Whether no read is under way. */
  get isIdle(): boolean {
    return this.#under.length === 0;
  }

  /** Resolves when no read that began at or below `to` is under way. */
  idle(to: number): Promise<void> {
    return this.#busy(to)
      ? new Promise((resolve) => {
          this.#waiting.push({ to, resolve });
        })
      : Promise.resolve();
  }

  #busy(to: number): boolean {
    return this.#under.some((from) => from <= to);
  }

  #release(): void {
    this.#waiting = this.#waiting.filter(({ to, resolve }) => {
      if (this.#busy(to)) return true;
      resolve();
      return false;
    });
  }
}
