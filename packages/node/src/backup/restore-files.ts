import { mkdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import {
  type Archive,
  CorruptionError,
  DEFAULT_GROUP,
  InvalidArgumentError,
  type MaybePromise,
} from '@lolraft/raft-core';
import {
  ALL_SHARDS,
  durationText,
  type GroupsContents,
  parseStoredGroupName,
  RESTORE_LABEL,
  scanResource,
  sizeText,
  readResourceHeader,
  type ResourceHeader,
} from '@lolraft/raft-core/internal';
import { openBundle } from '../archive/bundle.js';
import { findClusterPoint } from '../archive/group-restore.js';
import { isArchive, openArchive, type OpenBucket } from '../archive/location.js';
import { searchNewestStates, type StateSearch, type StateTest } from '../archive/newest-states.js';
import { checkRestore, limitsOf, type RestoreOptions, type RestoreTarget } from '../archive/options.js';
import { type ReplayApp, replayBundle } from '../archive/replay.js';
import type { RestorePoint, SearchOptions } from '../archive/restore-point.js';
import { type Log, notice } from '../log/log.js';
import { counted } from './counted.js';
import { readBackupFile } from './read-backup-file.js';
import { isSqliteFile, step } from './restore-source.js';
import { isGroupsBackup, ONLY_MAIN, type StagedGroups, unpackGroups } from './staged-groups.js';
import { createReadStream } from 'node:fs';
import type { Origin } from '../archive/origin.js';
import { storesOf } from '../archive/own-history.js';
import { requestFor, type RestoreRequest, withoutRequest, withRequest } from './restore-request.js';

/** The folder in a data directory for the temporary files of a restore. Every start deletes it. */
export const RESTORE_FOLDER = 'restore.partial';
/** Milliseconds between two log lines about the progress of a restore. */
const PROGRESS_INTERVAL = 5_000;

/** Why the app's code cannot use a restored state; or how it would change it, and which code would not. */
type RestorePlan = { readonly conflict: string } | { readonly change: string; readonly fittingCode: string };

export interface RestoreFilesOptions extends Pick<SearchOptions, 'dateOf' | 'label'> {
  /** Undefined if the node has no data directory. */
  readonly dataDirectory: string | undefined;
  /** The groups with which the node begins. A restore needs exactly one. */
  readonly groups: readonly string[];
  readonly openBucket: OpenBucket;
  /** The archive of the node's continuous backup. */
  readonly archive?: Archive | undefined;
  /** An app for a replay, which may keep files in `folder`. Undefined with shards. */
  readonly openApp: ((folder: string) => MaybePromise<ReplayApp>) | undefined;
  /** Keeps the other groups of a backup. Undefined unless the node runs groups beside `main`. */
  readonly stagedGroups?: StagedGroups | undefined;
  /** The plan for the backup that was last verified. Undefined if the code uses its state as it is. */
  readonly restorePlan?: (() => RestorePlan | undefined) | undefined;
}

/** Searches the archive that is restored, and that of the node. Call it once the backup is fetched or stored. */
export type SearchArchives = (test: StateTest) => Promise<StateSearch>;

/** Turns what a node is to restore into the file of a backup, and logs the progress until `clear`. */
export class RestoreFiles {
  readonly folder: string;
  readonly #options: RestoreFilesOptions;
  readonly #log: Log;
  readonly #signal: AbortSignal;
  /** The last result of `fetch` or `store`. */
  #file: string | undefined;
  /** The other groups of the backup in `#file`, if it lists any. */
  #groups: GroupsContents | undefined;
  #request: RestoreRequest | undefined;
  /** The archive that `fetch` has read. */
  #source: RestoreOptions['from'] | undefined;
  #pointName: string | undefined;
  #step = '';
  #timer: NodeJS.Timeout | undefined;

  /** @param store the id of the node's storage. */
  constructor(options: RestoreFilesOptions, store: string, log: Log, signal: AbortSignal) {
    const { dataDirectory } = options;
    this.folder =
      dataDirectory === undefined ? path.join(tmpdir(), `lolraft-${store}`) : path.join(dataDirectory, RESTORE_FOLDER);
    this.#options = options;
    this.#log = log;
    this.#signal = signal;
  }

  /** The file to which `store` writes its input. */
  get received(): string {
    return path.join(this.folder, 'backup');
  }

  /** Returns the path of a backup. @throws {RaftError} */
  async fetch(source: string | RestoreOptions): Promise<string> {
    checkRestore(source, this.warn);
    this.progress('verifying the backup');
    if (typeof source === 'string' && !isArchive(source, 'restore'))
      return (await isGroupsBackup(source))
        ? await this.store(readBackupFile(source), this.warn)
        : await this.#accept(source);
    const target: RestoreOptions = typeof source === 'string' ? { from: source } : source;
    if (target.tasks !== undefined) return (this.#file = await databaseOf(target));
    if (typeof target.from === 'string' && !isArchive(target.from, 'restore'))
      throw new InvalidArgumentError(
        `restore: ${target.from} is no archive: name its folder, or s3://BUCKET/PREFIX. For a plain SQLite file, ` +
          "add tasks: 'keep' or 'drop'",
      );
    using opened = await openArchive(target.from, this.#options.openBucket);
    this.#source = target.from;
    const point = await this.find(opened.archive, target);
    this.#pointName = JSON.stringify([point.history, target.cluster, limitsOf(target)]);
    return await this.store(this.read(point, target), this.warn);
  }

  /**
   * What `fetch` has asked of an archive. If that is still written, each member gets other bytes for the same request,
   * so they compare this instead.
   */
  get pointName(): string | undefined {
    return this.#pointName;
  }

  /** @throws as `findRestorePoint`. */
  find(archive: Archive, target: RestoreTarget): Promise<RestorePoint> {
    const { dateOf, label } = this.#options;
    const search = { dateOf, label, onProgress: this.progress, warn: this.warn, signal: this.#signal };
    return findClusterPoint(archive, target, search);
  }

  /** The bytes for `store`. */
  read(point: RestorePoint, target: Omit<RestoreOptions, 'from'>): AsyncIterable<Uint8Array> {
    notice(this.#log, {}, `restoring ${point.description}`);
    return withRequest(requestFor(point.history, target), point.read());
  }

  /** Stores a backup or a bundle, and returns the path of a backup. @throws {RaftError} */
  async store(sent: AsyncIterable<Uint8Array>, warn: (text: string) => void): Promise<string> {
    const bytes = withoutRequest(sent, (request) => (this.#request = request));
    const file = this.received;
    const replayed = path.join(this.folder, 'replayed');
    const scratch = path.join(this.folder, 'replay');
    const { progress } = this;
    const received = counted(bytes, (size) => progress(`receiving: ${sizeText(size)}`));
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
    await writeFile(file, received, { mode: 0o600 });
    this.#groups = (await isGroupsBackup(file)) ? await unpackGroups(file, this.#options.stagedGroups) : undefined;
    const bundle = await openBundle(file);
    const { openApp } = this.#options;
    if (bundle !== undefined)
      await step('this app cannot replay the archive', async () => {
        if (openApp === undefined) throw new Error('this node has shards. Restore without them, and take a backup');
        const options = { acceptDifferences: this.#request?.acceptDifferences === true, warn, signal: this.#signal };
        const instance = await openApp(scratch);
        try {
          await replayBundle(bundle, instance, replayed, { ...options, onProgress: progress });
          // `keep` may need the space for a copy of the app's files.
          await rm(file);
          await instance.keep?.({ read: () => scanState(replayed) });
        } finally {
          await instance.close();
          for (const each of [scratch, file]) await rm(each, { recursive: true, force: true });
        }
      });
    progress('verifying the backup');
    return await this.#accept(bundle === undefined ? file : replayed);
  }

  /** Refuses the file of another group, whose data the cluster would serve as its own. Shards check its ranges. */
  async #accept(file: string): Promise<string> {
    const { groups, openApp } = this.#options;
    const header = await step(`${file} is not a complete backup`, () => headerOf(file));
    const { group } = parseStoredGroupName(header?.group ?? DEFAULT_GROUP);
    if (openApp !== undefined && ![DEFAULT_GROUP, ALL_SHARDS, ...groups].includes(group))
      throw new InvalidArgumentError(
        `${RESTORE_LABEL}${file} is a backup of group ${group}, and not of ${groups.join(', ')}: use a backup of ` +
          'the whole cluster. To restore only this group, pass the file to createGroup, or start kvs or lock with ' +
          `--groups ${group}`,
      );
    return (this.#file = file);
  }

  /** Checks the restore plan. Call it after the app has verified the backup. @throws {InvalidArgumentError} */
  checkMigration(warn: (text: string) => void): void {
    const plan = this.#options.restorePlan?.();
    if (plan === undefined) return;
    if ('conflict' in plan) throw new InvalidArgumentError(`this code does not fit the backup: ${plan.conflict}`);
    if (this.#request?.mayMigrate === false)
      throw new InvalidArgumentError(
        `${plan.change}. Restore with ${plan.fittingCode}. If the migration is correct, add --migrate to ` +
          '"raftctl init", or set restore.migrate',
      );
    warn(plan.change);
  }

  /**
   * Records which staged groups the node must restore. Call it before an empty node stores `main`.
   * @param isRestoring whether the node begins with the last backup.
   */
  async keepGroups(isRestoring: boolean): Promise<void> {
    const { stagedGroups } = this.#options;
    if (stagedGroups === undefined) return;
    const header = isRestoring && this.#file !== undefined ? await headerOf(this.#file) : undefined;
    const contents = this.#groups ?? { ...ONLY_MAIN, listsAll: header?.isOnlyGroup === true };
    await stagedGroups.begin(isRestoring ? contents : undefined);
  }

  /** The cluster that the last backup comes from. */
  async origin(): Promise<Origin | undefined> {
    const header = this.#file === undefined ? undefined : await headerOf(this.#file);
    if (header === undefined) return undefined;
    const { cluster, term, configuration } = header;
    return {
      cluster,
      term,
      stores: storesOf(configuration),
      history: this.#request?.history,
      date: Date.now(),
      monotonicTime: performance.now(),
    };
  }

  readonly searchArchives: SearchArchives = async (test) => {
    const { archive, label, openBucket } = this.#options;
    using source = this.#source === undefined ? undefined : await openArchive(this.#source, openBucket);
    const archives = [source?.archive, archive?.location === source?.archive.location ? undefined : archive];
    const opened = archives.filter((each) => each !== undefined);
    return await searchNewestStates(opened, { label, history: this.#request?.history }, test, this.#signal);
  };

  readonly warn = (text: string): void => this.#log.warn({}, text);

  readonly progress = (text: string): void => {
    const startedAt = performance.now();
    this.#step = text;
    this.#timer ??= setInterval(
      () =>
        notice(this.#log, {}, `the restore has run for ${durationText(performance.now() - startedAt)}, ${this.#step}`),
      PROGRESS_INTERVAL,
    ).unref();
  };

  /** The last text of `progress`. */
  get step(): string {
    return this.#step;
  }

  /** Stops logging the progress, while the restore waits for something else. */
  pause(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  clear(): Promise<void> {
    this.pause();
    this.#file = this.#groups = this.#request = this.#source = this.#pointName = undefined;
    return rm(this.folder, { recursive: true, force: true });
  }
}

/** The SQLite file to import. A backup and an archive always keep their tasks, so `tasks` is refused for them. */
async function databaseOf({ from, at, before, cluster }: RestoreOptions): Promise<string> {
  if (typeof from !== 'string' || isArchive(from, 'restore') || !(await isSqliteFile(from)))
    throw new InvalidArgumentError(
      'restore.tasks needs a plain SQLite file as restore.from. A backup or an archive keeps its tasks: to run none ' +
        'of them, set drill: true',
    );
  if ((at ?? before ?? cluster) !== undefined)
    throw new InvalidArgumentError(`restore: ${from} is no archive, so it has only one state`);
  return from;
}

async function* scanState(file: string): AsyncGenerator<Uint8Array, void> {
  yield* (await scanResource(readBackupFile(file))).state;
}

/** A backup's header. Undefined for an imported file, such as one of etcd. The start reports an unreadable file. */
async function headerOf(file: string): Promise<ResourceHeader | undefined> {
  try {
    return await readResourceHeader(createReadStream(file));
  } catch (error) {
    if (error instanceof CorruptionError || (error instanceof Error && 'syscall' in error)) return undefined;
    throw error;
  }
}
