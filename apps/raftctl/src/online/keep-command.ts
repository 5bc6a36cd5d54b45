import { setTimeout } from 'node:timers/promises';
import { EXIT } from '@lolraft/cli-kit';
import { type NodeStatus, UnavailableError } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { memberOf, surveyNodes } from './nodes.js';

const POLL_INTERVAL_MS = 200;
/** A large state takes long to copy. */
const DEFAULT_TIMEOUT_MS = 600_000;

async function keep(call: OnlineCall, named: string): Promise<number> {
  const { best } = await surveyNodes(call);
  const { id, address } = memberOf(best, named);
  const { failure, snapshot } = await call.client.status(address);
  if (failure !== undefined || snapshot.activity === 'unreadable')
    throw new UnavailableError(
      `${id} has no state to keep: ${failure ?? 'its snapshot cannot be read'}`,
      'not_applied',
    );
  await call.client.keepState(id);
  call.terminal.note(`raftctl: the other nodes save their state, and fetch that of ${id}`);
  const timeout = call.namedTimeout ?? DEFAULT_TIMEOUT_MS;
  const absent = await awaitCopies(call, id, best.commitIndex, performance.now() + timeout);
  // New members then get the snapshot, and do not compute the old results anew. An absent one needs the log's decision.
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
        `${pending.join(', ')} did not get the state in time: see "raftctl status". A node with an older build, or ` +
          'with consensus.repair=false, keeps its own. It is safe to repeat this command',
        'unknown',
      );
  }
}

export function keepCommand(calls: Calls): Command {
  return new Command('keep')
    .description('if replicas differ: give all nodes the state of one')
    .argument('<id>', 'the voter whose state stays; results that only the others have are lost')
    .action(calls.online(keep));
}
