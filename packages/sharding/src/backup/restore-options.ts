import { groupId, type GroupOptions, type HostOptions } from '@lolraft/raft-core';
import { classifyStore, wasRestored } from '@lolraft/raft-core/internal';
import { warnings } from '../group/warnings.js';
import type { ShardRuntimeOptions } from '../host/shard-runtime-options.js';
import { joinShards } from './join-shards.js';

/** From plain JavaScript, the resources and the members may be missing. `RaftHost.start` reports that. */
type StartOptions = Pick<ShardRuntimeOptions, 'initial' | 'first' | 'restore' | 'app' | 'log'> &
  Partial<Pick<HostOptions, 'members' | 'storage' | 'transport' | 'snapshots'>>;
type RestoreOptions = Partial<Pick<HostOptions, 'groups' | 'cluster'>>;
type OptionsOfGroup = (group: string) => GroupOptions;

/**
 * The options that a `RaftHost` needs if several hosts bootstrap a service automatically from a backup. It starts with
 * the first group then. So the cluster id depends on the backup, and hosts with different ones never form one service.
 * @throws {RaftError} if the storage cannot be read. What the host was given is closed then, as by `RaftHost.start`.
 */
export async function restoreOptions(options: StartOptions, groupOptions: OptionsOfGroup): Promise<RestoreOptions> {
  try {
    return await findOptions(options, groupOptions);
  } catch (error) {
    await Promise.all([options.transport?.close(), options.storage?.close(), options.snapshots?.close()]);
    throw error;
  }
}

async function findOptions(
  { initial, members = [], first = 'main', restore, app, log, storage }: StartOptions,
  groupOptions: OptionsOfGroup,
): Promise<RestoreOptions> {
  const isOneOfSeveral =
    initial === 'new' && members.length > 1 && members.every(({ initialStore }) => initialStore === undefined);
  if (storage === undefined || (!isOneOfSeveral && restore === undefined)) return {};
  const warn = (text: string): void => warnings({ log })('restore', text);
  const stored = await storage.load();
  const { identity, removed = [] } = stored;
  if (identity === undefined || classifyStore(stored).kind === 'empty')
    return isOneOfSeveral && restore !== undefined
      ? { groups: { [first]: { ...groupOptions(first), restore: joinShards(restore, app, warn) } } }
      : {};
  if (restore !== undefined)
    warn(
      'the option restore is not used, because the storage has a service already. To restore the backup, start every ' +
        'initial member with a new folder. Otherwise, remove the option.',
    );
  // The backup is not read again. The log of the first group shows that there was one, unless the group has left.
  const mayBeRestored = restore !== undefined || removed.includes(groupId(first));
  return isOneOfSeveral && mayBeRestored && !wasRestored(stored) ? { cluster: { id: identity.cluster } } : {};
}
