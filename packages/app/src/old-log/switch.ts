// The leader's part in the end of a log of calls, the switch. There is no way back from it. The rules:
//
// 1. Nothing changes until every member runs this release with the version in force, could serve the result, and has
//    found no limit of a log of changes exceeded. So a rollback works while the switch waits.
// 2. Each member then saves a backup for 0.4.0. A sharded service saves one of all groups instead.
// 3. Changes build on equal states. So commands pause, and the members report their digests. If one differs or has an
//    alarm, `keep` precedes the switch in the log, and no other replica applies a change to its own state.
// 4. A state that no other replica confirms is stored before the switch, because a replay may give another one.
// 5. The cluster version is raised only within that pause. Any failure ends the pause, as a new leader does.
// 6. Afterwards, each node drops its log up to the switch, so that edited code replays no call: see `SwitchMember`.
import { RaftError } from '@lolraft/raft-core';
import { backoff, invariant, type LogSwitch, waitFor } from '@lolraft/raft-core/internal';
import { type Leader as GroupLeader, writeEntry } from '../group/leader.js';
import { ONE_ENGINE_SINCE } from '../machine/messages.js';
import type { CallsMachine } from './call-log.js';
import {
  decodeSwitchMessage,
  encodeSwitchMessage,
  reasonsOf,
  type SwitchRequest,
  type SwitchResponse,
} from './switch-messages.js';
import { switchResult } from './switch-result.js';

type Leader = GroupLeader & { readonly machine: CallsMachine };

/** Milliseconds between two requests: while a member is not ready, while it saves its backup, and in the pause. */
const POLL_INTERVAL = { waiting: 500, saving: 100, paused: 10 };
/** Milliseconds between two requests for a comparison of the databases. */
const SCAN_INTERVAL = 30_000;
/** Milliseconds for which a pause waits for the digests. It grows with each failure, because a member may lag. */
const PAUSE_TIMEOUT = { min: 2_000, max: 16_000 };
/** Milliseconds before another attempt, after a pause that has failed. */
const BACKOFF = { min: 2_000, max: 600_000 };

/** By the signal of a leader term: its pauses that have failed. */
const failures = new WeakMap<AbortSignal, number>();

/** Ends the log of calls, or waits a moment. Call it while the leader's version is in force, and outside of a pause. */
export async function endCalls(leader: Leader): Promise<void> {
  const { machine, host, log, signal } = leader;
  const { logSwitch, clock } = host;
  if (logSwitch === undefined || !(await prepareMembers(leader, logSwitch))) {
    await waitFor(clock, POLL_INTERVAL.waiting, signal);
    return;
  }
  const attempt = (failures.get(signal) ?? 0) + 1;
  let problem: string | undefined;
  try {
    problem = await switchInPause(leader, logSwitch, backoff(PAUSE_TIMEOUT, attempt));
  } catch (error) {
    // A member has just left, the members are changing, or the disk is full.
    if (!(error instanceof RaftError)) throw error;
    problem = error.message;
  }
  if (machine.mode === 'changes') log(`${machine.code.app.name} logs changes from now on`);
  else if (await writeEntry(leader, { type: 'resume' })) {
    failures.set(signal, attempt);
    if (problem !== undefined) log(`the log of calls has not ended, and the leader tries again: ${problem}`);
    await waitFor(clock, backoff(BACKOFF, attempt), signal);
  }
}

/** The responses of all members by id. Undefined unless rule 1 holds. */
async function requestIfReady(
  { machine, signal }: Leader,
  logSwitch: LogSwitch,
  request: SwitchRequest,
): Promise<Map<string, SwitchResponse> | undefined> {
  const members = new Map<string, SwitchResponse>();
  for (const [id, bytes] of await logSwitch.requestAll(encodeSwitchMessage(request))) {
    const member = bytes && decodeSwitchMessage<SwitchResponse>(bytes);
    if (member === undefined || reasonsOf(member, machine.latest.manifest.version).length > 0) return undefined;
    members.set(id, member);
  }
  return signal.aborted || !machine.calls.mayEnd ? undefined : members;
}

/** Does all steps of the switch that need no pause. Resolves with false as soon as a member is not ready. */
async function prepareMembers(leader: Leader, logSwitch: LogSwitch): Promise<boolean> {
  const { machine, host, signal } = leader;
  if ((await requestIfReady(leader, logSwitch, {})) === undefined) return false;
  const backupFrom = machine.isSharded ? undefined : host.logStatus?.().commitIndex;
  let [scanAt, hasFailed] = [-Infinity, false];
  for (;;) {
    const responses = await requestIfReady(leader, logSwitch, { backupFrom });
    if (responses === undefined) return false;
    const members = [...responses.values()];
    // After an alarm all get the leader's state anyway, and some may never agree with a majority.
    const needsScan =
      logSwitch.comparison().isOn && members.some((each) => each.needsScan) && !members.some((each) => each.hasAlarm);
    // The backups of the others have aged while one has failed, so all begin again.
    if (!needsScan && members.every(({ hasBackup }) => backupFrom === undefined || hasBackup)) return !hasFailed;
    hasFailed ||= members.some(({ hasBackupFailed }) => hasBackupFailed);
    if (needsScan && host.clock.now() >= scanAt) {
      logSwitch.compare('states');
      scanAt = host.clock.now() + SCAN_INTERVAL;
    }
    await waitFor(host.clock, hasFailed ? POLL_INTERVAL.waiting : POLL_INTERVAL.saving, signal);
  }
}

/** Rules 3 to 5. Resolves with the cause of a failure that `status` does not show. @throws {RaftError} */
async function switchInPause(leader: Leader, logSwitch: LogSwitch, timeout: number): Promise<string | undefined> {
  const { machine, host, log, signal } = leader;
  const { target, migrations } = switchResult(machine.code);
  if (!(await writeEntry(leader, { type: 'pause', target }))) return undefined;
  const pause = machine.meta.pause?.index;
  // On shards, keys that arrive end the pause.
  const isPaused = (): boolean => !signal.aborted && pause !== undefined && machine.meta.pause?.index === pause;
  if (machine.usesEngine) logSwitch.compare('results');
  const deadline = host.clock.now() + timeout;
  let members: SwitchResponse[];
  for (;;) {
    const responses = await requestIfReady(leader, logSwitch, { pause });
    if (responses === undefined || !isPaused()) return undefined;
    members = [...responses.values()];
    const late = [...responses].filter(([, { digest, hasAlarm }]) => digest === undefined && hasAlarm !== true);
    // Only a leader that compares appends the report for which a database waits.
    if (late.length === 0 || (machine.usesEngine && !logSwitch.comparison().isOn)) break;
    if (host.clock.now() >= deadline) return `${late.map(([id]) => id).join(', ')} did not catch up in time`;
    await waitFor(host.clock, POLL_INTERVAL.paused, signal);
  }
  const digests = new Set(members.flatMap(({ digest }) => digest ?? []));
  const differ = digests.size > 1 || members.some(({ hasAlarm }) => hasAlarm);
  if (differ && !logSwitch.comparison().isOn)
    return 'the replicas differ, and this leader cannot repair them: give it a finite consensus.checkInterval';
  if (differ || members.length === 1) await logSwitch.checkpoint();
  if (!isPaused()) return undefined;
  if ((host.logStatus?.().clusterVersion ?? 0) < ONE_ENGINE_SINCE) await host.raiseClusterVersion?.(ONE_ENGINE_SINCE);
  if (!isPaused()) return undefined;
  if (differ) {
    log(
      'the replicas differ at the end of the log of calls: each other one saves its state, and gets that of this node',
    );
    logSwitch.keepOwnState();
  }
  invariant(machine.meta.manifest?.version === target.version - 1, 'a log of calls ends at the version of its code');
  await writeEntry(leader, { type: 'beginChanges', target, migrations, pause });
  return undefined;
}
