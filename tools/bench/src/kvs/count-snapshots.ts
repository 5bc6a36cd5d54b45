import { setTimeout as pause } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import type { ClientTransport } from '@lolraft/raft-core';
import type { SnapshotWindow } from '../cluster/cluster.js';

/** A status has only the newest snapshot, so two within this time count as one. */
const POLL_MS = 200;

/** `Cluster.countSnapshots` for nodes of lol. */
export async function countSnapshots(
  transport: ClientTransport,
  members: readonly { readonly id: string; readonly address: string }[],
  { id, duration, grace }: SnapshotWindow,
): Promise<number> {
  const end = performance.now() + duration;
  const endpoints = members.map(({ address }) => address);
  const counted = members.find((member) => member.id === id)?.address;
  await using admin = new RaftClient({ transport, endpoints });
  const indexes = new Set<number>();
  const isTaking = async (address: string | undefined): Promise<boolean> => {
    const { snapshot, snapshotIndex } = await admin.status(address);
    if (address === counted) indexes.add(snapshotIndex);
    return snapshot.activity === 'taking';
  };
  while (performance.now() < end)
    await Promise.all([isTaking(counted), pause(Math.max(1, Math.min(POLL_MS, end - performance.now())))]);
  while ((await Promise.all(endpoints.map(isTaking))).includes(true) && performance.now() < end + grace)
    await pause(POLL_MS);
  return indexes.size - 1;
}
