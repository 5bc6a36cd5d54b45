import { type Clock, type Configuration, groupId, type Member, type RaftHost } from '@lolraft/raft-core';
import { hostOfReplica, waitFor } from '@lolraft/raft-core/internal';
import type { DirectoryClient, DirectoryClientOptions } from '../client/directory-client.js';
import { DIRECTORY } from '../directory/directory-app.js';
import type { MoveStatus } from '../group/orders.js';
import { recover } from './recover.js';

export interface SettleForkOptions {
  readonly host: Pick<RaftHost, 'id' | 'address' | 'groups'>;
  readonly directory: Pick<DirectoryClient, 'known'>;
  /** The move status of each shard on this host. */
  readonly standings: () => readonly MoveStatus[];
  readonly caller: Omit<DirectoryClientOptions, 'endpoints'> & { readonly clock: Clock };
  /** Milliseconds between two attempts. */
  readonly interval: number;
  readonly signal: AbortSignal;
  readonly onTrouble: ((what: string, error: unknown) => void) | undefined;
}

/**
 * Finishes the recovery that `forkCommands` began: it decides from the groups' logs which group serves each key. It
 * serves no missing range and forces no group, because only an administrator may accept data loss. It does nothing for
 * any other map, or once a group of the host has another voter.
 */
export async function settleFork(options: SettleForkOptions): Promise<void> {
  const { host, directory, standings, caller, interval, signal, onTrouble } = options;
  while (!signal.aborted) {
    const { epoch, forked = 0 } = directory.known;
    const unsettled = standings().filter(({ last }) => last < forked);
    if ((epoch > 0 && unsettled.length === 0) || otherHosts(host, (each) => each.voters).length > 0) return;
    const isLeader = host.groups.get(groupId(DIRECTORY))?.isLeader === true;
    if (isLeader && unsettled.some(({ halted }) => halted?.isForced === true))
      try {
        // The new members of the cluster have no data yet, so the recovery does not wait for them.
        const settling = { hosts: otherHosts(host, (each) => each.learners), onlySettles: true } as const;
        const { unavailable, map } = await recover({ ...caller, endpoints: [host.address] }, settling, signal);
        // A split may have begun meanwhile. Its source waits until the new group has a leader.
        if (!unavailable.some(({ group }) => map?.groups[group]?.hosts.includes(host.id))) return;
      } catch (error) {
        if (!isAborted(signal)) onTrouble?.('the recovery of the shards', error);
      }
    await waitFor(caller.clock, interval, signal);
  }
}

function otherHosts(
  { id, groups }: SettleForkOptions['host'],
  membersIn: (configuration: Configuration) => readonly Member[],
): string[] {
  const members = [...groups.values()].flatMap(({ configuration }) => membersIn(configuration));
  return [...new Set(members.map((member) => hostOfReplica(member.id) as string))].filter((each) => each !== id);
}

/** Reads `aborted` in a function, because the compiler does not know that an `await` can change it. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
