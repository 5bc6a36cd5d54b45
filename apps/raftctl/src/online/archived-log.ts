// After a compaction, entries that the archive lacks exist only in memory. A restart then leaves a gap in the archive.
import { setTimeout } from 'node:timers/promises';
import { statusesOf, survey } from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP, type NodeStatus } from '@lolraft/raft-core';
import type { OnlineCall } from '../command.js';
import { findAllGroups } from './find-groups.js';
import { hasShards } from './shards/has-shards.js';

const POLL_INTERVAL_MS = 200;
/** The default wait for the archive. By default, the leader uploads its log every two seconds. */
const ARCHIVE_TIMEOUT_MS = 20_000;

async function statuses({ client, endpoints, namedTimeout }: OnlineCall): Promise<NodeStatus[]> {
  return statusesOf((await survey(client, endpoints, namedTimeout)).answers);
}

/** Whether the log of the call's group goes to an archive. That of shards does not, nor that of a further group. */
export async function hasArchivedLog(call: OnlineCall): Promise<boolean> {
  const { namedGroup = DEFAULT_GROUP, client, connection, endpoints } = call;
  if ((await statuses(call)).every(({ backup }) => backup === undefined) || (await hasShards(connection))) return false;
  return namedGroup === DEFAULT_GROUP || !(await findAllGroups(client, endpoints)).running.has(DEFAULT_GROUP);
}

/** Waits until the archive has all entries that the leader has applied by now. @returns the cause of a timeout. */
export async function awaitArchivedLog(call: OnlineCall): Promise<string | undefined> {
  const startedAt = performance.now();
  for (;;) {
    const waited = performance.now() - startedAt;
    const nodes = await statuses(call);
    if (nodes.some(({ backup }) => (backup?.age ?? Infinity) <= waited)) return undefined;
    if (waited >= (call.namedTimeout ?? ARCHIVE_TIMEOUT_MS))
      return (
        nodes.flatMap(({ problems = [] }) => problems).find(({ kind }) => kind === 'archive')?.text ??
        'no leader has reported a complete upload in time'
      );
    await setTimeout(POLL_INTERVAL_MS);
  }
}
