import type { MembershipStatus } from '@lolraft/raft-core';

/** @limit Addresses that a client remembers besides its `endpoints`. Beyond it, the oldest is evicted. */
const MAX_LEARNED = 64;

/** The known node addresses: configured by the user, or learned from nodes. */
export class AddressBook {
  #configured: readonly string[];
  readonly #learned = new Set<string>();
  /** The index of the newest committed configuration seen. */
  #membershipIndex = -1;
  /** The addresses that the members advertise. */
  #memberAddresses: ReadonlySet<string> | undefined;

  constructor(configured: readonly string[]) {
    this.#configured = configured;
  }

  /** Replaces the configured addresses. */
  configure(addresses: readonly string[]): void {
    this.#configured = [...new Set(addresses)];
    for (const address of addresses) this.#learned.delete(address);
  }

  learn(address: string): void {
    if (address === '' || this.#configured.includes(address)) return;
    // Reinsert the address as the newest.
    this.#learned.delete(address);
    this.#learned.add(address);
    if (this.#learned.size > MAX_LEARNED) for (const oldest of this.#learned) return void this.#learned.delete(oldest);
  }

  /** Learns the members that a node reports. A newer committed configuration replaces all learned addresses. */
  learnMembers({ index, committed, members }: MembershipStatus): void {
    // The reporting node has missed a change.
    if (index < this.#membershipIndex) return;
    if (committed && index > this.#membershipIndex) {
      this.#membershipIndex = index;
      this.#learned.clear();
    }
    for (const { address } of members) this.learn(address);
    if (members.length > 0) this.#memberAddresses = new Set(members.map(({ address }) => address));
  }

  /**
   * Whether a configured address belongs to no member, like a load balancer's. It may reach a different node each
   * time.
   */
  isShared(address: string): boolean {
    return (
      this.#memberAddresses !== undefined && !this.#memberAddresses.has(address) && this.#configured.includes(address)
    );
  }

  /** Configured addresses come first. */
  get all(): string[] {
    return [...this.#configured, ...this.#learned];
  }
}
