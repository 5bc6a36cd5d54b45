import {
  DEFAULT_GROUP,
  InvalidArgumentError,
  type Member,
  MethodNotFoundError,
  nodeId,
  UnavailableError,
} from '@lolraft/raft-core';
import { eraOf, hostOfReplica, findMember, membersOf } from '@lolraft/raft-core/internal';
import { isRemoteFailure } from '../calls/remote-failure.js';
import type { RaftClient } from '../raft-client.js';
import { findHosts, type HostSearch, INSPECT_TIMEOUT } from './find-hosts.js';
import type { InspectedHost } from './host-state.js';
import {
  assessReplicas,
  checkDeclared,
  refuseRecovery,
  replicasWithData,
  type Survivor,
  undeclared,
} from './losses.js';
import { callRecovery, type FenceRequest } from './recovery-service.js';

type Client = Pick<RaftClient, 'call'>;

/** How a group of a cluster without shards goes on. */
export interface GroupRecovery {
  readonly newest: Survivor;
  /** The other members that stay. */
  readonly others: readonly Survivor[];
  readonly removed: readonly (Member & { readonly isVoter: boolean })[];
  /** Whether the removed members return at once, as learners without a store. */
  readonly keepsMembers: boolean;
}

/** Whether the first endpoint that responds has `groupRecoveryService`. @throws {UnavailableError} if none does. */
export function recoversGroups(client: Client, endpoints: readonly string[]): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const probes = endpoints.map(async (address) => {
      try {
        await callRecovery(client, address, 'Inspect', null, INSPECT_TIMEOUT);
        resolve(true);
      } catch (error) {
        if (error instanceof MethodNotFoundError) resolve(false);
        else if (!isRemoteFailure(error)) throw error;
      }
    });
    Promise.all(probes).then(
      () => reject(new UnavailableError(`no host responds at ${endpoints.join(', ')}`, 'not_applied')),
      reject,
    );
  });
}

/**
 * Finds the groups without a majority, and changes nothing. It keeps no state, so it also continues an interrupted run.
 * @throws {AppError} if the hosts contradict the declaration, or there is nothing to recover.
 */
export async function planGroupRecoveries(
  client: Client,
  endpoints: readonly string[],
  lost: readonly string[],
  group: string | undefined,
  keepsMembers = false,
): Promise<GroupRecovery[]> {
  const ids = lost.map(nodeId);
  const search: HostSearch<InspectedHost> = {
    inspect: (address, timeout) => callRecovery(client, address, 'Inspect', null, timeout),
    addressesOf: ({ replicas }) =>
      replicas.flatMap((each) => membersOf(each.configuration).map(({ address }) => address)),
  };
  const silent = new Set<string>();
  // Only this inspection waits for dead hosts, so the next one sees all hosts at about the same time.
  await findHosts(search, endpoints, silent);
  const hosts = await findHosts(search, endpoints, silent);
  const names = new Set(undeclared(hosts, lost).flatMap(({ replicas }) => replicas.map((each) => each.group)));
  if (group !== undefined && !names.has(group)) throw new InvalidArgumentError(`there is no group ${group}`);
  const groups = (group === undefined ? [...names] : [group]).map((id) => {
    const all = replicasWithData(hosts, id);
    checkOneCluster(all);
    const { hasMajority, newest } = assessReplicas(id, all, lost);
    return {
      all,
      hasMajority,
      newest:
        newest ?? refuseRecovery(`no host that responds has data of group ${id}: ask another one, or restore a backup`),
    };
  });
  const configurations = groups.map(({ newest }) => newest.configuration);
  const members = configurations.flatMap(membersOf).map(({ id }) => hostOfReplica(id));
  const unknown = ids.filter(
    (id) => !members.includes(id) && !configurations.some((each) => each.removed?.map(hostOfReplica).includes(id)),
  );
  if (unknown.length > 0) refuseRecovery(`the cluster has no member ${unknown.join(', ')}`);
  checkDeclared(hosts, members, lost);
  const due = groups.filter(({ hasMajority }) => !hasMajority);
  if (due.length > 0) return due.map(({ newest, all }) => planGroup(newest, all, lost, keepsMembers));
  const gone = ids.filter((id) => !members.includes(id));
  const hasEnded = gone.length > 0 && groups.some(({ newest }) => eraOf(newest.lastTerm) > 0);
  return refuseRecovery(
    `${group === undefined ? 'each group' : `group ${group}`} has a majority: there is nothing to recover` +
      (hasEnded ? `. The last recovery has ended. Start ${gone.join(', ')} empty, and run "raftctl add" for each` : ''),
  );
}

/** Refuses replicas of two clusters. Members that lose their disks together may bootstrap a second with the same id. */
function checkOneCluster(all: readonly Survivor[]): void {
  const storeIn = ({ configuration }: Survivor, { id }: Survivor): string | undefined =>
    findMember(configuration, id)?.store;
  const refuses = (a: Survivor, b: Survivor): boolean =>
    (storeIn(a, b) ?? b.host.store) !== b.host.store &&
    storeIn(b, b) === b.host.store &&
    storeIn(b, a) !== a.host.store;
  for (const a of all)
    for (const b of all)
      if (a.host.cluster !== b.host.cluster || refuses(a, b))
        refuseRecovery(
          `${a.id} and ${b.id} belong to different clusters. Stop the hosts that have lost their disks and begun a ` +
            'second one, and declare them lost',
        );
}

function planGroup(
  newest: Survivor,
  all: readonly Survivor[],
  lost: readonly string[],
  keepsMembers: boolean,
): GroupRecovery {
  const { configuration, group } = newest;
  const members = membersOf(configuration).filter(({ id }) => id !== newest.id);
  const survivorOf = ({ id, store }: Member): Survivor =>
    all.find((each) => each.id === id && each.host.store === store && each.failure === undefined) ??
    refuseRecovery(
      `${id} responds, but has no working replica of group ${group}: ` +
        (group === DEFAULT_GROUP ? '' : `if that group has ended, call removeGroup on ${newest.host.id}. Otherwise `) +
        'repair it, or stop it and declare it lost too',
    );
  const isLost = ({ id }: Member): boolean => lost.includes(hostOfReplica(id));
  return {
    newest,
    keepsMembers,
    others: members.filter((member) => !isLost(member)).map(survivorOf),
    removed: members
      .filter(isLost)
      .map((member) => ({ ...member, isVoter: member.promoting === true || !configuration.learners.includes(member) })),
  };
}

/** Runs a plan. Unsafe: see `RaftHost.recoverGroup`. @throws {UnavailableError} if a log has changed since the plan. */
export async function recoverGroup(client: Client, recovery: GroupRecovery, timeout: number): Promise<void> {
  const { newest, others, keepsMembers } = recovery;
  const term = Math.max(newest.term, ...others.map((each) => each.term));
  const seen = ({ group, lastIndex, lastTerm }: Survivor): FenceRequest => ({ group, lastIndex, lastTerm, term });
  const survivors = await Promise.all(
    others.map((each) => callRecovery(client, each.host.address, 'Fence', seen(each), timeout)),
  );
  await callRecovery(client, newest.host.address, 'Force', { ...seen(newest), survivors, keepsMembers }, timeout);
}
