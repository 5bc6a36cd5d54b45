import { durationText, type HostCondition } from '@lolraft/raft-core/internal';
import { groupsText } from './names.js';
import type { Problem } from './problem.js';

export interface BackupSummary {
  /** `pending`: before the first backup, and during an election. `unknown`: no node says, as with older builds. */
  readonly state: 'ok' | 'failing' | 'pending' | 'none' | 'unknown';
  /** See `BackupStatus.age`. */
  readonly age?: number | undefined;
  /** The groups that the continuous backup does not cover. Undefined if there are none, or without such a backup. */
  readonly uncovered?: readonly string[] | undefined;
}

type Host = { readonly [K in 'date' | 'backup']?: HostCondition[K] | undefined };

/** @param hosts Those that have responded. */
export function backupSummary(hosts: readonly Host[], problems: readonly Problem[]): BackupSummary {
  const ages = hosts.flatMap(({ backup }) => backup?.age ?? []);
  const age = ages.length === 0 ? undefined : Math.round(Math.min(...ages));
  if (problems.some(({ kind }) => kind === 'archive')) return { state: 'failing', age };
  if (age !== undefined) return { state: 'ok', age };
  if (hosts.length === 0 || hosts.some(({ date }) => date === undefined)) return { state: 'unknown' };
  return { state: hosts.some(({ backup }) => backup !== undefined) ? 'pending' : 'none' };
}

export function withUncovered(backup: BackupSummary, uncovered: readonly string[]): BackupSummary {
  return uncovered.length === 0 || ['none', 'unknown'].includes(backup.state) ? backup : { ...backup, uncovered };
}

export function backupText(backup: BackupSummary = { state: 'unknown' }): string {
  const { uncovered } = backup;
  return stateText(backup) + (uncovered === undefined ? '' : `; it does not cover ${groupsText(uncovered)}`);
}

function stateText({ state, age }: BackupSummary): string {
  if (age === undefined) return state;
  const text = age < 10_000 ? `${Math.round(age / 1_000)} s` : durationText(age);
  return `${state === 'ok' ? '' : `${state}, `}${text} old`;
}
