import {
  ClosedError,
  CorruptionError,
  type EntryBatch,
  type GroupId,
  type GroupWrite,
  IdentityMismatchError,
  type RaftStorage,
  type StorageCapabilities,
  StorageFullError,
  type StoredGroup,
  type StoredState,
  type StoreIdentity,
} from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import { copyPlain } from '../network/copy-plain.js';
import type { Kernel } from '../kernel/kernel.js';
import { type SimProcess, whileAlive } from '../kernel/process.js';
import type { SimDisk } from './sim-disk.js';

/** One process's handle on a simulated disk. No call settles after the process has died. */
export class SimStorage implements RaftStorage {
  readonly capabilities: StorageCapabilities = { durable: true, remembers: true };
  /** @internal Rejects if the disk lacks the space. Defined only for a disk with a reserve. */
  readonly checkSpace?: (bytes: number) => Promise<void>;
  readonly #kernel: Kernel;
  readonly #disk: SimDisk;
  readonly #process: SimProcess;
  #closed = false;

  constructor(kernel: Kernel, disk: SimDisk, process: SimProcess) {
    this.#kernel = kernel;
    this.#disk = disk;
    this.#process = process;
    if (disk.space === undefined) return;
    this.checkSpace = (bytes) =>
      this.#call(true, () => {
        if (!disk.hasSpace(bytes)) throw new StorageFullError('the simulated disk is full');
      });
  }

  /**
   * Neither begins nor settles a call once the process has died. One event may complete a call and then kill the
   * process, as when a hanging disk resumes, so the check of `SimProcess.input` comes too early.
   */
  #whileAlive<T>(begin: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (!this.#process.alive) return;
      const refusal = this.#refusal();
      if (refusal !== undefined) reject(refusal);
      else begin().then(whileAlive(this.#process, resolve), whileAlive(this.#process, reject));
    });
  }

  #call<T>(read: boolean, run: () => T): Promise<T> {
    return this.#whileAlive(() => this.#later(read, run));
  }

  #later<T>(read: boolean, run: () => T): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#disk.later(this.#process, read, () => {
        let result: T;
        try {
          result = run();
        } catch (error) {
          this.#process.input(() => {
            reject(error instanceof Error ? error : new Error(String(error)));
          });
          return;
        }
        this.#process.input(() => {
          resolve(result);
        });
      });
    });
  }

  #refusal(): Error | undefined {
    return this.#closed ? new ClosedError('the store') : this.#disk.failure();
  }

  load(): Promise<StoredState> {
    return this.#call(true, () => this.#disk.load());
  }

  bind(identity: StoreIdentity): Promise<void> {
    return this.#call(false, () => {
      const { cluster, node } = (this.#disk.identity ??= { ...identity });
      if (cluster !== identity.cluster || node !== identity.node)
        throw new IdentityMismatchError(`the simulated disk belongs to ${node} of ${cluster}`);
    });
  }

  write(writes: readonly GroupWrite[]): Promise<void> {
    return this.#whileAlive(() => this.#disk.write(this.#process, writes));
  }

  writeNotes(notes: Uint8Array): Promise<void> {
    const copy = copyBytes(notes);
    return this.#call(false, () => {
      this.#disk.notes = copy;
    });
  }

  noteCommit(group: GroupId, index: number): void {
    if (this.#process.alive && !this.#closed) this.#disk.noteCommit(group, index);
  }

  /** Reads after the disk's latency, not at the call, so it misses entries that a write removes meanwhile. */
  read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    const image = this.#disk.group(group);
    const isStored = from <= to && image?.termAt(from) !== undefined && image.termAt(to) !== undefined;
    if (!isStored && this.#process.alive)
      this.#kernel.violate('port', `read of entries ${from}..${to} of ${group}, which are not stored`);
    return this.#call(true, () => {
      if (image === undefined) throw new CorruptionError(`group ${group} is not stored`);
      return image.read(from, to, maxBytes);
    });
  }

  loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    return this.#call(true, () => copyPlain(this.#disk.group(group)?.state));
  }

  removeGroup(group: GroupId): Promise<void> {
    return this.#call(false, () => {
      this.#disk.remove(group);
    });
  }

  async close(): Promise<void> {
    this.#closed = true;
  }
}
