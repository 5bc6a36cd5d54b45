import { existsSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Settings } from '@lolraft/cli/serve';
import { InvalidArgumentError, type RaftError, type StoredState } from '@lolraft/raft-core';
import { errorMessage, parseStoredGroupName } from '@lolraft/raft-core/internal';
import { SEGMENT_SUFFIX } from '../machine/values/segment.js';
import { type FolderOptions, MARKS } from '../machine/values/segment-folder.js';

/** The folders in which the groups of a node keep their values. */
export class StateFolders {
  /** Resolves when a read has found damage. The node then has to restart. */
  readonly damaged: Promise<RaftError>;
  /** Undefined if the node has no data directory, or no store for checkpoints. */
  readonly #root: string | undefined;
  readonly #warn: (text: string) => void;
  /** The group of each folder. */
  readonly #owners = new Map<string, string>();
  #onDamage: ((error: RaftError) => void) | undefined;

  constructor(
    { dataDir, storage, snapshots }: Pick<Settings, 'dataDir' | 'storage' | 'snapshots'>,
    warn: (text: string) => void,
  ) {
    this.#root = storage === 'memory' || snapshots === 'none' ? undefined : path.resolve(dataDir, 'state');
    this.#warn = warn;
    this.damaged = new Promise((resolve) => {
      this.#onDamage = resolve;
    });
  }

  /** @throws {InvalidArgumentError} if two groups would share a folder, and so delete each other's files. */
  of(group: string): FolderOptions | undefined {
    if (this.#root === undefined) return undefined;
    const name = ['win32', 'darwin'].includes(process.platform) ? group.toLowerCase() : group;
    const owner = this.#owners.get(name) ?? group;
    if (owner !== group)
      throw new InvalidArgumentError(
        `the groups ${owner} and ${group} differ only in case, which this system ignores in folder names: rename one`,
      );
    this.#owners.set(name, group);
    return { path: path.join(this.#root, group), onWarning: this.#warn, onDamage: (error) => this.#onDamage?.(error) };
  }

  /** Deletes the files of a removed group. It is synchronous, because a new replica may follow at once. */
  remove(group: string): void {
    if (this.#root === undefined) return;
    try {
      rmSync(path.join(this.#root, group), { recursive: true, force: true });
    } catch (error) {
      this.#warn(`the files of the removed group ${group} stay until the next start: ${errorMessage(error)}`);
    }
  }

  /** Completes removals that a crash has interrupted. It leaves whatever kvs has not created. */
  removeOthersThan({ groups }: Pick<StoredState, 'groups'>): void {
    if (this.#root === undefined || !existsSync(this.#root)) return;
    const stored = new Set<string>(groups.map(({ group }) => parseStoredGroupName(group).group));
    for (const name of readdirSync(this.#root))
      if (!stored.has(name) && this.#hasOnlySegments(path.join(this.#root, name))) this.remove(name);
  }

  #hasOnlySegments(folder: string): boolean {
    try {
      return readdirSync(folder).every((name) => MARKS.includes(name) || name.endsWith(SEGMENT_SUFFIX));
    } catch (error) {
      this.#warn(`${folder} belongs to no group, and stays: ${errorMessage(error)}`);
      return false;
    }
  }
}
