// How far the restore of a cluster has come, by the reports of its nodes. `staged-groups.ts` has the rules.
import type { GroupId } from '@lolraft/raft-core';
import type { RestoreState } from './staged-groups.js';

/** What a node knows of the backup with which its cluster began. */
export interface BackupSummary {
  /** The number of the backup's groups beside `main`. */
  readonly saved: number;
  /** The groups that the backup names, but lacks. */
  readonly missing: readonly GroupId[];
  /** See `GroupsContents.doubt`. */
  readonly doubt?: string | undefined;
  /** See `RestoreRecord.lost`. Absent until the node has checked the groups. */
  readonly lost?: readonly GroupId[] | undefined;
}

/** Why a node does not get on with a restore. */
export interface RestoreObstacle {
  readonly text: string;
  /** Whether the node lacks rights, which only the operator can change. */
  readonly isDenied: boolean;
}

/** The part of a node's report that is about the restore. */
export interface RestoreReport {
  /** The node's state of the restore. Absent if it knows of no restore of its cluster. */
  readonly restore?: RestoreState | undefined;
  /** The number of groups that the node has yet to restore. */
  readonly unrestored?: number | undefined;
  /** A summary of the restored backup. Only in the report on `main`, and if the node has that backup's list. */
  readonly backup?: BackupSummary | undefined;
  /** What holds back the node's restore. Only in the report on `main`. */
  readonly obstacle?: RestoreObstacle | undefined;
}

export interface RestoreProgress {
  /** The cluster's state. Only if it is `complete` may a group begin empty. It is also so without any restore. */
  readonly state: RestoreState;
  /** Whether a node has recorded a complete restore, which the others then take over. */
  readonly isEndRecorded: boolean;
  /** Whether all nodes have recorded the same result. */
  readonly isSettled: boolean;
  /** The groups that are still to be restored. */
  readonly unrestored: number;
  /** The summary of the node that has seen most groups serve. Undefined if no node has the list of the backup. */
  readonly backup: BackupSummary | undefined;
  readonly obstacles: readonly RestoreObstacle[];
}

export function restoreProgressOf(reports: readonly RestoreReport[]): RestoreProgress {
  const has = (state: RestoreState): boolean => reports.some(({ restore }) => restore === state);
  const isKnown = reports.some(({ restore }) => restore !== 'unknown');
  const unconfirmed = ({ lost, saved }: BackupSummary): number => lost?.length ?? saved + 1;
  return {
    state: (['pending', 'partial'] as const).find(has) ?? (isKnown ? 'complete' : 'unknown'),
    isEndRecorded: has('complete'),
    isSettled: !has('pending') && !has('unknown') && !(has('partial') && has('complete')),
    unrestored: Math.max(0, ...reports.map((report) => report.unrestored ?? 0)),
    backup: reports.flatMap(({ backup }) => backup ?? []).sort((a, b) => unconfirmed(a) - unconfirmed(b))[0],
    // The obstacles are sorted, because the nodes respond in any order.
    obstacles: reports.flatMap(({ obstacle }) => obstacle ?? []).sort((a, b) => (a.text < b.text ? -1 : 1)),
  };
}
