import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import {
  DEFAULT_GROUP,
  type GroupId,
  type HostedGroup,
  type NewGroupOptions,
  type RaftApp,
  type RaftHost,
} from '@lolraft/raft-core';
import type { Log } from '@lolraft/node';

const FOLDER_PREFIX = 'group-';

interface Instance {
  readonly app: RaftApp;
  close(): Promise<void>;
}

export type OpenApp = (group: string, folder: string) => Promise<Instance>;

/** Has the replica's number, so that a returning one gets a new folder. A file system may ignore case. */
function folderName(id: string, replica = 0): string {
  return `${FOLDER_PREFIX}${id.replace(/[A-Z]/g, (letter) => `=${letter.toLowerCase()}`)}.${replica}`;
}

/**
 * The replicas of a node other than `main`, each with its instance of the app and its folder. The storage decides which
 * exist: a folder without a replica is left from a crash, and the next start deletes it. The caller runs only one
 * operation on a group at a time.
 */
export class Replicas {
  readonly #host: RaftHost;
  readonly #directory: string;
  readonly #openApp: OpenApp;
  readonly #log: Log;
  readonly #instances = new Map<GroupId, Instance>();

  constructor(host: RaftHost, directory: string, openApp: OpenApp, log: Log) {
    this.#host = host;
    this.#directory = directory;
    this.#openApp = openApp;
    this.#log = log;
  }

  /** The replica of a group, whether or not it runs. */
  find(id: GroupId): HostedGroup | undefined {
    return this.#host.listGroups().find((group) => group.id === id && group.state !== 'removing');
  }

  /** Starts all stored replicas. One that cannot start is logged, and stays stopped. */
  async startStored(): Promise<void> {
    const stored = this.#host.listGroups().filter(({ id, state }) => id !== DEFAULT_GROUP && state === 'stopped');
    const kept = new Set(stored.map(({ id, replica }) => folderName(id, replica)));
    for (const name of existsSync(this.#directory) ? await readdir(this.#directory) : [])
      if (name.startsWith(FOLDER_PREFIX) && !kept.has(name)) await this.#deleteFolder(name);
    await Promise.all(
      stored.map(({ id, replica }) =>
        this.#run(id, replica, (app) => this.#host.startGroup(id, { app })).catch((err: unknown) =>
          this.#log.error({ group: id, err }, 'the group cannot start on this node'),
        ),
      ),
    );
  }

  /** @throws {RaftError} or the error of the app's factory. */
  async create(id: GroupId, options: Omit<NewGroupOptions, 'app'>): Promise<void> {
    try {
      await this.#run(id, options.replica, (app) => this.#host.createGroup(id, { ...options, app }));
    } catch (error) {
      if (this.find(id) === undefined) await this.#deleteFolder(folderName(id, options.replica));
      throw error;
    }
  }

  /** Records the removal even if there is no replica. */
  async remove(id: GroupId): Promise<void> {
    await this.#host.removeGroup(id, { evenIfAbsent: true });
    await this.#close(id);
    await this.#deleteFolder(folderName(id, this.#host.removedReplica(id)));
  }

  /** Call it after the host has closed. */
  async close(): Promise<void> {
    await Promise.all([...this.#instances.keys()].map((id) => this.#close(id)));
  }

  async #run(id: GroupId, replica: number | undefined, start: (app: RaftApp) => Promise<unknown>): Promise<void> {
    const instance = await this.#openApp(id, path.join(this.#directory, folderName(id, replica)));
    this.#instances.set(id, instance);
    try {
      await start(instance.app);
    } catch (error) {
      await this.#close(id);
      throw error;
    }
  }

  /** A failed cleanup of one instance must not keep others open, or the folder of a removed replica. */
  async #close(id: GroupId): Promise<void> {
    const instance = this.#instances.get(id);
    this.#instances.delete(id);
    await instance?.close().catch((err: unknown) => this.#log.error({ group: id, err }, 'onClose of the app failed'));
  }

  #deleteFolder(name: string): Promise<void> {
    return rm(path.join(this.#directory, name), { recursive: true, force: true });
  }
}
