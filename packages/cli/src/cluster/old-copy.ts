import { existsSync } from 'node:fs';
import { lstat, mkdir, readdir, readFile, readlink, realpath, rm } from 'node:fs/promises';
import path from 'node:path';
import { LocalFileError } from '../client/local-file-error.js';
import { InvalidArgumentError, type RaftError, type RaftHost, StoreRefusedError } from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import { rename, writeSyncedFile } from '@lolraft/storage-kit/internal';
import type { Logger } from 'pino';
import { checkSeatIsLost } from './lost-seat.js';
import { readSecrets } from '../serve/security.js';
import type { Settings } from '../settings/settings.js';

const ASIDE = '.old-copy-';
/** A file in the old copy, from before the move until the node has its seats again. A later start resumes from it. */
const PLAN = 'REPLACING';

interface Plan {
  /** The addresses of the other members. */
  readonly join: readonly string[];
}

/**
 * Replaces a data directory that is an old copy: moves it aside, so that the node joins with an empty one, and is
 * renewed. If that could lose data (see `checkSeatIsLost`), it changes nothing and logs why.
 * @param failure Why the node has stopped.
 * @returns The settings to restart with; undefined if an administrator must intervene.
 */
export async function replaceOldCopy<S extends Settings>(
  settings: S,
  failure: RaftError,
  log: Logger,
): Promise<S | undefined> {
  if (!(failure instanceof StoreRefusedError && failure.isOldCopy === true) || settings.autoRenew === false)
    return undefined;
  const { id, members, join, dataDir } = settings;
  const endpoints = join ?? members.filter((member) => member.id !== id).map(({ address }) => address);
  let undo: (() => Promise<void>) | undefined;
  try {
    const directory = await targetOf(dataDir);
    await checkOneDisk(directory);
    const { tls } = readSecrets(settings);
    const others = await Promise.all(settings.groups.map((group) => checkSeatIsLost({ id, group, endpoints, tls })));
    const plan: Plan = { join: [...new Set(others.flat())] };
    const aside = freeName(directory);
    undo = () => rm(path.join(directory, PLAN), { force: true });
    await writeSyncedFile(path.join(directory, PLAN), JSON.stringify(plan));
    await syncDirectory(directory);
    await dropPlans(directory);
    await rename(directory, aside);
    undo = () => rename(aside, directory);
    // A symbolic link needs its target.
    await mkdir(directory, { mode: 0o700 });
    await syncDirectory(path.dirname(directory));
    log.warn(
      { dataDir, aside },
      'the data directory was an old copy: it is moved aside, and the node joins with an empty one',
    );
    return joining(settings, plan);
  } catch (error) {
    log.warn({ err: error }, 'the data directory is an old copy, and the node cannot replace it by itself');
    await undo?.();
    return undefined;
  }
}

/**
 * Resumes a replacement that the process's exit interrupted. Call it before the node starts.
 * @returns The settings to start with.
 * @throws {LocalFileError}
 */
export async function resumeReplacement<S extends Settings>(settings: S, log: Logger): Promise<S> {
  if (settings.storage === 'memory') return settings;
  // If the path cannot be resolved, opening the storage reports the error.
  const directory = await targetOf(settings.dataDir).catch(() => undefined);
  const [aside] = directory === undefined ? [] : await unfinishedCopies(directory);
  const plan = aside === undefined ? undefined : await readPlan(aside);
  if (directory === undefined || aside === undefined || plan === undefined) return settings;
  log.warn({ dataDir: settings.dataDir, aside }, 'the replacement of an old copy was interrupted, and goes on');
  try {
    if (!existsSync(directory) || (await readdir(directory)).length === 0) {
      // The cluster may still trust the old directory. So the replacement begins again, with all its checks.
      await rename(aside, directory);
      return settings;
    }
  } catch (error) {
    throw new LocalFileError(`${aside} cannot be moved back to ${directory}`, error);
  }
  return joining(settings, plan);
}

function joining<S extends Settings>(settings: S, { join }: Plan): S {
  return { ...settings, join, members: [], clusterId: undefined, initial: 'existing', autoRenew: true };
}

/** Reads the plan in a folder. Returns undefined if the folder has no valid plan. */
async function readPlan(folder: string): Promise<Plan | undefined> {
  const isList = (value: unknown): value is string[] =>
    Array.isArray(value) && value.every((each) => typeof each === 'string');
  try {
    const { join } = JSON.parse(await readFile(path.join(folder, PLAN), 'utf8')) as Record<string, unknown>;
    return isList(join) ? { join } : undefined;
  } catch {
    return undefined;
  }
}

/** Removes the plan once every group knows the new directory. From then on, the usual settings start the node. */
export function finishReplacement(host: RaftHost, { dataDir }: Settings, log: Logger): void {
  const check = (): void => {
    const isBound = host.status().every(({ membership }) => membership.members.some((m) => m.store === host.storeId));
    if (!isBound) return;
    stopListening();
    targetOf(dataDir)
      .then(dropPlans)
      .catch((err: unknown) =>
        log.warn({ err }, 'the replacement of the old copy is not finished: the next start goes on with it'),
      );
  };
  const stopListening = host.events.on('configuration', check);
  check();
}

/** Resolves all symbolic links, even if the directory does not exist. */
async function targetOf(directory: string): Promise<string> {
  const absolute = path.resolve(directory);
  try {
    return await realpath(absolute);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  const parent = await realpath(path.dirname(absolute));
  const link = await readlink(absolute).catch(() => undefined);
  return link === undefined ? path.join(parent, path.basename(absolute)) : targetOf(path.resolve(parent, link));
}

/** Refuses a directory with links or mounts. An empty one would lack them, so the node would write to another disk. */
async function checkOneDisk(directory: string): Promise<void> {
  const { dev } = await lstat(directory);
  for (const name of await readdir(directory)) {
    const found = await lstat(path.join(directory, name));
    if (found.isSymbolicLink() || (found.isDirectory() && found.dev !== dev))
      throw new InvalidArgumentError(
        `${path.join(directory, name)} is a symbolic link or a mounted volume: replace the directory by hand`,
      );
  }
}

function freeName(directory: string): string {
  for (let number = 1; ; number++) {
    const name = `${directory}${ASIDE}${number}`;
    if (!existsSync(name)) return name;
  }
}

/** Ends earlier replacements, so that a later start finds one plan only. */
async function dropPlans(directory: string): Promise<void> {
  for (const aside of await unfinishedCopies(directory)) await rm(path.join(aside, PLAN));
}

/** The old copies of a directory that still have their plan. */
async function unfinishedCopies(directory: string): Promise<string[]> {
  const parent = path.dirname(directory);
  const prefix = `${path.basename(directory)}${ASIDE}`;
  // A node that may not read the parent could not have moved its directory there.
  const names = await readdir(parent).catch(() => []);
  return names
    .filter((name) => name.startsWith(prefix))
    .map((name) => path.join(parent, name))
    .filter((aside) => existsSync(path.join(aside, PLAN)));
}
