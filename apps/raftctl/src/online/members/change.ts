import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli';
import { wholeNumber } from '@lolraft/cli/internal';
import { groupsText, progressText } from '@lolraft/raft-client/internal';
import { progressOn } from './progress.js';
import {
  type Configuration,
  DeadlineExceededError,
  InvalidArgumentError,
  type MemberChange,
  type NodeId,
  type NodeStatus,
  RaftError,
} from '@lolraft/raft-core';
import { resolveMember, goalOf } from '@lolraft/raft-core/internal';
import type { Command } from 'commander';
import type { OnlineCall } from '../../command.js';
import { changeText } from '../../membership/change-text.js';
import { configurationOf } from '../../membership/configuration.js';
import { stepsOf, tolerance } from '../../membership/steps.js';
import { noteOtherGroups } from '../one-group.js';
import { changeOtherGroups, type GroupChanges, isIrreversible, planOtherGroups } from './all-groups.js';
import { awaitNewVoters, leaderStatus } from './new-voters.js';
import { checkRemovalDates } from './removal-dates.js';

const INTERVAL_MS = 500;
const JOIN_GROUPS = 'raftctl: with autoRenew: false, then call joinGroup on that node for each of its other groups';
const SEE_STATUS = 'raftctl: if the node runs, "raftctl status" says why it does not join, such as its certificate';

export interface ChangeFlags {
  readonly expected?: string;
  readonly force?: true;
  readonly dropGroups?: true;
  readonly yes?: true;
}

export function addChangeOptions(command: Command): Command {
  return command
    .option('--expected <index>', 'only if the configuration is still that of this index (see members --json)')
    .option('--force', 'accept slow learners, and ignore voters that do not respond')
    .option('--yes', 'do not ask for confirmation, not even if members or data are lost');
}

/**
 * Like `makeChange`, but on an interactive terminal it first shows irreversible changes and prompts for confirmation.
 */
export async function confirmAndChange(
  call: OnlineCall<ChangeFlags>,
  changes: readonly MemberChange[],
): Promise<number> {
  const { client, terminal, json, options } = call;
  const added = changes.flatMap((change) =>
    change.type === 'add' ? [change.id] : change.type === 'replace' ? [change.by.id] : [],
  );
  if (added.length > 0 && call.namedGroup !== undefined)
    await (await import('./new-members.js')).checkNewMembers(call.connection, added);
  const others = await planOtherGroups(call, changes, { dropsGroups: options.dropGroups === true });
  if (others === undefined) await noteOtherGroups(call, 'this changes only');
  else if (!json && changes.some(({ type }) => type === 'renew')) terminal.note(JOIN_GROUPS);
  const change = (expected?: number): Promise<number> => makeChange(call, changes, expected, others);
  const isAttended = terminal.canAsk && terminal.isAttended === true;
  if (json || options.yes === true || !isAttended || !changes.some(isIrreversible)) return change();
  const status = await client.status();
  const { index, joint, committed } = status.membership;
  // During another change, the steps cannot be predicted. The leader decides whether the two are compatible.
  const isChanging = joint || !committed;
  const lines = isChanging ? changes.map(changeText) : linesOf(configurationOf(status), changes);
  if (others !== undefined && others.size > 0) lines.push(`the same in ${groupsText([...others.keys()])}`);
  if (lines.length === 0) return change();
  terminal.note(`cluster ${status.clusterId}, led by ${status.id}:`);
  for (const line of lines) terminal.note(`  ${line}`);
  if (!(await call.confirm('go on? [y/N] ', '--yes'))) {
    terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  // The confirmation only holds for the membership that was shown.
  return isChanging || options.expected !== undefined ? change() : change(index);
}

function linesOf(current: Configuration, changes: readonly MemberChange[]): string[] {
  const steps = stepsOf(current, changes);
  if (steps.length === 0) return [];
  const after = tolerance(goalOf(current, changes).configuration);
  return [...steps, `voters that may fail: ${tolerance(current)} before, ${after} after`];
}

/** Submits the changes to the leader as one request, and shows the progress. */
export async function makeChange(
  call: OnlineCall<ChangeFlags>,
  changes: readonly MemberChange[],
  expected = call.options.expected === undefined ? undefined : wholeNumber(call.options.expected, 'expected'),
  others?: GroupChanges,
): Promise<number> {
  const { client, terminal, namedTimeout } = call;
  const deadline = performance.now() + (namedTimeout ?? Infinity);
  await checkRemovalDates(call, changes);
  const force = call.options.force === true;
  if (force)
    terminal.note(
      'raftctl: forced: not waiting for new voters to catch up, so the cluster may commit nothing until they have',
    );
  const inMain = others === undefined ? expected : await changeOtherGroups(call, changes, others, { force, expected });
  const watching = new AbortController();
  const watch = call.json ? undefined : showProgress(call, changes, watching.signal);
  try {
    const { index } = await client.changeMembership(changes, {
      force,
      ...(inMain === undefined ? undefined : { expected: inMain }),
      ...(namedTimeout === undefined ? undefined : { timeout: namedTimeout }),
    });
    watching.abort();
    await watch;
    const problems = force ? [] : await awaitNewVoters(call, changes.flatMap(newVoters), index, deadline);
    for (const text of problems) terminal.note(`raftctl: warning: ${text}: see "raftctl status"`);
    call.show(
      () => `${problems.length === 0 ? 'done: ' : ''}the membership is that of index ${index}`,
      () => ({ index }),
    );
    return EXIT.ok;
  } catch (error) {
    watching.abort();
    await watch;
    if (error instanceof InvalidArgumentError && (await showIfAdded(call, changes))) return EXIT.ok;
    if (error instanceof DeadlineExceededError) await explainTimeout(call, changes);
    if (error instanceof RaftError && error.code === 'LEARNER_BEHIND' && !call.json) terminal.note(SEE_STATUS);
    throw error;
  }
}

/** Reports an `add` that is already done. One that has timed out may have finished since, and a repeat must succeed. */
async function showIfAdded(call: OnlineCall, [change, ...others]: readonly MemberChange[]): Promise<boolean> {
  if (change?.type !== 'add' || others.length > 0) return false;
  const { members, committed, index } = (await call.client.status()).membership;
  const member = members.find(({ id }) => id === resolveMember(members, change.id));
  if (!committed || member?.address !== change.address || member.role !== change.role || member.promoting === true)
    return false;
  call.show(
    () => `nothing was changed: ${change.id} is a ${change.role} already`,
    () => ({ index, changed: false }),
  );
  return true;
}

/** Explains what the change is waiting for, which the timeout error does not say. */
async function explainTimeout(call: OnlineCall, changes: readonly MemberChange[]): Promise<void> {
  const { terminal } = call;
  const line = await progress(call, changes);
  if (line === undefined) return;
  terminal.note(`raftctl: the change is not finished: ${line}`);
  terminal.note(SEE_STATUS);
  terminal.note('raftctl: if an address is wrong, correct it with "raftctl move ID ADDRESS". Then repeat this command');
}

async function showProgress(call: OnlineCall, changes: readonly MemberChange[], signal: AbortSignal): Promise<void> {
  const show = progressOn(call.terminal);
  for (;;) {
    const line = await progress(call, changes, signal);
    if (signal.aborted) break;
    show(line);
    await sleep(INTERVAL_MS, undefined, { signal }).catch(() => undefined);
  }
  show(undefined);
}

/** Fetches what the change waits for. It ignores a failed status request: the change reports its own errors. */
async function progress(
  call: OnlineCall,
  changes: readonly MemberChange[],
  signal?: AbortSignal,
): Promise<string | undefined> {
  const status = await leaderStatus(call, signal);
  return status && progressLine(status, changes);
}

/** Describes what a change waits for, from the leader's status. Undefined if it waits for nothing. */
export function progressLine({ membership, peers }: NodeStatus, changes: readonly MemberChange[]): string | undefined {
  const wanted = new Set(changes.flatMap(newVoters).map((id) => resolveMember(membership.members, id)));
  const notStarted = membership.members.filter(({ id, store }) => wanted.has(id) && store === undefined);
  const parts = [
    ...notStarted.map(({ id, address }) => `waits for ${id} at ${address} to be started`),
    ...membership.catchingUp.map(({ id, matchIndex, target, round }) => {
      const loading = progressText({ peer: peers.find((peer) => peer.id === id) });
      if (loading !== undefined) return `${id} ${loading}`;
      const percent = target === 0 ? 100 : Math.min(100, Math.floor((matchIndex / target) * 100));
      return `${id} has ${percent} % of ${target} entries (round ${round})`;
    }),
  ];
  return parts.length === 0 ? undefined : parts.join(', ');
}

/** The members that must catch up before the change completes. */
function newVoters(change: MemberChange): NodeId[] {
  switch (change.type) {
    case 'add':
      return change.role === 'voter' ? [change.id] : [];
    case 'replace':
      return [change.by.id];
    case 'promote':
    case 'renew':
      return [change.id];
    case 'remove':
    case 'demote':
    case 'move':
    case 'prioritize':
      return [];
  }
}
