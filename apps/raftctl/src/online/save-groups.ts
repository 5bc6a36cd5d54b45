import { saveSnapshot } from '@lolraft/cli/backup/internal';
import { saveGroups } from '@lolraft/node/internal';
import { groupsText } from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP, InvalidArgumentError } from '@lolraft/raft-core';
import type { OnlineCall } from '../command.js';
import { findAllGroups } from './find-groups.js';
import { hasGroupsOption } from './members/all-groups.js';
import { runsGroups } from './members/group-restore.js';

type Saving = Parameters<typeof saveSnapshot>;

/**
 * `snapshot save` without `--group`, on nodes of `start` with the option `groups`.
 * @returns the exit code, or undefined if the snapshot of one node is the complete backup.
 */
export async function saveAllGroups(
  call: OnlineCall<{ readonly node?: string }>,
  [saving, file, readState]: [Saving[0], string, Saving[3]],
): Promise<number | undefined> {
  const { client, endpoints, options, terminal } = call;
  const { running, stopped } = await findAllGroups(client, options.node === undefined ? endpoints : [options.node]);
  const found = await Promise.all((running.get(DEFAULT_GROUP) ?? []).map((node) => hasGroupsOption(client, node)));
  // A failed listing must not pass for a cluster without groups.
  if (!(found.length === 0 && options.node === undefined ? await runsGroups(call) : found.includes(true)))
    return undefined;
  if (options.node === undefined) {
    const onGroup = (done: number, all: number): void => terminal.progress(`${done} of ${all} groups`);
    const warn = (text: string): void => terminal.note(`raftctl: warning: ${text}`);
    return await saveSnapshot(saving, file, (reading) => saveGroups(client, { ...reading, onGroup, warn }), readState);
  }
  const others = [...new Set([...running.keys(), ...stopped.keys()])].filter((group) => group !== DEFAULT_GROUP);
  if (others.length === 0) return undefined;
  throw new InvalidArgumentError(
    `this cluster also has ${groupsText(others)}, and one node saves one group: name that with --group, or save ` +
      'all groups without --node',
  );
}
