import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type ReplayApp, RESTORE_FOLDER } from '@lolraft/node/internal';
import { DEFAULT_GROUP, type MaybePromise, type StoredSnapshot } from '@lolraft/raft-core';
import { idOf } from './network.js';
import type { CheckedOptions } from './options.js';
import { dataDirectoryOf } from './stores.js';

/** Where the instances of an app without shards keep their files. */
export class AppFolders {
  /** For the instance that serves. */
  readonly state: string;
  /** Contains the folders of the other groups. */
  readonly groups: string;
  /** Undefined if the storage is in memory. */
  readonly #dataDirectory: string | undefined;

  constructor(options: CheckedOptions) {
    this.#dataDirectory = options.storage === 'memory' ? undefined : dataDirectoryOf(options, idOf(options.id));
    this.state =
      this.#dataDirectory === undefined
        ? path.join(tmpdir(), `lolraft-${randomUUID()}`)
        : path.join(this.#dataDirectory, 'state', DEFAULT_GROUP);
    this.groups = this.#dataDirectory === undefined ? `${this.state}-groups` : path.dirname(this.state);
  }

  /** Whether `scratch` is in a folder that each start, and each refusal of a backup, deletes. */
  get clearsScratch(): boolean {
    return this.#dataDirectory !== undefined;
  }

  /** For one step of a restore. The caller deletes it. */
  scratch(name: string): string {
    const directory = this.#dataDirectory;
    return directory === undefined ? `${this.state}-${name}` : path.join(directory, RESTORE_FOLDER, name);
  }

  /**
   * Installs a backup in a separate instance, because a restore may still be refused, and must leave no files then.
   * @param inspect gets that instance before it is closed.
   */
  async tryBackup<T extends ReplayApp>(
    backup: StoredSnapshot,
    openApp: (folder: string) => MaybePromise<T>,
    inspect?: (app: T['app']) => unknown,
  ): Promise<void> {
    const folder = this.scratch(`state-${randomUUID()}`);
    let trial: T | undefined;
    try {
      trial = await openApp(folder);
      await trial.app.install(backup);
      inspect?.(trial.app);
      await trial.keep?.(backup);
    } finally {
      await trial?.close();
      await rm(folder, { recursive: true, force: true });
    }
  }

  /** Deletes the state of a node whose storage is in memory. */
  async removeTemporary(): Promise<void> {
    if (this.#dataDirectory !== undefined) return;
    for (const folder of [this.state, this.groups]) await rm(folder, { recursive: true, force: true });
  }
}
