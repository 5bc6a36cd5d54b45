import { AppError, type Member } from '@lolraft/raft-core';
import { eraOf, membersOf } from '@lolraft/raft-core/internal';
import type { InspectedHost, InspectedReplica } from './host-state.js';

export const RECOVERY_REFUSED = 'RECOVERY_REFUSED';

export function refuseRecovery(why: string): never {
  throw new AppError(RECOVERY_REFUSED, why);
}

export interface Survivor<Host = InspectedHost> extends InspectedReplica {
  readonly host: Host;
}

export function hasData({ lastIndex, failure }: InspectedReplica): boolean {
  return lastIndex > 0 && failure !== 'REMOVED';
}

export function replicasWithData<Host extends InspectedHost>(hosts: readonly Host[], group: string): Survivor<Host>[] {
  return hosts.flatMap((host) =>
    host.replicas.filter((each) => each.group === group && hasData(each)).map((each) => ({ ...each, host })),
  );
}

/** The hosts that are not declared lost. @throws {AppError} if there is none. */
export function undeclared<Host extends InspectedHost>(hosts: readonly Host[], lost: readonly string[]): Host[] {
  const survivors = hosts.filter((host) => !lost.includes(host.id));
  if (survivors.length === 0)
    refuseRecovery(`only ${hosts.map(({ id }) => id).join(', ')} respond, and are declared lost`);
  return survivors;
}

/**
 * @param used The hosts that may have data.
 * @param hosts The responding hosts that take part.
 * @throws {AppError} if a host is silent but not declared lost, or declared but connected.
 */
export function checkDeclared(
  responding: readonly InspectedHost[],
  used: readonly string[],
  lost: readonly string[],
  hosts: readonly InspectedHost[] = responding,
): void {
  const responds = (id: string): boolean => responding.some((host) => host.id === id);
  const silent = [...new Set(used)].filter((id) => !responds(id) && !lost.includes(id));
  if (silent.length > 0)
    refuseRecovery(
      `no response from ${silent.join(', ')}, which may have newer data. If one runs at a new address, ` +
        'name that in the endpoints. Start each of the others, or declare it lost too',
    );
  // A survivor that lags does not know the members that were added since.
  for (const { id, peers } of hosts) {
    const unseen = peers.find((peer) => !responds(peer) && !lost.includes(peer));
    if (unseen !== undefined)
      refuseRecovery(`${unseen} is connected to ${id}, and may have newer data: add its address to the endpoints`);
  }
  for (const id of lost) {
    const witness = responds(id) ? undefined : hosts.find(({ peers }) => peers.includes(id));
    if (witness !== undefined) refuseRecovery(`${id} is not lost: it is connected to ${witness.id}`);
  }
}

/** Chooses the replica from which a group would go on. @throws {AppError} if that could lose data needlessly. */
export function assessReplicas<Host extends InspectedHost>(
  id: string,
  all: readonly Survivor<Host>[],
  lost: readonly string[],
): { readonly hasMajority: boolean; readonly newest: Survivor<Host> | undefined } {
  const working = all.filter(({ failure }) => failure === undefined);
  const [newest] = working.toSorted((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  if (newest !== undefined && working.some((each) => hasReplaced(each, newest)))
    refuseRecovery(
      `an earlier recovery has replaced group ${id} on ${newest.host.id}: stop that host, and declare it lost`,
    );
  const { voters = [], outgoing = [] } = newest?.configuration ?? {};
  // A replica that an interrupted recovery has moved to another era votes for none of the others.
  const era = eraOf(newest?.lastTerm ?? 0);
  const voting = working.filter(({ term, lastTerm }) => eraOf(term) === era && eraOf(lastTerm) === era);
  const isAlive = ({ id: member, store }: Member): boolean =>
    voting.some((each) => each.id === member && (store ?? each.host.store) === each.host.store);
  const isMajority = (half: readonly Member[]): boolean => 2 * half.filter(isAlive).length > half.length;
  const hasMajority = isMajority(voters) && (outgoing.length === 0 || isMajority(outgoing));
  if (!hasMajority) {
    const declared = all.find(({ host }) => lost.includes(host.id));
    if (declared !== undefined)
      refuseRecovery(
        `${declared.host.id} is not lost: it responds, and has data of group ${id}. ` +
          'Repeat the recovery without declaring it',
      );
    const stopped = all.find(({ failure }) => failure !== undefined);
    if (stopped !== undefined && (newest === undefined || isNewer(stopped, newest)))
      refuseRecovery(
        `the newest replica of group ${id} has stopped on ${stopped.host.id} (${stopped.failure ?? ''}): ` +
          'repair that host and restart it, or stop it and declare it lost too',
      );
  }
  return { hasMajority, newest };
}

/**
 * Whether a recovery has replaced a replica with `successor`. A group that was recovered without a survivor may have
 * lower terms than its old members, which never knew it.
 */
function hasReplaced(successor: InspectedReplica, { id, configuration }: InspectedReplica): boolean {
  const known = [...membersOf(configuration).map((member) => member.id), ...(configuration.removed ?? [])];
  return successor.configuration.removed?.includes(id) === true && !known.includes(successor.id);
}

function isNewer(a: InspectedReplica, b: InspectedReplica): boolean {
  return (a.lastTerm - b.lastTerm || a.lastIndex - b.lastIndex) > 0;
}
