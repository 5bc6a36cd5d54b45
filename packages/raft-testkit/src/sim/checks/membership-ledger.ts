import type { Configuration, NodeId } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica, findMember, membersOf } from '@lolraft/raft-core/internal';

/** Tracks and checks the committed configurations of a group. */
export class MembershipLedger {
  /** The ids for which an administrator has requested an `add` or a `replace`. */
  readonly requested = new Set<string>();
  /** The stores that no renewal may displace, because they are not lost. */
  readonly intact = new Set<string>();
  /** The stores that have run only with a revoked certificate. */
  readonly revoked = new Set<string>();
  readonly #violate: (rule: string, what: string) => void;
  readonly #removed = new Set<string>();
  /** The seats of removed members. Each entry has an id and a store. */
  readonly #removedSeats = new Set<string>();
  /** The highest replica number that each host has had. */
  readonly #numbers = new Map<string, number>();
  #committed: Configuration | undefined;
  /** The index of the last committed configuration. */
  index = 0;

  constructor(violate: (rule: string, what: string) => void) {
    this.#violate = violate;
  }

  /** Checks the next committed configuration against rules 11, 19 and 20. */
  commits(index: number, configuration: Configuration): void {
    const { removed = [] } = configuration;
    const fail = (what: string): void => this.#violate('removed for ever', `configuration ${index} ${what}`);
    for (const { id, store } of membersOf(configuration)) {
      if (this.#removed.has(id) && !this.requested.has(id)) fail(`has ${id} again`);
      if (this.wasRemoved(id, store ?? '')) fail(`binds ${id} to its removed store`);
      if (this.revoked.has(store ?? ''))
        this.#violate('revocation', `configuration ${index} binds ${id}, whose certificate is older than its removal`);
    }
    for (const { id, store } of this.#committed === undefined ? [] : membersOf(this.#committed)) {
      const member = findMember(configuration, id);
      if (member === undefined) {
        if (!removed.includes(id)) fail(`drops ${id} without recording its removal`);
        if (store !== undefined) this.#removedSeats.add(`${id} ${store}`);
      } else if (store !== undefined && member.store !== store && this.intact.has(store))
        this.#violate('renewal', `configuration ${index} displaces the store of ${id}, which is not lost`);
    }
    this.#checkNumbers(index, configuration);
    if (configuration.clusterVersion < this.clusterVersion)
      this.#violate('cluster version', `configuration ${index} lowers it from ${this.clusterVersion}`);
    if ((configuration.appVersion ?? 0) < (this.#committed?.appVersion ?? 0)) fail('lowers the version of the app');
    for (const id of removed) this.#removed.add(id);
    this.#committed = configuration;
    this.index = index;
  }

  /** The committed cluster version. 0 before the first commit. */
  get clusterVersion(): number {
    return this.#committed?.clusterVersion ?? 0;
  }

  /** Rule 19: a member that joins with a number has a higher one than its host has ever had. */
  #checkNumbers(index: number, configuration: Configuration): void {
    for (const { id } of membersOf(configuration)) {
      const [host, replica] = [hostOfReplica(id), numberOfReplica(id)];
      if (replica === 0 || (this.#committed && findMember(this.#committed, id)) !== undefined) continue;
      const highest = this.#numbers.get(host) ?? 0;
      if (replica <= highest) this.#violate('replica numbers', `configuration ${index} adds ${id} after ${highest}`);
      this.#numbers.set(host, replica);
    }
  }

  /** Whether the id was ever removed; with `store`, while it was bound to that one. */
  wasRemoved(id: string, store?: string): boolean {
    return store === undefined ? this.#removed.has(id) : this.#removedSeats.has(`${id} ${store}`);
  }

  /** Whether the store must be emptied before the id returns. It may have been removed before it was bound. */
  refuses(id: string, store: string): boolean {
    const removals = this.#committed?.removals ?? [];
    return this.wasRemoved(id, store) || removals.some((each) => each.id === id && each.store === store);
  }

  /** Whether a committed removal of the id is at least a second later than its certificate. */
  revokes(id: string, certificateDate = Infinity): boolean {
    return this.#committed?.removals?.some((each) => each.id === id && each.time - certificateDate >= 1_000) ?? false;
  }

  /** Whether the last committed configuration binds the id to this store. */
  binds(id: NodeId, store: string): boolean {
    return this.#committed !== undefined && findMember(this.#committed, id)?.store === store;
  }
}
