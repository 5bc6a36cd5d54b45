import { durationText, type HostCondition } from '@lolraft/raft-core/internal';
import type { Problem } from './problem.js';

export interface BackupSummary {
  /** `pending`: before the first backup, and during an election. `unknown`: no node says, as with older builds. */
  readonly state: 'ok' | 'failing' | 'pending' | 'none' | 'unknown';
  /** See `BackupStatus.age`. */
  readonly age?: number | undefined;
  /** See `BackupStatus.groupsAge`. */
  readonly groupsAge?: number | undefined;
}

type Host = { readonly [K in 'date' | 'backup']?: HostCondition[K] | undefined };

/** @param hosts Those that have responded. */
export function backupSummary(hosts: readonly Host[], problems: readonly Problem[]): BackupSummary {
  const ages = hosts.flatMap(({ backup }) => backup?.age ?? []);
  const age = ages.length === 0 ? undefined : Math.round(Math.min(...ages));
  const ofGroups = hosts.flatMap(({ backup }) => backup?.groupsAge ?? []);
  const groups = ofGroups.length === 0 ? undefined : { groupsAge: Math.round(Math.min(...ofGroups)) };
  if (problems.some(({ kind }) => kind === 'archive')) return { state: 'failing', age, ...groups };
  if (age !== undefined) return { state: 'ok', age, ...groups };
  if (hosts.length === 0 || hosts.some(({ date }) => date === undefined)) return { state: 'unknown' };
  return { state: hosts.some(({ backup }) => backup !== undefined) ? 'pending' : 'none' };
}

export function backupText({ state, age, groupsAge }: BackupSummary = { state: 'unknown' }): string {
  const ofMain = age === undefined ? state : `${state === 'ok' ? '' : `${state}, `}${ageText(age)}`;
  return groupsAge === undefined ? ofMain : `${ofMain}; other groups up to ${ageText(groupsAge)}`;
}

function ageText(age: number): string {
  return `${age < 10_000 ? `${Math.round(age / 1_000)} s` : durationText(age)} old`;
}
