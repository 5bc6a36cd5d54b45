import { mkdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { InvalidArgumentError, type MaybePromise } from '@lolraft/raft-core';
import { durationText, sizeText } from '@lolraft/raft-core/internal';
import { openBundle } from '../archive/bundle.js';
import { isArchive, openArchive, type OpenBucket } from '../archive/location.js';
import { checkRestore, type RestoreOptions } from '../archive/options.js';
import { type ReplayApp, replayBundle } from '../archive/replay.js';
import { findRestorePoint, type SearchOptions } from '../archive/restore-point.js';
import { type Log, notice } from '../log/log.js';
import { counted } from './counted.js';
import { step } from './restore-source.js';

/** The folder in a data directory for the temporary files of a restore. Every start deletes it. */
export const RESTORE_FOLDER = 'restore.partial';
/** Milliseconds between two log lines about the progress of a restore. */
const PROGRESS_INTERVAL = 5_000;

export interface RestoreFilesOptions extends Pick<SearchOptions, 'dateOf'> {
  /** Undefined if the node has no data directory. */
  readonly dataDirectory: string | undefined;
  readonly openBucket: OpenBucket;
  /** An app for a replay, which may keep files in `folder`. Undefined with shards. */
  readonly openApp: ((folder: string) => MaybePromise<ReplayApp>) | undefined;
}

/** Turns what a node is to restore into the file of a backup, and logs the progress until `clear`. */
export class RestoreFiles {
  readonly folder: string;
  readonly #options: RestoreFilesOptions;
  readonly #log: Log;
  readonly #signal: AbortSignal;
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

  /** Returns the path of a backup. @throws {RaftError} */
  async fetch(source: string | RestoreOptions): Promise<string> {
    checkRestore(source, (text) => this.#log.warn({}, text));
    this.progress('verifying the backup');
    if (typeof source === 'string' && !isArchive(source, 'restore')) return source;
    const target: RestoreOptions = typeof source === 'string' ? { from: source } : source;
    if (typeof target.from === 'string' && !isArchive(target.from, 'restore'))
      throw new InvalidArgumentError(`restore: ${target.from} is no archive: name its folder, or s3://BUCKET/PREFIX`);
    using opened = await openArchive(target.from, this.#options.openBucket);
    const point = await findRestorePoint(opened.archive, target, {
      dateOf: this.#options.dateOf,
      onProgress: this.progress,
      warn: (text) => this.#log.warn({}, text),
      signal: this.#signal,
    });
    const isLatest = (target.at ?? target.before) === undefined;
    const advice = isLatest ? '. If that cluster still runs, give all members one date, or their states differ' : '';
    notice(this.#log, {}, `restoring ${point.description}${advice}`);
    return await this.store(point.read());
  }

  /** Stores a backup or a bundle, and returns the path of a backup. @throws {RaftError} */
  async store(bytes: AsyncIterable<Uint8Array>): Promise<string> {
    const file = path.join(this.folder, 'backup');
    const replayed = path.join(this.folder, 'replayed');
    const scratch = path.join(this.folder, 'replay');
    const { progress } = this;
    const received = counted(bytes, (size) => progress(`receiving: ${sizeText(size)}`));
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
    await writeFile(file, received, { mode: 0o600 });
    const bundle = await openBundle(file);
    const { openApp } = this.#options;
    if (bundle !== undefined)
      await step('this app cannot replay the archive', async () => {
        if (openApp === undefined) throw new Error('this node has shards. Restore without them, and take a backup');
        const instance = await openApp(scratch);
        try {
          await replayBundle(bundle, instance.app, replayed, { onProgress: progress, signal: this.#signal });
        } finally {
          await instance.close();
          for (const each of [scratch, file]) await rm(each, { recursive: true, force: true });
        }
      });
    progress('verifying the backup');
    return bundle === undefined ? file : replayed;
  }

  readonly progress = (text: string): void => {
    const startedAt = performance.now();
    this.#step = text;
    this.#timer ??= setInterval(
      () =>
        notice(this.#log, {}, `the restore has run for ${durationText(performance.now() - startedAt)}, ${this.#step}`),
      PROGRESS_INTERVAL,
    ).unref();
  };

  /** The restore waits for something else, so there is no progress to log. */
  pause(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  clear(): Promise<void> {
    this.pause();
    return rm(this.folder, { recursive: true, force: true });
  }
}
