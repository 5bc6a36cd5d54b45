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

/**
 * Transfers this host's leaderships, and then waits up to `limit` milliseconds for its pending calls. The host keeps
 * running as a follower; the caller closes it afterwards.
 */
export async function drainHost(host: RaftHost, limit: number, log: Log): Promise<void> {
  const led = [...host.groups.values()].filter((group) => group.status().role === 'leader');
  await host.handOverToStop();
  for (const group of led) {
    const { role, leader } = group.status();
    // If the transfer failed, the others elect a leader once this node is gone.
    if (role === 'leader') log.info({ group: group.id }, 'no node took over leadership');
    else log.info({ group: group.id, leader }, 'leadership handed over');
  }
  const end = performance.now() + limit;
  while (pending(host) > 0 && performance.now() < end) await sleep(POLL_MS);
  const calls = pending(host);
  if (calls > 0) log.warn({ calls }, 'calls are cut off');
}
