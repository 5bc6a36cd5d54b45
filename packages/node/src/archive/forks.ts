/*
 * A restore gives one log that really happened, or demands a choice (rule 27).
 *
 * A history has a *fork* if clones have stored different logs in it. Each log that can be restored is a *branch*. Its
 * name, HISTORY@INDEX-TAG, stands for one of its entries, so it stays valid while the log grows or is merged.
 */
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import { verifyBackupBytes } from '../backup/restore-source.js';
import { type EntryName, idIn, tagOf } from './entry-id.js';
import { readLog } from './log-reader.js';
import { type Levels, type LogNode, readTree, type SeenSegments } from './log-tree.js';
import { type Backup, inLogOrder, type Parts, type Point, periodsOf, pointText, type Segment } from './parts.js';
import { DatedBatch, entriesIn, isDamage, readSegments } from './segment.js';

const BRANCH = /^([\w-]+)@(\d{1,16})-([0-9a-f]{8})$/;
/** @limit Bytes of overlapping segments before its backup that a restore compares. `archive verify` compares all. */
const MAX_OVERLAP_BYTES = 64 * 1024 * 1024;
/** A request costs about as much as this many bytes. */
const REQUEST_BYTES = 64 * 1024;

export interface Fork {
  /** The first index at which the logs are known to differ. */
  readonly index: number;
  /** The last point before that index that can be restored. */
  readonly common: Point | undefined;
  readonly branches: readonly { readonly name: string; readonly end: Point }[];
  /** Whether some entries belong to no branch. */
  readonly hasStrayEntries: boolean;
}

export interface BranchName extends EntryName {
  readonly history: string;
}

/** Parses the choice of a cluster as HISTORY@INDEX-TAG. Undefined if it names no branch. */
export function parseBranch(cluster: string | undefined): BranchName | undefined {
  const [, history, index, tag = ''] = BRANCH.exec(cluster ?? '') ?? [];
  return history === undefined ? undefined : { history, index: Number(index), tag };
}

/** The newest segments that share an entry with another, up to `MAX_OVERLAP_BYTES`. */
export function overlapping(listed: readonly Segment[]): Segment[] {
  const segments = inLogOrder(listed);
  let [end, bytes] = [0, 0];
  const all = segments.filter(({ first, index }, position) => {
    const overlaps = first <= end || (segments[position + 1]?.first ?? Infinity) <= index;
    end = Math.max(end, index);
    return overlaps;
  });
  return all
    .reverse()
    .filter(({ size }) => (bytes += Math.max(size, REQUEST_BYTES)) <= MAX_OVERLAP_BYTES)
    .reverse();
}

export async function hasFork(
  archive: Archive,
  parts: Parts,
  signal?: AbortSignal,
  seen?: SeenSegments,
): Promise<boolean> {
  return (await readTree(archive, parts, signal, { seen })).hasFork;
}

/** Finds the first fork, for which it reads all of the log. @param parts all of one history. */
export async function readFork(archive: Archive, parts: Parts, signal?: AbortSignal): Promise<Fork | undefined> {
  const levels = (await readTree(archive, parts, signal)).levels();
  const position = levels.findIndex((nodes) => nodes.length > 1);
  const rivals = levels[position];
  if (rivals === undefined) return undefined;
  const index = await firstDifference(archive, rivals, signal);
  const later = levels.slice(position).flat();
  const parents = new Set(later.map(({ parent }) => parent));
  const findIntact = intactFinder(archive, signal);
  const branches: Fork['branches'][number][] = [];
  let hasStrayEntries = false;
  for (const tip of later.filter((node) => !parents.has(node))) {
    const backup = await findIntact(partsUpTo(tip).backups);
    hasStrayEntries ||= backup === undefined;
    if (backup === undefined) continue;
    const end = { index: tip.last.index, date: ((tip.segments[0] ?? backup) as Point).date };
    branches.push({ name: `${backup.history}@${end.index}-${tagOf(tip.last)}`, end });
  }
  const base = await findIntact(parts.backups.filter((backup) => backup.index < index));
  const common = base && (await lastPoint(archive, base, levels, index - 1, signal));
  return { index, common, branches, hasStrayEntries };
}

/** Returns a function that finds the first intact one of some backups. It reads each backup at most once. */
function intactFinder(
  archive: Archive,
  signal?: AbortSignal,
): (backups: readonly Backup[]) => Promise<Backup | undefined> {
  const results = new Map<string, boolean>();
  const isIntact = (name: string): Promise<boolean> =>
    verifyBackupBytes(archive.get(name, signal)).then(
      () => true,
      (error: unknown) => {
        if (isDamage(error)) return false;
        throw error;
      },
    );
  return async (backups) => {
    for (const backup of backups) {
      if (!results.has(backup.name)) results.set(backup.name, await isIntact(backup.name));
      if (results.get(backup.name) === true) return backup;
    }
    return undefined;
  };
}

/** The first index at which the nodes of one cut differ. Without the bytes of two, only their last entries count. */
async function firstDifference(archive: Archive, rivals: readonly LogNode[], signal?: AbortSignal): Promise<number> {
  const segments = rivals.flatMap((node) => node.segments.slice(0, 1));
  const from = Math.max(0, ...segments.map(({ first }) => first));
  let first = (rivals[0] as LogNode).last.index;
  const checksums = new Map<number, number>();
  for await (const [, read] of readSegments(archive, segments, signal)) {
    if (read instanceof Error) throw read;
    for (const { batch } of entriesIn(read, from, first))
      for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
        if ((checksums.get(index) ?? batch.checksum(index)) !== batch.checksum(index)) first = Math.min(first, index);
        checksums.set(index, batch.checksum(index));
      }
  }
  return first;
}

/** The last point up to the index `limit` to which the intact log leads from a backup. */
async function lastPoint(
  archive: Archive,
  backup: Backup,
  levels: Levels,
  limit: number,
  signal?: AbortSignal,
): Promise<Point> {
  const intact = inLogOrder([...new Set(levels.flat().flatMap(({ segments }) => segments))]);
  const index = Math.min(limit, periodsOf([backup], intact)[0]?.to.index ?? backup.index);
  if (index > backup.index)
    for await (const read of readLog(archive, intact, { after: index - 1, to: index }, signal))
      if (read instanceof DatedBatch) return { index, date: read.dateOf(index) };
  return { index: backup.index, date: backup.date };
}

/** The parts of the log that ends with a node. A segment that goes on in another log is cut short. */
function partsUpTo(tip: LogNode): Parts {
  const backups: Backup[] = [];
  const segments = new Map<string, Segment>();
  for (let node: LogNode | undefined = tip; node !== undefined; node = node.parent) {
    backups.push(...node.backups);
    for (const segment of node.segments)
      if (!segments.has(segment.name))
        segments.set(segment.name, { ...segment, index: node.last.index, storedIndex: segment.index });
  }
  return { backups, segments: inLogOrder([...segments.values()]) };
}

/**
 * The parts of one branch, up to its end or its next fork.
 * @param parts all of its history.
 * @throws {InvalidArgumentError} if the history has no such branch.
 */
export async function readBranch(
  archive: Archive,
  parts: Parts,
  name: BranchName,
  signal?: AbortSignal,
): Promise<Parts> {
  const nodes = (await readTree(archive, parts, signal, { extra: name.index })).levels().flat();
  const isNamed = ({ last }: LogNode): boolean =>
    last.index === name.index && [last, { ...last, checksum: undefined }].some((id) => tagOf(id) === name.tag);
  const children = Map.groupBy(nodes, ({ parent }) => parent);
  let tip: LogNode | undefined;
  for (let next = nodes.filter(isNamed); next.length === 1; next = children.get(tip) ?? []) [tip] = next;
  const branch = tip && partsUpTo(tip);
  if (branch !== undefined && branch.backups.length > 0) return branch;
  throw new InvalidArgumentError(
    `${archive.location} has no branch ${name.history}@${name.index}-${name.tag}: "raftctl archive verify" lists them`,
  );
}

/**
 * Returns a test of whether a branch has an entry. An entry after the fork must be intact to pass.
 * @param parts all of the history.
 * @param branch the result of `readBranch`.
 */
export async function entryTestOf(
  archive: Archive,
  parts: Parts,
  branch: Parts,
  signal?: AbortSignal,
): Promise<(entry: EntryName) => Promise<boolean>> {
  const forkIndex = (await readFork(archive, parts, signal))?.index ?? Infinity;
  return async ({ index, tag }) => {
    if (index < forkIndex) return true;
    for await (const read of readLog(archive, branch.segments, { after: index - 1, to: index }, signal))
      if (read instanceof DatedBatch) return tagOf(idIn(read.batch, index)) === tag;
    return false;
  };
}

/** Describes a fork, in a text that continues "the history ID". */
export function forkText({ index, common, branches, hasStrayEntries }: Fork): string {
  const choices = branches.map(({ name, end }) => `${name}, up to ${pointText(end)}`).join('; ');
  return [
    `has different logs from entry ${index} on, as after a node was cloned`,
    ...(choices === '' ? [] : [`Choose one with --cluster of raftctl, or with restore.cluster: ${choices}`]),
    ...(hasStrayEntries ? ['Some entries cannot be restored, because no backup is known to lead to them'] : []),
    ...(common === undefined
      ? []
      : [`The last common point is ${pointText(common)}: restore to before ${common.index + 1}`]),
  ].join('. ');
}
