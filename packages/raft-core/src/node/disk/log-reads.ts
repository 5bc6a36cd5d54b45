import type { EntryBatch } from '../../model/entry-batch.js';
import type { GroupId } from '../../model/ids.js';
import type { RaftStorage } from '../../ports/storage.js';

/**
 * Tracks a group's log reads in flight, because the storage may assume that entries are not removed while being read.
 * The code that removes entries must also ensure that no new read of them starts.
 */
export class LogReads {
  readonly #storage: Pick<RaftStorage, 'read'>;
  readonly #group: GroupId;
  /** The first index of each read in flight. */
  readonly #inFlight: number[] = [];
  #waiting: { to: number; resolve: () => void }[] = [];

  constructor(storage: Pick<RaftStorage, 'read'>, group: GroupId) {
    this.#storage = storage;
    this.#group = group;
  }

  /** See `RaftStorage.read`. */
  async read(from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    this.#inFlight.push(from);
    try {
      return await this.#storage.read(this.#group, from, to, maxBytes);
    } finally {
      this.#inFlight.splice(this.#inFlight.indexOf(from), 1);
      this.#release();
    }
  }

  /** Whether no read is under way. */
  get isIdle(): boolean {
    return this.#inFlight.length === 0;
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
    return this.#inFlight.some((from) => from <= to);
  }

  #release(): void {
    this.#waiting = this.#waiting.filter(({ to, resolve }) => {
      if (this.#busy(to)) return true;
      resolve();
      return false;
    });
  }
}
