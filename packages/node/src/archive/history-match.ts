// Clones have the same data directories, so several histories of an era may name this node. Only the logs differ.
import type { Archive } from '@lolraft/raft-core';
import type { MarkedHistory } from './own-history.js';
import { COMPARED_SEGMENTS, newestParts, type OwnLog } from './own-log.js';
import { lastSegments, listBackups } from './parts.js';

/** Only this many of the newest histories are compared. */
const MAX_CANDIDATES = 8;

export interface HistoryMatch {
  /** The history that has this node's log up to the highest index. An idle clone has an earlier part of it too. */
  readonly best: MarkedHistory | undefined;
  /** The ids of the histories with another log. */
  readonly foreign: readonly string[];
}

/** @param candidates the newest first. */
export async function matchHistory(
  archive: Archive,
  candidates: readonly MarkedHistory[],
  ownLog: OwnLog,
  signal: AbortSignal,
): Promise<HistoryMatch> {
  const foreign: string[] = [];
  let best: MarkedHistory | undefined;
  let reached = -1;
  for (const candidate of candidates.slice(0, MAX_CANDIDATES)) {
    const segments = await lastSegments(archive, candidate.id, COMPARED_SEGMENTS, signal);
    const backups = await listBackups(archive, candidate.id, signal);
    const { differs, reached: index } = await ownLog.compare(archive, newestParts({ backups, segments }), signal);
    if (differs) foreign.push(candidate.id);
    else if (index > reached) [best, reached] = [candidate, index];
  }
  return { best, foreign };
}
