import { existsSync } from 'node:fs';
import { lstat, mkdir, readdir, readFile, readlink, realpath, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { LocalFileError } from '../client/local-file-error.js';
import { InvalidArgumentError, type RaftError, StoreRefusedError } from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import type { Logger } from 'pino';
import { LostSeat } from './lost-seat.js';
import { readSecrets } from '../serve/security.js';
import type { Settings } from '../settings/settings.js';

const ASIDE = '.old-copy-';
/** A file in the old copy, from before the move until the node has its votes again. A later start resumes from it. */
const PLAN = 'REPLACING';

interface Plan {
  /** The addresses of the other members. */
  readonly join: readonly string[];
  /** The groups in which the node is to vote again. */
  readonly votesIn: readonly string[];
}

/**
 * Replaces a data directory that is an old copy, as an administrator would: moves it aside, has the cluster forget it,
 * and lets the node join with an empty one. If that could lose data (see `LostSeat.check`), it changes nothing and
 * logs why.
 *
 * @param failure Why the node has stopped.
 * @param signal Fires when the node stops. Until then, the node keeps requesting its promotion.
 * @returns The settings to restart with; undefined if an administrator must intervene.
 */
export async function replaceOldCopy<S extends Settings>(
  settings: S,
  failure: RaftError,
  log: Logger,
  signal: AbortSignal,
): Promise<S | undefined> {
  if (!(failure instanceof StoreRefusedError && failure.isOldCopy === true)) return undefined;
  const { id, members, join, dataDir } = settings;
  const endpoints = join ?? members.filter((member) => member.id !== id).map(({ address }) => address);
  let undo: (() => Promise<void>) | undefined;
  try {
    const directory = await targetOf(dataDir);
    await checkOneDisk(directory);
    const seats = seatsOf(settings, endpoints, log, signal);
    const plan = await makePlan(seats, directory);
    const aside = freeName(directory);
    undo = () => rm(path.join(directory, PLAN), { force: true });
    await writeFile(path.join(directory, PLAN), JSON.stringify(plan), { flush: true });
    await syncDirectory(directory);
    await dropPlans(directory);
    // Move before changing the cluster, because this fails if the directory is a mount point.
    await rename(directory, aside);
    undo = () => rename(aside, directory);
    // A symbolic link needs its target.
    await mkdir(directory, { mode: 0o700 });
    await syncDirectory(path.dirname(directory));
    await Promise.all(seats.map((seat) => seat.renew()));
    log.warn(
      { dataDir, aside },
      'the data directory was an old copy: it is moved aside, and the node joins with an empty one',
    );
    void regainVotes(seats, plan, aside, log);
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
export async function resumeReplacement<S extends Settings>(settings: S, log: Logger, signal: AbortSignal): Promise<S> {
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
  void regainVotes(seatsOf(settings, plan.join, log, signal), plan, aside, log);
  return joining(settings, plan);
}

function seatsOf(settings: Settings, endpoints: readonly string[], log: Logger, signal: AbortSignal): LostSeat[] {
  const { tls } = readSecrets(settings);
  return settings.groups.map((group) => new LostSeat({ id: settings.id, group, endpoints, tls, log, signal }));
}

function joining<S extends Settings>(settings: S, { join }: Plan): S {
  return { ...settings, join, members: [], clusterId: undefined, initial: 'existing' };
}

/** @throws {RaftError} if it is not safe to give up the directory. */
async function makePlan(seats: readonly LostSeat[], directory: string): Promise<Plan> {
  const earlier = await readPlan(directory);
  const checks = await Promise.all(seats.map(async (seat) => ({ group: seat.group, ...(await seat.check()) })));
  // A forgotten seat no longer shows its role. If an administrator began the renewal, assume a voter.
  const voting = checks.filter(({ group, isVoter }) => isVoter ?? earlier?.votesIn.includes(group) ?? true);
  return { join: [...new Set(checks.flatMap(({ others }) => others))], votesIn: voting.map(({ group }) => group) };
}

/** Undefined if the folder has no valid plan. */
async function readPlan(folder: string): Promise<Plan | undefined> {
  const isList = (value: unknown): value is string[] =>
    Array.isArray(value) && value.every((each) => typeof each === 'string');
  try {
    const { join, votesIn } = JSON.parse(await readFile(path.join(folder, PLAN), 'utf8')) as Record<string, unknown>;
    return isList(join) && isList(votesIn) ? { join, votesIn } : undefined;
  } catch {
    return undefined;
  }
}

/** Removes the plan once the node has its votes. Never rejects. */
async function regainVotes(seats: readonly LostSeat[], { votesIn }: Plan, aside: string, log: Logger): Promise<void> {
  try {
    const finished = await Promise.all(seats.map((seat) => seat.finish(votesIn.includes(seat.group))));
    if (finished.every(Boolean)) await rm(path.join(aside, PLAN), { force: true });
  } catch (error) {
    log.warn({ err: error, aside }, 'the replacement of the old copy is not finished: the next start goes on with it');
  }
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

/** An empty directory would lack the links and mounts in this one, so the node would write to another disk. */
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
