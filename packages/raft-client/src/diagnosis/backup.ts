import { DEFAULT_GROUP, type NodeStatus } from '@lolraft/raft-core';
import { durationText, type HostCondition } from '@lolraft/raft-core/internal';
import { type Problem, warningOf } from './problem.js';
import { byHand } from './remedy.js';

export interface BackupSummary {
  /** `pending`: before the first backup, and during an election. `unknown`: no node says, as with older builds. */
  readonly state: 'ok' | 'failing' | 'pending' | 'none' | 'unknown';
  /** See `BackupStatus.age`. */
  readonly age?: number | undefined;
  /** See `BackupStatus.groupsAge`. */
  readonly groupsAge?: number | undefined;
}

type Host = { readonly [K in 'date' | 'backup']?: HostCondition[K] | undefined };

/** Sums up the state of the continuous backup. @param hosts The hosts that have responded. */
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

/** Warns of a leader that saves no other groups. One of 0.4.0, or without the option `groups`, does not notice that. */
export function unsavedGroupsProblems(statuses: readonly NodeStatus[], leader: string | undefined): Problem[] {
  const { group, backup } = statuses.find(({ id }) => id === leader) ?? {};
  if (group !== DEFAULT_GROUP || backup === undefined || backup.savesGroups === true) return [];
  if (!statuses.some((each) => each.backup?.savesGroups === true && each.groupCount !== undefined)) return [];
  const text = `${leader} leads main, and saves no other group in the archive`;
  return [warningOf('archive', text, byHand('upgrade it, and give it the option groups'), { subject: leader })];
}

export function backupText({ state, age, groupsAge }: BackupSummary = { state: 'unknown' }): string {
  const ofMain = age === undefined ? state : `${state === 'ok' ? '' : `${state}, `}${ageText(age)}`;
  return groupsAge === undefined ? ofMain : `${ofMain}; other groups up to ${ageText(groupsAge)}`;
}

function ageText(age: number): string {
  return `${age < 10_000 ? `${Math.round(age / 1_000)} s` : durationText(age)} old`;
}
