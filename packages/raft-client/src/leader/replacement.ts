import type { MembershipStatus, NodeStatus, RaftError } from '@lolraft/raft-core';

/** A node of another cluster. */
interface Stranger {
  readonly error: RaftError;
  /** The addresses that its cluster has taken. */
  readonly addresses: readonly string[];
}

/**
 * Decides during a search for the leader whether the client's cluster was replaced, although some addresses are silent.
 * Silence proves nothing, because a node may restart. So both of these must hold:
 * - Each known address has been probed, and no node of the client's cluster has responded.
 * - Other clusters have the addresses of so many voters that the rest is no majority.
 *
 * Another cluster has the address at which its node responds. If it has a leader, it also has those of its members,
 * which a client behind a load balancer cannot dial.
 */
export class ReplacementDetector {
  /** The result of the last probe of each address. */
  readonly #probes = new Map<string, Stranger | 'silent' | 'own'>();
  /** The addresses of the old and of the new voters. They differ only during a change, when both need a majority. */
  #voterSets: readonly (readonly string[])[] = [];
  #membershipIndex = -1;

  /** Forgets the probes of the last search. */
  begin(): void {
    this.#probes.clear();
  }

  /** Takes the members that a node of the client's cluster reports, unless it has missed a change. */
  learnMembers({ index, committed, members }: MembershipStatus): void {
    if (index < this.#membershipIndex || members.length === 0) return;
    if (committed) this.#membershipIndex = index;
    this.#voterSets = ['outgoing', 'incoming'].map((side) =>
      members.filter(({ role }) => role === 'voter' || role === side).map(({ address }) => address),
    );
  }

  onOwnNode(address: string): void {
    this.#probes.set(address, 'own');
  }

  /** @param status is set if the node has sent one. */
  onFailure(address: string, error: RaftError, status: NodeStatus | undefined): void {
    if (error.code !== 'IDENTITY_MISMATCH') {
      this.#probes.set(address, 'silent');
      return;
    }
    const members = status?.leader === undefined ? [] : status.membership.members.map((member) => member.address);
    this.#probes.set(address, { error, addresses: [address, ...members] });
  }

  /** The error of a node of another cluster, if the client's own was replaced. */
  check(addresses: readonly string[]): RaftError | undefined {
    const probes = addresses.map((address) => this.#probes.get(address));
    if (probes.some((probe) => probe === undefined || probe === 'own')) return undefined;
    const strangers = probes.filter((probe) => typeof probe === 'object');
    const taken = new Set(strangers.flatMap((stranger) => stranger.addresses));
    const hasMajority = (voters: readonly string[]): boolean =>
      2 * voters.filter((address) => !taken.has(address)).length > voters.length;
    return this.#voterSets.every(hasMajority) ? undefined : strangers[0]?.error;
  }
}
