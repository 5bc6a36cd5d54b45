import { SnapshotStoreError, type SnapshotTag } from '@lolraft/raft-core';
import { type MemorySnapshotBucket, MemorySnapshots, type SnapshotStep } from '@lolraft/memory-kit';
import type { Kernel } from '../kernel/kernel.js';
import type { SimProcess } from '../kernel/process.js';
import type { SimRandom } from '../kernel/random.js';

/** How a simulated snapshot store behaves. Times are simulated milliseconds. */
export interface SnapshotSettings {
  /** If true, all nodes share one store and can read each other's snapshots. Otherwise each has its own. */
  readonly shared: boolean;
  readonly stepMax: number;
  /** The probability that a step fails, before or after taking effect. */
  readonly failures: number;
}

export const QUICK_SNAPSHOTS: SnapshotSettings = { shared: false, stepMax: 1, failures: 0 };

/** The storage behind one node's snapshot store. It outlives the processes that use it. */
export class SimSnapshotStorage {
  settings: SnapshotSettings;
  readonly #kernel: Kernel;
  #forked: SimRandom | undefined;
  readonly #backing: MemorySnapshotBucket;
  #store: MemorySnapshots | undefined;
  /** Resources whose writer an injected failure has left open. The store cannot delete them until it is reopened. */
  readonly #leftOpen = new Set<string>();
  /** While true, every step fails. */
  away = false;

  constructor(kernel: Kernel, backing: MemorySnapshotBucket, settings: SnapshotSettings) {
    this.#kernel = kernel;
    this.#backing = backing;
    this.settings = settings;
  }

  /** Forked on first use, so that runs without snapshots draw the same numbers. */
  get #random(): SimRandom {
    return (this.#forked ??= this.#kernel.random.fork());
  }

  /** Opens a store for a process. */
  open(process: SimProcess): MemorySnapshots {
    this.#leftOpen.clear();
    this.#store = new MemorySnapshots({
      place: this.#backing,
      chunkBytes: 1 + this.#random.int(300_000),
      ...(this.settings.shared ? { realm: 'sim' } : undefined),
      before: (step) => this.#step(process, step, 'before'),
      after: (step) => this.#step(process, step, 'after'),
    });
    return this.#store;
  }

  #step(process: SimProcess, { what, path }: SnapshotStep, when: 'before' | 'after'): Promise<void> | undefined {
    const { stepMax, failures } = this.settings;
    const fails = this.away || this.#random.chance(failures / 2);
    if (when === 'after' && !fails) return undefined;
    if (fails && (when === 'after' ? what === 'create' : what === 'abort' || what === 'suspend'))
      this.#leftOpen.add(path);
    return new Promise((resolve, reject) => {
      this.#kernel.quietly(this.#random.between(0, stepMax), () => {
        process.input(() => {
          if (fails)
            reject(new SnapshotStoreError(`the simulated place fails to ${what} ${path}`, { retryable: true }));
          else resolve();
        });
      });
    });
  }

  /** The process has died. Only a part of its unfinished writes survives. */
  powerLoss(): void {
    this.#store?.crash((_path, written) => this.#random.int(written + 1));
    this.#store = undefined;
  }

  heal(): void {
    this.away = false;
    this.settings = { ...this.settings, failures: 0 };
  }

  /** @internal The paths of the complete and partial resources that the owner of `tag` could delete. */
  siblingsOf(tag: SnapshotTag): string[] {
    const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
    const folder = folderOf(new TextDecoder().decode(tag));
    return this.#backing.paths.filter((path) => folderOf(path) === folder && !this.#leftOpen.has(path));
  }

  /** Deletes a snapshot, as an operator might by mistake. */
  lose(tag: SnapshotTag): void {
    this.#backing.lose(tag);
  }
}
