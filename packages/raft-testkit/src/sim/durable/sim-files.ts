import type { AppliedCommand } from '@lolraft/raft-core';
import { type SimProcess, whileAlive } from '../kernel/process.js';
import type { SimState } from '../workload/sim-state.js';

export interface StoredCommand extends AppliedCommand {
  readonly response: Uint8Array;
}

/** The immutable content of a simulated file. */
export interface SimFile {
  readonly id: string;
  readonly state: SimState;
  readonly commands: readonly StoredCommand[];
}

export type FileCopies = ReadonlyMap<string, SimFile>;

/** What an app can do with its files. */
export type FileAccess = Pick<SimFiles, 'read' | 'write' | 'copy'>;

interface Version {
  readonly sequence: number;
  /** Undefined: the file does not exist. */
  readonly file: SimFile | undefined;
}

/**
 * The directory of one app. It outlives the processes that use it. Each write is atomic. At a power loss, each file
 * returns to any of its versions since the last sync, regardless of the other files.
 */
export class SimFiles {
  /** The first version of each file is synced, and the last one is current. */
  readonly #versions = new Map<string, Version[]>();
  #sequence = 0;

  /** The files as one process sees them. Its writes end with its death. */
  open(process: SimProcess): FileAccess {
    return {
      read: this.read.bind(this),
      write: whileAlive(process, this.write.bind(this)),
      copy: this.copy.bind(this),
    };
  }

  read(name: string): SimFile | undefined {
    return this.#versions.get(name)?.at(-1)?.file;
  }

  /** `undefined` deletes the file. */
  write(name: string, file: SimFile | undefined): void {
    const versions = this.#versions.get(name) ?? [{ sequence: 0, file: undefined }];
    versions.push({ sequence: ++this.#sequence, file });
    this.#versions.set(name, versions);
  }

  /** Returns the function that completes the sync. Later writes are not covered. */
  beginSync(): () => void {
    const upTo = this.#sequence;
    return () => {
      for (const [name, versions] of this.#versions) {
        versions.splice(0, versions.filter(({ sequence }) => sequence <= upTo).length - 1);
        if (versions.every(({ file }) => file === undefined)) this.#versions.delete(name);
      }
    };
  }

  /** @param surviving Chooses how many of a file's unsynced writes survive. */
  powerLoss(surviving: (unsynced: number) => number): void {
    this.replace(this.copy(surviving));
  }

  /** The current files, or those that a power loss would leave. */
  copy(surviving = (unsynced: number): number => unsynced): FileCopies {
    const copies = new Map<string, SimFile>();
    for (const [name, versions] of this.#versions) {
      const file = versions[surviving(versions.length - 1)]?.file;
      if (file !== undefined) copies.set(name, file);
    }
    return copies;
  }

  /** Replaces all files with synced ones. */
  replace(copies: FileCopies = new Map()): void {
    this.#versions.clear();
    for (const [name, file] of copies) this.#versions.set(name, [{ sequence: 0, file }]);
  }
}
