// How a node joins and leaves a group. It deletes a replica only if the group's log shows that it is no member.
import type { CallerOptions, RaftClient } from '@lolraft/raft-client';
import {
  AbortedError,
  DeadlineExceededError,
  type GroupId,
  InvalidArgumentError,
  type RaftHost,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { numberOfReplica, waitFor } from '@lolraft/raft-core/internal';
import { memberOn } from './decide.js';
import type { Replicas } from './replicas.js';
import type { Membership } from './report.js';

/** Milliseconds between two checks whether a new replica votes. */
const POLL_INTERVAL = 20;

export interface MoveDeps {
  readonly host: RaftHost;
  readonly replicas: Replicas;
  /** The client of the group. */
  readonly client: RaftClient;
  /** Fires when the call is aborted, or its time is over. */
  readonly ended: AbortSignal;
  /** The options of the next call, with the time that is left. */
  readonly remaining: () => CallerOptions & { readonly timeout: number };
}

/** @throws {RaftError} or the error of the app's factory. */
export async function join(deps: MoveDeps, id: GroupId): Promise<void> {
  const { host, replicas, client, remaining } = deps;
  const local = replicas.find(id);
  const { membership } = await client.status(undefined, remaining());
  const member = memberOn(membership, host.id);
  const isKept = member !== undefined && !isLost(deps, id, member);
  if (member !== undefined && !isKept)
    await client.changeMembership([{ type: 'remove', id: member.id }], { ...remaining(), expected: membership.index });
  const last = local === undefined ? host.removedReplica(id) : (local.replica ?? 0);
  const after = isKept ? undefined : last;
  const { replica } = await client.addReplica({ id: host.id, address: host.address }, { ...remaining(), after });
  if (local !== undefined && replica !== last) await replicas.remove(id);
  if (replicas.find(id) === undefined) await replicas.create(id, { initial: 'existing', replica }, deps.ended);
  await waitUntilVoter(deps, id);
}

/** Whether this node can never again run the replica that the group lists for it. */
function isLost({ host, replicas }: MoveDeps, id: GroupId, member: Membership['members'][number]): boolean {
  if (member.store !== undefined && member.store !== host.storeId) return true;
  const listed = numberOfReplica(member.id);
  const local = replicas.find(id);
  if (local === undefined) return listed <= (host.removedReplica(id) ?? -1);
  const stored = local.replica ?? 0;
  return listed < stored || (listed === stored && host.groups.get(id)?.failure?.code === 'STORE_REFUSED');
}

async function waitUntilVoter({ host, remaining }: MoveDeps, id: GroupId): Promise<void> {
  const group = host.groups.get(id);
  if (group === undefined)
    throw new InvalidArgumentError(`group ${id} is stopped on this node: mend its app, or call leaveGroup`);
  for (;;) {
    if (group.failure !== undefined) throw group.failure;
    const { id: own, membership, leader } = group.status();
    const votes = membership.members.some((member) => member.id === own && member.role === 'voter');
    if (votes && membership.committed && !membership.joint && leader !== undefined) return;
    const { signal, timeout } = remaining();
    if (signal?.aborted === true) throw new AbortedError('unknown', signal.reason);
    if (timeout <= 0) throw new DeadlineExceededError('unknown', `${host.id} has joined ${id}, but does not vote yet`);
    await waitFor(systemClock(), POLL_INTERVAL, signal);
  }
}

/** @throws {RaftError} */
export async function leave({ host, replicas, client, remaining }: MoveDeps, id: GroupId): Promise<void> {
  const { membership } = await client.status(undefined, remaining());
  const member = memberOn(membership, host.id);
  if (member !== undefined) {
    if (membership.members.every((each) => each === member || each.role === 'learner'))
      throw new InvalidArgumentError(
        `${host.id} is the only voter of group ${id}: call joinGroup on another node first, or end it by deleteGroup`,
      );
    await client.changeMembership([{ type: 'remove', id: member.id }], remaining());
  } else if (!membership.committed || membership.index < (host.groups.get(id)?.status().membership.index ?? 0))
    throw new UnavailableError(`the members of group ${id} are changing: try again`, 'not_applied');
  if (replicas.find(id) !== undefined) await replicas.remove(id);
}
