import type { MembershipStatus } from '@lolraft/raft-core';

/** Addresses that were learned and not given; the oldest one makes room. */
const MAX_LEARNED = 64;

/** Where nodes may be: as the user said, and as nodes said of each other. */
export class AddressBook {
  #given: readonly string[];
  readonly #learned = new Set<string>();
  /** Of the newest committed configuration that was heard of. */
  #membership = -1;
  /** Where the members themselves say that they are. */
  #ofMembers: ReadonlySet<string> | undefined;

  constructor(given: readonly string[]) {
    this.#given = given;
  }

  /** Replaces the given addresses. */
  give(addresses: readonly string[]): void {
    this.#given = [...new Set(addresses)];
    for (const address of addresses) this.#learned.delete(address);
  }

  learn(address: string): void {
    if (address === '' || this.#given.includes(address)) return;
    // Again the youngest.
    this.#learned.delete(address);
    this.#learned.add(address);
    if (this.#learned.size > MAX_LEARNED) for (const oldest of this.#learned) return void this.#learned.delete(oldest);
  }

  /** The members as a node knows them; a newer configuration, once it is committed, has those forgotten that are gone. */
  learnMembers({ index, committed, members }: MembershipStatus): void {
    // Of a node that has missed a change.
    if (index < this.#membership) return;
    if (committed && index > this.#membership) {
      this.#membership = index;
      this.#learned.clear();
    }
    for (const { address } of members) this.learn(address);
    if (members.length > 0) this.#ofMembers = new Set(members.map(({ address }) => address));
  }

  /** Whether it is no member's own address, as that of a service or a balancer is not: it may lead to another node each time. */
  isShared(address: string): boolean {
    return this.#ofMembers !== undefined && !this.#ofMembers.has(address) && this.#given.includes(address);
  }

  /** The given ones first. */
  get all(): string[] {
    return [...this.#given, ...this.#learned];
  }
}
