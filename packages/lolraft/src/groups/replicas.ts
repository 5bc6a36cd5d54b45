import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import {
  ClosedError,
  DEFAULT_GROUP,
  type GroupId,
  type HostedGroup,
  type NewGroupOptions,
  type RaftApp,
  type RaftHost,
  systemClock,
} from '@lolraft/raft-core';
import { raceAbort, waitAtMost } from '@lolraft/raft-core/internal';
import type { Log } from '@lolraft/node';
import { escapeName } from './names.js';

const FOLDER_PREFIX = 'group-';
/** Milliseconds for which the start of a node waits for its stored groups. */
const START_WAIT = 5_000;
/** Milliseconds for which an attempt in the background waits for the function `app`. Calls for the group wait too. */
const APP_WAIT = 1_000;

interface Instance {
  readonly app: RaftApp;
  close(): Promise<void>;
}

export type OpenApp = (group: string, folder: string) => Promise<Instance>;

/** The name of a replica's folder. It has the replica's number, so that a returning replica gets a new folder. */
function folderName(id: string, replica = 0): string {
  return `${FOLDER_PREFIX}${escapeName(id)}.${replica}`;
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
  /** The calls of the factory whose result no replica has taken yet, by folder. */
  readonly #opening = new Map<string, { readonly id: GroupId; readonly instance: Promise<Instance> }>();

  constructor(host: RaftHost, directory: string, openApp: OpenApp, log: Log) {
    this.#host = host;
    this.#directory = directory;
    this.#openApp = openApp;
    this.#log = log;
  }

  /** Whether a stored group still waits for the function `app`. */
  get isStarting(): boolean {
    return [...this.#opening.values()].some(({ id }) => this.find(id) !== undefined);
  }

  /** The replica of a group, whether or not it runs. */
  find(id: GroupId): HostedGroup | undefined {
    const group = this.#host.findGroup(id);
    return group?.state === 'removing' ? undefined : group;
  }

  /** Starts all stored replicas. A slow one starts later. @param onFailure gets each that stays stopped. */
  async startStored(onFailure: (id: GroupId, error: unknown) => void): Promise<void> {
    const stored = this.#host.listGroups().filter(({ id, state }) => id !== DEFAULT_GROUP && state === 'stopped');
    const kept = new Set(stored.map(({ id, replica }) => folderName(id, replica)));
    for (const name of existsSync(this.#directory) ? await readdir(this.#directory) : [])
      if (name.startsWith(FOLDER_PREFIX) && !kept.has(name)) await this.#deleteFolder(name);
    const started = Promise.all(
      stored.map((group) => this.start(group).catch((error: unknown) => onFailure(group.id, error))),
    );
    await waitAtMost(systemClock(), started, START_WAIT);
    for (const { id } of this.#opening.values())
      this.#log.warn({ group: id }, 'the function app has not returned yet, so the node starts without this group');
  }

  /** Starts a stored replica. @throws {RaftError} or the error of the app's factory. */
  start({ id, replica }: HostedGroup): Promise<void> {
    return this.#run(id, replica, undefined, (app) => this.#host.startGroup(id, { app }));
  }

  /** @throws {RaftError} or the error of the app's factory. */
  async create(id: GroupId, options: Omit<NewGroupOptions, 'app'>, signal: AbortSignal | undefined): Promise<void> {
    try {
      await this.#run(id, options.replica, signal, (app) => this.#host.createGroup(id, { ...options, app }));
    } catch (error) {
      const folder = folderName(id, options.replica);
      if (this.find(id) === undefined && !this.#opening.has(folder)) await this.#deleteFolder(folder);
      throw error;
    }
  }

  /** Calls the function `app` ahead of `create` or `start`. @returns whether it has ended in time. */
  async prepare(id: GroupId, replica: number | undefined, signal: AbortSignal): Promise<boolean> {
    let hasEnded = false;
    const ended = Promise.allSettled([this.#beginOpening(id, folderName(id, replica))]).then(() => (hasEnded = true));
    await waitAtMost(systemClock(), ended, APP_WAIT, signal);
    return hasEnded;
  }

  /** Removes the replica of a group, and its folder. The removal is recorded even if there is no replica. */
  async remove(id: GroupId): Promise<void> {
    await this.#host.removeGroup(id, { evenIfAbsent: true });
    await this.#close(id);
    const folder = folderName(id, this.#host.removedReplica(id));
    // The factory may create the folder again.
    this.#abandon(folder, () => this.#deleteFolder(folder));
    await this.#deleteFolder(folder);
  }

  /** Closes all instances of the app. Call it after the host has closed. */
  async close(): Promise<void> {
    for (const folder of this.#opening.keys()) this.#abandon(folder);
    await Promise.all([...this.#instances.keys()].map((id) => this.#close(id)));
  }

  /** Closes the result of a running call of the factory, which no replica will take. */
  #abandon(folder: string, cleanUp?: () => Promise<void>): void {
    const opening = this.#opening.get(folder);
    this.#opening.delete(folder);
    opening?.instance
      .then((late) => this.#closeInstance(opening.id, late))
      .catch((err: unknown) => this.#log.error({ group: opening.id, err }, 'the function app failed'))
      .then(cleanUp)
      .catch((err: unknown) => this.#log.error({ group: opening.id, err }, 'the folder of the group is not deleted'));
  }

  async #run(
    id: GroupId,
    replica: number | undefined,
    signal: AbortSignal | undefined,
    start: (app: RaftApp) => Promise<unknown>,
  ): Promise<void> {
    const instance = await this.#open(id, folderName(id, replica), signal);
    try {
      await start(instance.app);
      this.#instances.set(id, instance);
    } catch (error) {
      await this.#closeInstance(id, instance);
      throw error;
    }
  }

  /** Opens an instance. A factory call cannot be cancelled, so after an abort the next attempt awaits the same call. */
  async #open(id: GroupId, folder: string, signal: AbortSignal | undefined): Promise<Instance> {
    const opening = this.#beginOpening(id, folder);
    await raceAbort(Promise.allSettled([opening]), signal);
    // Another caller has taken the instance, or it is abandoned.
    if (this.#opening.get(folder)?.instance !== opening) throw new ClosedError(`group ${id}`);
    this.#opening.delete(folder);
    return await opening;
  }

  #beginOpening(id: GroupId, folder: string): Promise<Instance> {
    const instance = this.#opening.get(folder)?.instance ?? this.#openApp(id, path.join(this.#directory, folder));
    this.#opening.set(folder, { id, instance });
    return instance;
  }

  async #close(id: GroupId): Promise<void> {
    const instance = this.#instances.get(id);
    this.#instances.delete(id);
    if (instance !== undefined) await this.#closeInstance(id, instance);
  }

  /** Closes an instance and only logs a failure, which must not keep other instances or a removed replica's folder. */
  async #closeInstance(id: GroupId, instance: Instance): Promise<void> {
    await instance.close().catch((err: unknown) => this.#log.error({ group: id, err }, 'onClose of the app failed'));
  }

  #deleteFolder(name: string): Promise<void> {
    return rm(path.join(this.#directory, name), { recursive: true, force: true });
  }
}
