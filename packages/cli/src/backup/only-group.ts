// A backup is complete, or the command fails. So one group's snapshot counts as the backup of a cluster only if the
// cluster has no other group.
import type { RaftClient } from '@lolraft/raft-client';
import { groupsText } from '@lolraft/raft-client/internal';
import { InvalidArgumentError, type SnapshotPart } from '@lolraft/raft-core';
import type { Connection } from '../client/connection.js';
import { findAllGroups } from '../client/find-groups.js';
import type { GroupSource, NodeFlags } from './saving.js';

/** Wraps a source so that it fails before its first part if the cluster has other groups. */
export function asOnlyGroup(source: GroupSource, { group, endpoints }: Connection, flags: NodeFlags): GroupSource {
  const { client, node } = source;
  return {
    ...source,
    async *read(options): AsyncGenerator<SnapshotPart, void> {
      let isChecked = false;
      // A node that sends a snapshot has started, so it knows its groups.
      for await (const part of source.read(options)) {
        const others = isChecked ? undefined : await otherGroups(client, node, group, flags.node ? [] : endpoints);
        if (others !== undefined) {
          const ofShards = flags.node ? '. If they are shards, save them all without --node' : '';
          const advice = others.areStopped
            ? 'no node runs them. Restart the nodes with the option groups (in kvs and lock, --groups), and repeat this'
            : `pass --group for each, also for ${group}${ofShards}`;
          throw new InvalidArgumentError(
            `nothing was saved, because the file would have only group ${group}, and not ${others.text}: ${advice}`,
          );
        }
        isChecked = true;
        yield part;
      }
    },
  };
}

/**
 * Describes the cluster's other groups, if any. A listing needs metrics, and leaves out a node that fails, so this
 * falls back to the group count in the status, which older builds lack.
 */
async function otherGroups(
  client: RaftClient,
  node: string,
  group: string,
  endpoints: readonly string[],
): Promise<{ readonly text: string; readonly areStopped: boolean } | undefined> {
  const { running, stopped } = await findAllGroups(client, [...new Set([node, ...endpoints])]);
  const names = [...new Set([...running.keys(), ...stopped.keys()])].filter((each) => each !== group);
  if (names.length > 0) return { text: groupsText(names), areStopped: !names.some((each) => running.has(each)) };
  const { id, groupCount } = await client.status(node);
  return groupCount === undefined ? undefined : { text: `all ${groupCount} groups of ${id}`, areStopped: false };
}
