import { type GroupSource, groupSource, type NodeFlags, saveSnapshot } from '@lolraft/cli/backup/internal';
import { type NamedNode, saveGroups } from '@lolraft/node/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import type { OnlineCall } from '../command.js';
import { findAllGroups, isGroupElsewhere } from './find-groups.js';
import { hasGroupsOption } from './members/all-groups.js';
import { runsGroups } from './members/group-restore.js';

type Saving = Parameters<typeof saveSnapshot>;

/**
 * `snapshot save` without `--group`, on nodes of `start` with the option `groups`.
 * @returns the exit code, or undefined if the snapshot of one node is the complete backup.
 */
export async function saveAllGroups(
  call: OnlineCall<NodeFlags>,
  [saving, file, readState]: [Saving[0], string, Saving[3]],
): Promise<number | undefined> {
  const { client, endpoints, options, terminal } = call;
  const { running } = await findAllGroups(client, options.node === undefined ? endpoints : [options.node]);
  const found = await Promise.all((running.get(DEFAULT_GROUP) ?? []).map((node) => hasGroupsOption(client, node)));
  // A failed listing must not pass for a cluster without groups.
  if (!(found.length === 0 && options.node === undefined ? await runsGroups(call) : found.includes(true)))
    return undefined;
  const onGroup = (done: number, all: number): void => terminal.progress(`${done} of ${all} groups`);
  const warn = (text: string): void => terminal.note(`raftctl: warning: ${text}`);
  const read: Saving[2] = (reading) =>
    saveGroups(client, { ...reading, from: namedNode(call, reading), onGroup, warn });
  return await saveSnapshot(saving, file, read, readState);
}

function namedNode(
  { client, connection, options }: OnlineCall<NodeFlags>,
  reading: Parameters<GroupSource['read']>[0],
): NamedNode | undefined {
  const { node: address, stale: isStale = false } = options;
  if (address === undefined) return undefined;
  return {
    address,
    isStale,
    async hasState(group) {
      try {
        const { appliedIndex } = await client.group(group).status(address, { signal: reading.signal });
        // Without `--stale`, the replica first catches up.
        return appliedIndex > 0 || !isStale;
      } catch (error) {
        if (isGroupElsewhere(error)) return false;
        throw error;
      }
    },
    async *read(group) {
      yield* (await groupSource(client.group(group), { ...connection, group }, options)).read(reading);
    },
  };
}
