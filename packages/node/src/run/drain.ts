import { setTimeout as sleep } from 'node:timers/promises';
import type { RaftHost } from '@lolraft/raft-core';
import type { Log } from '../log/log.js';

const POLL_MS = 10;

function pending(host: RaftHost): number {
  let calls = 0;
  for (const group of host.groups.values()) {
    const { writes, reads } = group.pending;
    calls += writes + reads;
  }
  return calls;
}

async function waitForCalls(host: RaftHost, limit: number): Promise<void> {
  const end = performance.now() + limit;
  while (pending(host) > 0 && performance.now() < end) await sleep(POLL_MS);
}

/**
 * Transfers this host's leaderships, and then waits up to `limit` milliseconds for its pending calls. The host keeps
 * running as a follower; the caller closes it afterwards. If no other voter's build of the app could serve those
 * calls, it waits for them before the transfer too.
 */
export async function drainHost(host: RaftHost, limit: number, log: Log): Promise<void> {
  const led = [...host.groups.values()].filter((group) => group.status().role === 'leader');
  if (!(await host.drain())) {
    await waitForCalls(host, limit);
    await host.handOverToStop();
  }
  for (const group of led) {
    const { role, leader } = group.status();
    // If the transfer failed, the others elect a leader once this node is gone.
    if (role === 'leader') log.info({ group: group.id }, 'no node took over leadership');
    else log.info({ group: group.id, leader }, 'leadership handed over');
  }
  await waitForCalls(host, limit);
  const calls = pending(host);
  if (calls > 0) log.warn({ calls }, 'calls are cut off');
}
