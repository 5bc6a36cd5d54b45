import type { Clock, InvokeRequest, NodeStatus, ServiceRequest } from '@lolraft/raft-core';
import type { Link } from './link.js';

/** What a node passes on to the leader, if it is told to (`forward`). */
const PASSED_ON: ReadonlySet<ServiceRequest['type']> = new Set<ServiceRequest['type']>([
  'write',
  'session',
  'changeMembership',
  'transferLeadership',
]);
/** Stands for all types of `PASSED_ON`: a node forwards all of them or none. */
const FORWARDED = '';
/** Milliseconds until somebody is asked again to pass calls on, after a node has refused to. */
const REFUSAL_TIME = 3_000;

/** As much of a request as decides whether the stand-in may get it. */
export type LeaderRequest = Pick<InvokeRequest, 'type' | 'service' | 'method'> | { readonly type: OtherType };
type OtherType = Exclude<ServiceRequest['type'], 'invoke'>;

/** Requests of one kind are all taken by a stand-in, or all refused. Undefined: only the leader takes it. */
function kindOf(request: LeaderRequest): string | undefined {
  if (request.type === 'invoke') return `${request.service}/${request.method}`;
  return PASSED_ON.has(request.type) ? FORWARDED : undefined;
}

/**
 * The node that takes calls in place of a leader whose own address is out of reach, as names of a cluster are outside of it: one that
 * is connected with the leader. It answers reads by itself, and passes writes on if it is told to.
 * Each method of a service is tried there too: the node may serve it, forward it, or refuse it.
 */
export class StandIn {
  readonly #clock: Clock;
  /** Addresses that could not be dialled the last time. */
  readonly #outOfReach = new Set<string>();
  /** Nodes that are connected with the leader, and its address, as far as this search knows. */
  readonly #candidates = new Map<Link, string>();
  /** When a node refused each kind of request: the others are set up alike. */
  readonly #refusedAt = new Map<string, number>();
  #link: Link | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get exists(): boolean {
    return this.#link?.isGood === true;
  }

  /** Whether somebody is connected with a leader that cannot be dialled from here. */
  get isNeeded(): boolean {
    return [...this.#candidates.values()].some((leader) => this.#outOfReach.has(leader));
  }

  /** Where a request can go that is meant for the leader. */
  for(request: LeaderRequest): Link | undefined {
    const link = this.#link;
    if (link?.isGood !== true) return undefined;
    if (request.type === 'query') return link;
    const kind = kindOf(request);
    return kind === undefined || this.#refusedAt.has(kind) ? undefined : link;
  }

  /** A node knows who leads, and did not pass a call on. @returns whether it was asked to as the stand-in. */
  refused(link: Link, request: LeaderRequest): boolean {
    const kind = kindOf(request);
    if (link !== this.#link || kind === undefined) return false;
    this.#refusedAt.set(kind, this.#clock.now());
    return true;
  }

  /** A search begins, at these addresses. */
  begin(addresses: readonly string[]): void {
    this.#candidates.clear();
    for (const address of this.#outOfReach) if (!addresses.includes(address)) this.#outOfReach.delete(address);
  }

  dialled(address: string, isReached: boolean): void {
    if (isReached) this.#outOfReach.delete(address);
    else this.#outOfReach.add(address);
  }

  /** What a node says that does not lead. */
  heard(link: Link, { leader, leaderAddress, peers }: NodeStatus): void {
    const isConnected = peers.some(({ id, connected }) => id === leader && connected);
    if (isConnected && leaderAddress !== undefined) this.#candidates.set(link, leaderAddress);
    else this.#candidates.delete(link);
  }

  /** Chooses a node if there is none. @returns whether more can be sent than before. */
  choose(): boolean {
    const { size } = this.#refusedAt;
    for (const [kind, at] of this.#refusedAt) if (this.#clock.now() - at >= REFUSAL_TIME) this.#refusedAt.delete(kind);
    if (this.exists) return this.#refusedAt.size < size;
    this.#link = [...this.#candidates].find(([link, leader]) => link.isGood && this.#outOfReach.has(leader))?.[0];
    return this.#link !== undefined;
  }

  /** The leader is known, or this node is of no use any more. */
  dismiss(link = this.#link): void {
    if (this.#link === link) this.#link = undefined;
  }
}
