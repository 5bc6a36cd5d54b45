import { membersOf } from '../../model/configuration.js';
import { InvalidArgumentError, RaftError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type { MemberChange } from '../../model/membership.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import type { Clock, Timer } from '../../ports/clock.js';
import type { Transport } from '../../ports/transport.js';
import type { RaftGroup } from '../group/group.js';

type Move = Extract<MemberChange, { type: 'move' }>;

/** A member that was reached at an address other than its configured one. */
interface Found {
  readonly address: string;
  /** The configured address at that time. If it changes, this record is stale. */
  readonly former: string;
}

const CHANGE_TIMEOUT_MS = 10_000;
/** The delay before a retry, such as when another change is in progress or the leader is not ready. */
const RETRY_MS = 1_000;

/**
 * Tracks members that were found at a new address, such as after a network was renumbered. If this node leads a group,
 * it updates the configuration, which clients and new members rely on.
 */
export class FoundMembers {
  readonly #clock: Clock;
  readonly #transport: Pick<Transport, 'isOpen'>;
  readonly #groups: ReadonlyMap<GroupId, RaftGroup>;
  readonly #found = new Map<GroupId, Map<NodeId, Found>>();
  readonly #changing = new Set<GroupId>();
  readonly #timers = new Set<Timer>();
  #closed = false;

  constructor(clock: Clock, groups: ReadonlyMap<GroupId, RaftGroup>, transport: Pick<Transport, 'isOpen'>) {
    this.#clock = clock;
    this.#transport = transport;
    this.#groups = groups;
  }

  /** Records that the transport reached a node, possibly this one, at `address` instead of its configured address. */
  add(host: NodeId, address: string): void {
    for (const [id, group] of this.#groups)
      for (const { id: node, address: former } of membersOf(group.consensusState.configuration)) {
        if (hostOfReplica(node) !== host || former === address) continue;
        const found = this.#found.get(id) ?? new Map<NodeId, Found>();
        this.#found.set(id, found.set(node, { address, former }));
        this.consider(id);
      }
  }

  /** Proposes the group's pending address changes if this node is its leader. */
  consider(id: GroupId): void {
    const group = this.#groups.get(id);
    if (this.#closed || group === undefined || this.#changing.has(id)) return;
    if (group.consensusState.role !== 'leader' || this.#moves(id, group).length === 0) return;
    this.#changing.add(id);
    void this.#change(id, group);
  }

  /** The address changes that are still needed. Drops stale records. */
  #moves(id: GroupId, group: RaftGroup): Move[] {
    const found = this.#found.get(id);
    if (found === undefined) return [];
    const members = new Map(membersOf(group.consensusState.configuration).map((member) => [member.id, member.address]));
    for (const [node, { former }] of found) if (members.get(node) !== former) found.delete(node);
    return [...found].map(([node, { address }]) => ({ type: 'move', id: node, address, found: true }));
  }

  async #change(id: GroupId, group: RaftGroup): Promise<void> {
    let failed = false;
    try {
      await this.#forgetReachable(id);
      const moves = this.#moves(id, group);
      if (moves.length > 0) await group.changeConfiguration(moves, { timeout: CHANGE_TIMEOUT_MS });
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      // A retry cannot fix an invalid change.
      if (error instanceof InvalidArgumentError) this.#found.delete(id);
      failed = true;
    }
    this.#changing.delete(id);
    if (!failed) this.consider(id);
    else if (!this.#closed) {
      const timer = this.#clock.setTimer(RETRY_MS, () => {
        this.#timers.delete(timer);
        this.consider(id);
      });
      this.#timers.add(timer);
    }
  }

  /**
   * Forgets members that respond at their configured address after all. A starting node may miss a dial there, and
   * respond to the next one elsewhere without having moved. Any other process at that address proves nothing. An
   * address at which another member was found needs no check.
   */
  async #forgetReachable(id: GroupId): Promise<void> {
    const found = this.#found.get(id) ?? new Map<NodeId, Found>();
    const taken = new Set([...found.values()].map(({ address }) => address));
    const checks = [...found].map(async ([node, entry]) => {
      const host = hostOfReplica(node);
      const isReachable = !taken.has(entry.former) && (await this.#transport.isOpen?.(entry.former, host)) === true;
      // The node may have been found again during the check.
      if (isReachable && found.get(node) === entry) found.delete(node);
    });
    await Promise.all(checks);
  }

  /** The group does not run here any more. */
  forget(id: GroupId): void {
    this.#found.delete(id);
  }

  close(): void {
    this.#closed = true;
    for (const timer of this.#timers) timer.cancel();
  }
}
