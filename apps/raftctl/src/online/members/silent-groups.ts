import { GroupCensus } from '@lolraft/node/internal';
import { RaftError, UnavailableError } from '@lolraft/raft-core';
import type { OnlineCall } from '../../command.js';

/**
 * Refuses to retire a node that does not respond, if a group may exist only there. The other nodes know the names of
 * all groups, but not the members of those that they do not run.
 * @param running the groups that the responding nodes run.
 * @param dropsGroups whether the operator gives such groups up. They are only named then.
 * @throws {RaftError}
 */
export async function checkSilentGroups(
  { client, terminal }: OnlineCall,
  leaving: readonly string[],
  running: ReadonlyMap<string, unknown>,
  dropsGroups: boolean,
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
  if (doubtful.length === 0) return;
  if (dropsGroups)
    terminal.note(
      `raftctl: warning: this gives up these groups: ${doubtful.join(', ')}. Keep the directory of ` +
        `${silent.join(', ')}, and start no node on it. End each group by deleteGroup once you no longer need it`,
    );
  else
    throw new RaftError(
      'QUORUM_AT_RISK',
      `${silent.join(', ')} does not respond, so nothing was changed. It may have the only copy of these groups: ` +
        `${doubtful.join(', ')}. If its directory is intact, start it on that. End a group that is lost by ` +
        'deleteGroup. To give up all of them, pass --drop-groups to "raftctl remove", "replace", "renew" or "change"',
    );
}
