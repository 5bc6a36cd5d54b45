import { SpaceGuard } from '@lolraft/storage-kit';

/** Peak disk use per byte of entries: one copy each in the write-ahead log, a table, and the merged table. */
const AMPLIFICATION = 3;

/** A `SpaceGuard` that allows for the space amplification of RocksDB. */
export class RocksSpaceGuard {
  readonly #guard: SpaceGuard;
  #isShort = false;

  constructor(path: string, reserve: number) {
    this.#guard = new SpaceGuard(path, reserve);
  }

  /** Whether the last request was refused. */
  get isShort(): boolean {
    return this.#isShort;
  }

  /**
   * Returns undefined in the usual case that there is known to be space. Otherwise returns a promise for a fresh
   * check.
   * @throws {StorageFullError}
   */
  admit(bytes: number, reserveShare = 0): Promise<void> | undefined {
    const cost = bytes * AMPLIFICATION;
    return this.#guard.tryAdmit(cost, reserveShare) ? undefined : this.check(cost, reserveShare);
  }

  /** Queries the file system. @param cost Bytes on the disk. @throws {StorageFullError} */
  async check(cost: number, reserveShare = 0): Promise<void> {
    this.#isShort = !(await this.#guard.refreshAndTryAdmit(cost, reserveShare));
    if (this.#isShort) throw this.#guard.refusal();
  }
}
