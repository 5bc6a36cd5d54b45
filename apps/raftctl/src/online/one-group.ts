// What a command says if it acts on one of several groups. Without `--group`, it could seem to cover them all.
import { groupsText } from '@lolraft/raft-client/internal';
import type { OnlineCall } from '../command.js';
import { findAllGroups } from './find-groups.js';
import { hasShards } from './shards/has-shards.js';

/** Notes that a command shows or sets something of only one group, with or without shards. */
export async function noteOneGroup(call: OnlineCall): Promise<void> {
  const { connection, namedGroup, json, terminal } = call;
  if (namedGroup !== undefined) return;
  if (!(await hasShards(connection))) await noteOtherGroups(call);
  else if (!json) terminal.note(`raftctl: this is only about group ${connection.group}: name another one with --group`);
}

/**
 * Names the other groups of nodes without shards. It does so with --json too, because a script that overlooks them
 * leaves them without a member or an upgrade.
 * @param what Begins the sentence.
 */
export async function noteOtherGroups(call: OnlineCall, what = 'this is only about'): Promise<void> {
  const { client, connection, endpoints, namedGroup, terminal } = call;
  if (namedGroup !== undefined) return;
  const { running, stopped } = await findAllGroups(client, endpoints);
  const others = [...new Set([...running.keys(), ...stopped.keys()])].filter((group) => group !== connection.group);
  if (others.length === 0 || !running.has(connection.group) || (await hasShards(connection))) return;
  terminal.note(
    `raftctl: ${what} group ${connection.group}, not ${groupsText(others)}: repeat it with --group for each`,
  );
}
