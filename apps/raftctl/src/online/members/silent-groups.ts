import { GroupCensus } from '@lolraft/node/internal';
import type { RaftClient } from '@lolraft/raft-client';
import { RaftError, UnavailableError } from '@lolraft/raft-core';

/**
 * Refuses to retire a node that does not respond, if a group may exist only there. The other nodes know the names of
 * all groups, but not the members of those that they do not run.
 * @param running the groups that the responding nodes run.
 * @throws {RaftError}
 */
export async function refuseSilentGroups(
  client: RaftClient,
  leaving: readonly string[],
  running: ReadonlyMap<string, unknown>,
): Promise<void> {
  if (leaving.length === 0) return;
  const census = await GroupCensus.open(client);
  const names = await census.names();
  const silent = leaving.filter((id) => census.silent.includes(id) && !census.withoutGroups.includes(id));
  if (silent.length === 0) return;
  const doubtful: string[] = [];
  for (const name of names.filter((each) => !running.has(each)))
    try {
      await census.fateOf(name);
    } catch (error) {
      if (!(error instanceof UnavailableError)) throw error;
      doubtful.push(name);
    }
  if (doubtful.length > 0)
    throw new RaftError(
      'QUORUM_AT_RISK',
      `${silent.join(', ')} does not respond, so nothing was changed. It may have the only copy of these groups: ` +
        `${doubtful.join(', ')}. Start that node, and repeat the command. End a group that was lost earlier by ` +
        'deleteGroup. To give up all of them, pass --drop-groups to "raftctl remove", "replace" or "renew"',
    );
}
