import type { MembershipStatus } from '@lolraft/raft-core';

/** @limit Addresses that a client remembers besides its `endpoints`. Beyond it, the oldest is evicted. */
const MAX_LEARNED = 64;

/** The addresses of the client from which the client of another group was made. */
export interface ParentAddresses {
  readonly book: AddressBook;
  /** Has the connected nodes report the members of the parent's group to `book`. Never rejects. */
  refresh(): Promise<void>;
}

/** The known node addresses: configured by the user, or learned from nodes. */
export class AddressBook {
  #configured: readonly string[];
  readonly #parent: ParentAddresses | undefined;
  readonly #learned = new Set<string>();
  /** The index of the newest committed configuration seen. */
  #membershipIndex = -1;
  /** The addresses that the members advertise. */
  #memberAddresses: ReadonlySet<string> | undefined;

  constructor(configured: readonly string[], parent?: ParentAddresses) {
    this.#configured = configured;
    this.#parent = parent;
  }

  /**
   * Call it when no known node can serve a call. A group may run only on nodes that the parent has yet to learn.
   * @param then gets whether there are new addresses. Without a parent, it is called at once.
   */
  findMore(then: (hasMore: boolean) => void): void {
    const known = this.all;
    if (this.#parent === undefined) then(false);
    else void this.#parent.refresh().then(() => then(this.all.some((address) => !known.includes(address))));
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
    const own = [...this.#configured, ...this.#learned];
    return this.#parent === undefined ? own : [...new Set([...own, ...this.#parent.book.all])];
  }
}
