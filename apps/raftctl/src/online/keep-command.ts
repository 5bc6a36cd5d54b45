import { setTimeout } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli';
import { statusesOf } from '@lolraft/raft-client/internal';
import { type NodeStatus, UnavailableError } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { memberOf, SNAPSHOT_TIMEOUT_MS, surveyNodes } from './nodes.js';

const POLL_INTERVAL_MS = 200;

async function keep(call: OnlineCall<{ readonly yes?: true }>, named: string): Promise<number> {
  const { answers, best } = await surveyNodes(call);
  const { id, address } = memberOf(best, named);
  const statuses = statusesOf(answers);
  const { failure, snapshot, divergence } = await call.client.status(address);
  if (failure !== undefined || snapshot.activity === 'unreadable')
    throw new UnavailableError(
      `${id} has no state to keep: ${failure ?? 'its snapshot cannot be read'}`,
      'not_applied',
    );
  // Without a difference, nothing is decided: a new decision would replace the states that the last one has saved.
  if (statuses.every((status) => status.divergence === undefined)) {
    call.show(
      () => `none of ${statuses.map((each) => each.id).join(', ')} reports a difference, so nothing was changed`,
      () => ({ kept: null, absent: [] }),
    );
    return EXIT.ok;
  }
  const serves = divergence?.repairing !== true;
  if (!(serves && id === best.leader)) {
    const why = serves ? `is not the leader, ${best.leader ?? 'if there is one'}` : 'differs from the log';
    call.terminal.note(`raftctl: ${id} ${why}. Results that clients have received, and that ${id} lacks, will be lost`);
    if (!serves) call.terminal.note('raftctl: if its code has changed, start the previous code instead');
    if (call.options.yes !== true && !(await call.confirm('go on? [y/N] ', '--yes'))) return EXIT.failed;
  }
  const timeout = call.namedTimeout ?? SNAPSHOT_TIMEOUT_MS;
  // If the node crashes after the decision, it replays only what follows this snapshot.
  if (serves) await call.client.takeSnapshot(address, { timeout });
  const { commitIndex } = await call.client.status();
  await call.client.keepState(id);
  call.terminal.note(`raftctl: the other nodes save their state, and fetch that of ${id}`);
  const absent = await awaitCopies(call, id, commitIndex, performance.now() + timeout);
  // After a compaction, new members get the snapshot, and do not compute the old results anew. But an absent member
  // needs the decision in the log.
  if (absent.length === 0) await call.client.compactLog(address, { timeout });
  call.show(
    () => [
      `the nodes have the state of ${id}`,
      ...absent.map((each) => `${each} does not respond, and gets it when it returns`),
    ],
    () => ({ kept: id, absent }),
  );
  return EXIT.ok;
}

/** Waits until all members that respond have a snapshot after `index`. Returns the others. */
async function awaitCopies(call: OnlineCall, kept: string, index: number, deadline: number): Promise<string[]> {
  const isDone = ({ id, divergence, snapshotIndex, firstIndex }: NodeStatus): boolean =>
    divergence?.repairing !== true && (id === kept ? snapshotIndex : firstIndex - 1) > index;
  for (;;) {
    await setTimeout(POLL_INTERVAL_MS);
    const { answers, best } = await surveyNodes(call);
    const members = best.membership.members.map(({ id }) => id);
    const running = answers.flatMap((each) =>
      'status' in each && each.status.failure === undefined ? each.status : [],
    );
    const absent = members.filter((member) => member !== kept && running.every(({ id }) => id !== member));
    const pending = members.filter(
      (id) => !absent.includes(id) && !running.some((each) => each.id === id && isDone(each)),
    );
    if (pending.length === 0) return absent;
    if (performance.now() >= deadline)
      throw new UnavailableError(
        `${pending.join(', ')} did not get the state in time: see "raftctl status". A node ` +
          'with consensus.repair=false keeps its own state. It is safe to repeat this command',
        'unknown',
      );
  }
}

export function keepCommand(calls: Calls): Command {
  return new Command('keep')
    .description('if replicas differ: give all nodes the state of one')
    .argument('<id>', 'the voter whose state stays; results that only the others have are lost')
    .option('--yes', 'do not ask if it is not the leader, or has stopped serving')
    .action(calls.online(keep));
}
