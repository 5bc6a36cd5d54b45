// Lists an archive for `chooseHistory`, and turns a missing or ambiguous choice into an error.
import { type Archive, InvalidArgumentError } from '@lolraft/raft-core';
import { areRelatives, type ChosenHistory, type ClusterChoice, candidatesOf, chooseHistory } from './choose-history.js';
import { parseBranch } from './forks.js';
import { endsText, type History, historyText, type ListedHistory, listRecords, withEnds } from './histories.js';
import type { Point } from './parts.js';

/** The histories with this name, id, start of an id, or branch. @throws {InvalidArgumentError} if there is none. */
export async function listHistories(archive: Archive, cluster?: string, signal?: AbortSignal): Promise<History[]> {
  const choice = { cluster: parseBranch(cluster)?.history ?? cluster };
  return await withEnds(archive, requireCandidates(archive, await listRecords(archive, signal), choice), signal);
}

/** @throws {InvalidArgumentError} if no history fits, or more than one. */
export async function findHistory(
  archive: Archive,
  limits: Point,
  choice: ClusterChoice,
  signal?: AbortSignal,
): Promise<ChosenHistory> {
  const listed = await listRecords(archive, signal);
  const candidates = requireCandidates(archive, listed, choice);
  // The log of an unrelated cluster may take long to list.
  const relatives = listed.filter((each) => candidates.some((candidate) => areRelatives(each, candidate)));
  const result = chooseHistory(await withEnds(archive, relatives, signal), limits, choice);
  if (result.type === 'chosen') return result;
  throw new InvalidArgumentError(
    `${archive.location} has several clusters, so choose one with --cluster of raftctl, ` +
      `or with restore.cluster: ${endsText(result.histories)}`,
  );
}

function requireCandidates(
  { location }: Archive,
  listed: readonly ListedHistory[],
  choice: ClusterChoice,
): ListedHistory[] {
  const all = listed.filter(({ backups }) => backups.length > 0);
  const candidates = candidatesOf(all, choice);
  if (candidates.length > 0) return candidates;
  throw new InvalidArgumentError(
    all.length === 0
      ? `${location} has no backup: check the folder or the prefix`
      : `${location} has no backup of the cluster ${choice.cluster}, only of ${all.map(historyText).join('; ')}`,
  );
}
