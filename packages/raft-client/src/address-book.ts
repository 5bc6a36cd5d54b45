import type { MembershipStatus } from '@lolraft/raft-core';

/** The limit on learned addresses. Beyond it, the oldest is evicted. */
const MAX_LEARNED = 64;

/** The known node addresses: configured by the user, or learned from nodes. */
export class AddressBook {
  #given: readonly string[];
  readonly #learned = new Set<string>();
  /** The index of the newest committed configuration seen. */
  #membership = -1;
  /** The addresses that the members advertise. */
  #ofMembers: ReadonlySet<string> | undefined;

  constructor(given: readonly string[]) {
    this.#given = given;
  }

  /** Replaces the configured addresses. */
  give(addresses: readonly string[]): void {
    this.#given = [...new Set(addresses)];
    for (const address of addresses) this.#learned.delete(address);
  }

  learn(address: string): void {
    if (address === '' || this.#given.includes(address)) return;
    // Reinsert the address as the newest.
    this.#learned.delete(address);
    this.#learned.add(address);
    if (this.#learned.size > MAX_LEARNED) for (const oldest of this.#learned) return void this.#learned.delete(oldest);
  }

  /** Learns the members that a node reports. A newer committed configuration replaces all learned addresses. */
  learnMembers({ index, committed, members }: MembershipStatus): void {
    // The reporting node has missed a change.
    if (index < this.#membership) return;
    if (committed && index > this.#membership) {
      this.#membership = index;
      this.#learned.clear();
    }
    for (const { address } of members) this.learn(address);
    if (members.length > 0) this.#ofMembers = new Set(members.map(({ address }) => address));
  }

  /**
   * Whether a configured address belongs to no member, like a load balancer's. It may reach a different node each
   * time.
   */
  isShared(address: string): boolean {
    return this.#ofMembers !== undefined && !this.#ofMembers.has(address) && this.#given.includes(address);
  }

  /** Configured addresses come first. */
  get all(): string[] {
    return [...this.#given, ...this.#learned];
  }
}
