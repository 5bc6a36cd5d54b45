// The groups other than `main` in a restore: the wait of `init --from`, and the command `complete-restore`.
import { EXIT } from '@lolraft/cli';
import { GroupCensus, type RestoreProgress } from '@lolraft/node/internal';
import { GROUPS_SERVICE, groupsText } from '@lolraft/raft-client/internal';
import {
  DeadlineExceededError,
  DEFAULT_GROUP,
  InvalidArgumentError,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { hasGroupsOption } from './all-groups.js';
import { awaitServing, type Round } from './serving-wait.js';

/** Milliseconds for which the wait goes on while no group is finished. One may be large. */
const IDLE_TIMEOUT = 600_000;

/** Milliseconds for which a group that no node restores any more may still begin to serve, as by an election. */
const LOST_TIMEOUT = 10_000;
const BEGIN_AGAIN = 'Begin again: stop all nodes, start them with empty directories, and repeat this command';
const UNRECORDED_END = 'a node has yet to record the end. If that lasts, run "raftctl complete-restore"';

const HELP = `
A backup of 0.4.0, or one with --group, has only one group. After its restore, createGroup makes no empty group, because
that would take the name that the group's own backup needs. First restore the other groups, and then run this command.
It names what is still missing, which it gives up once you confirm. It needs all nodes, and is safe to repeat.
See docs/reference/groups.md#backups.
`;

const PARTIAL =
  'raftctl: warning: the backup may lack groups, so no group begins empty. Restore each other group, and then run ' +
  '"raftctl complete-restore" (docs/reference/groups.md#backups)';

/** Whether the nodes of the call have the option `groups`. @throws {RaftError} */
export async function runsGroups({ client }: OnlineCall): Promise<boolean> {
  const main = client.group(DEFAULT_GROUP);
  return await hasGroupsOption(main, await main.upToDateNode());
}

/** The state of a restore, by the reports of all nodes. */
interface GroupsRound extends Round {
  readonly isPartial?: boolean;
  /** The number of the backup's groups beside `main`. */
  readonly saved?: number | undefined;
  /** The groups that do not serve, although no node restores them any more. */
  readonly lost?: readonly string[];
  /** See `stillMissing`. */
  readonly missing?: readonly string[];
  readonly doubt?: string | undefined;
}

/** A restore that may lack groups. The cluster exists, and no repetition of the command helps by itself. */
class IncompleteRestoreError extends RaftError {
  readonly statesOutcome = true;

  constructor(text: string) {
    super('UNAVAILABLE', `the restore is incomplete: ${text}`, { outcome: 'unknown', retryable: false });
  }
}

/** Why some nodes have given no report. Undefined if all have. */
function silenceText({ silent, withoutGroups }: GroupCensus): string | undefined {
  const why = (id: string): string =>
    withoutGroups.includes(id) ? `${id} must run with the option groups` : `${id} is down, or still starts`;
  return silent.map(why).join(', and ') || undefined;
}

/** The groups that the backup names but lacks, unless the operator has since restored them, or given them up. */
async function stillMissing(
  nodes: GroupCensus,
  { state, backup }: Pick<RestoreProgress, 'state' | 'backup'>,
): Promise<string[]> {
  const missing: string[] = [];
  for (const id of state === 'complete' ? [] : (backup?.missing ?? []))
    if (!['stored', 'ended'].includes(await nodes.fateOf(id))) missing.push(id);
  return missing;
}

/** @throws {RaftError} if the restore cannot end by itself. */
async function surveyRestore({ client }: OnlineCall): Promise<GroupsRound> {
  const round = { isDone: false, members: [] };
  let nodes, restore, missing;
  try {
    nodes = await GroupCensus.open(client);
    restore = await nodes.restoreProgress();
    missing = restore.isSettled && nodes.silent.length === 0 ? await stillMissing(nodes, restore) : [];
  } catch (error) {
    if (!(error instanceof RaftError && (error.retryable || error.code === 'DEADLINE_EXCEEDED'))) throw error;
    return { ...round, progress: 'the group main has no leader, or a node does not respond' };
  }
  const { state, isSettled, unrestored, backup, obstacles } = restore;
  const denial = obstacles.find(({ isDenied }) => isDenied);
  if (denial !== undefined) throw new IncompleteRestoreError(denial.text);
  const cause = silenceText(nodes);
  if (cause === undefined && backup === undefined && state === 'unknown')
    throw new IncompleteRestoreError(
      `the node with the backup has lost its directory, and only main is restored. ${BEGIN_AGAIN}`,
    );
  if (cause !== undefined || !isSettled) {
    const left = unrestored > 0 ? `${unrestored} groups are left` : undefined;
    const end = state === 'partial' && restore.isEndRecorded ? UNRECORDED_END : undefined;
    const progress = [left, cause ?? obstacles[0]?.text ?? end].filter(Boolean).join(', and ') || undefined;
    return { ...round, progress };
  }
  const lost = backup?.lost ?? [];
  const isPartial = state !== 'complete';
  // In a complete restore, the operator has given up the lost groups.
  if (lost.length > 0) return { ...round, isDone: !isPartial, lost, progress: `the restore lacks ${groupsText(lost)}` };
  return { ...round, isDone: true, isPartial, missing, saved: backup?.saved, doubt: backup?.doubt };
}

/**
 * Resolves once all groups of the backup serve with all their members, and all nodes know that.
 * @param node the node that has received the backup.
 * @param deadline a value of `performance.now()`.
 * @returns the number of those groups, without `main`. Undefined if the nodes do not know it.
 * @throws {RaftError}
 */
export async function awaitGroups(call: OnlineCall, node: string, deadline: number): Promise<number | undefined> {
  const { client, terminal } = call;
  const hasGroups = await hasGroupsOption(client, node).catch((cause: unknown) => {
    if (!(cause instanceof RaftError)) throw cause;
    const text = `the cluster is restored, but ${node} does not say whether groups are left: see "raftctl status"`;
    throw new UnavailableError(text, 'unknown', cause);
  });
  if (!hasGroups) return undefined;
  let unchanged = { lost: 0, since: 0 };
  const last = await awaitServing(terminal, { idleTimeout: IDLE_TIMEOUT, deadline }, async () => {
    const round = await surveyRestore(call);
    const lost = round.lost?.length ?? 0;
    if (lost !== unchanged.lost) unchanged = { lost, since: performance.now() };
    return lost > 0 && performance.now() - unchanged.since >= LOST_TIMEOUT ? { ...round, isDone: true } : round;
  });
  const { isDone, isPartial, saved, lost, missing = [], progress } = last;
  if (lost !== undefined) {
    terminal.note(`raftctl: missing groups: ${lost.join(', ')}`);
    throw new IncompleteRestoreError(
      `it lacks ${groupsText(lost)}, and no node has the backup any more. ${BEGIN_AGAIN}`,
    );
  }
  if (missing.length > 0) {
    terminal.note(`raftctl: missing groups: ${missing.join(', ')}`);
    throw new IncompleteRestoreError(
      `the backup lacks ${groupsText(missing)}. All else is restored, and serves. ` +
        'Restore each group of which you have a file by createGroup. Then run "raftctl complete-restore", which ' +
        'gives up the rest (docs/reference/groups.md#a-backup-that-lacks-groups)',
    );
  }
  if (!isDone)
    throw new DeadlineExceededError(
      'unknown',
      `the group main is restored, but not yet all others (${progress ?? 'the nodes record the end'}). The nodes go ` +
        'on by themselves: keep their directories, and see "raftctl status" and their logs',
    );
  if (isPartial === true && last.doubt !== undefined)
    throw new IncompleteRestoreError(
      `groups may be missing, and deleted ones may be back, because ${last.doubt}. All else serves. Check the ` +
        'groups, and then run "raftctl complete-restore" (docs/reference/groups.md#a-backup-that-lacks-groups)',
    );
  if (isPartial === true) terminal.note(PARTIAL);
  return saved;
}

type CompleteCall = OnlineCall<{ readonly yes?: true }>;

/** @param names The groups that are known to be missing. @throws {InvalidArgumentError} if it cannot prompt. */
async function confirmGivingUp(call: CompleteCall, names: readonly string[]): Promise<boolean> {
  const what = names.length > 0 ? `these groups: ${names.join(', ')}` : 'each group that is not restored by now';
  call.terminal.note(`raftctl: this gives up the data of ${what}`);
  return call.options.yes === true || (await call.confirm('go on? [y/N] ', '--yes'));
}

async function completeRestore(call: CompleteCall): Promise<number> {
  if (!(await runsGroups(call)))
    throw new InvalidArgumentError('these nodes run without the option groups, so their restore needs no such step');
  const main = call.client.group(DEFAULT_GROUP);
  const nodes = await GroupCensus.open(main);
  const { state, backup } = await nodes.restoreProgress();
  const silence = silenceText(nodes);
  if (silence !== undefined)
    throw new UnavailableError(`${silence}. This needs all members: remove one that is gone for good`, 'not_applied');
  if (state === 'pending' || (backup !== undefined && backup.lost === undefined))
    throw new UnavailableError('the cluster is still restoring its groups: see "raftctl status"', 'not_applied');
  const givenUp: string[] = [];
  if (state !== 'complete') {
    givenUp.push(...(backup?.lost ?? []), ...(await stillMissing(nodes, { state, backup })));
    if (!(await confirmGivingUp(call, givenUp))) {
      call.terminal.note('raftctl: nothing was changed');
      return EXIT.failed;
    }
  }
  for (const { address } of (await main.status()).membership.members)
    await main.call(GROUPS_SERVICE.name, 'CompleteRestore', new Uint8Array(), { node: address, idempotent: true });
  call.show(
    () => 'the restore is complete: createGroup makes empty groups',
    () => ({ complete: true, givenUp }),
  );
  return EXIT.ok;
}

export function completeRestoreCommand(calls: Calls): Command {
  return new Command('complete-restore')
    .description('after a restore that may lack groups: give them up, and let createGroup make empty ones')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', HELP)
    .action(calls.online(completeRestore));
}
