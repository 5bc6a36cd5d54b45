import type { Clock, InvokeRequest, NodeStatus, ServiceRequest } from '@lolraft/raft-core';
import type { Link } from '../connections/link.js';

/** The request types that a node with the `forward` option forwards to the leader. */
const FORWARDED_TYPES: ReadonlySet<ServiceRequest['type']> = new Set<ServiceRequest['type']>([
  'write',
  'session',
  'changeMembership',
  'transferLeadership',
]);
/** The request kind shared by all `FORWARDED_TYPES`: a node forwards all of them or none. */
const FORWARDED = '';
/** How long after a refusal a kind of request is not sent to a stand-in. */
const REFUSAL_TTL_MS = 3_000;

/** The parts of a request that decide whether the stand-in may receive it. */
export type LeaderRequest = Pick<InvokeRequest, 'type' | 'service' | 'method'> | { readonly type: OtherType };
type OtherType = Exclude<ServiceRequest['type'], 'invoke'>;

/** A stand-in accepts all requests of one kind, or none. Undefined if only the leader accepts the request. */
function kindOf(request: LeaderRequest): string | undefined {
  if (request.type === 'invoke') return `${request.service}/${request.method}`;
  return FORWARDED_TYPES.has(request.type) ? FORWARDED : undefined;
}

/**
 * Chooses a stand-in: a node that is connected to the leader, and takes calls while the client cannot dial the
 * leader's address, such as a cluster-internal name. The stand-in serves reads itself, and forwards writes if
 * configured to. Service methods are tried there too: the node may serve, forward or refuse each.
 */
export class StandIn {
  readonly #clock: Clock;
  /** Addresses that could not be dialled the last time. */
  readonly #unreachable = new Set<string>();
  /** Maps the nodes that this search found connected to the leader to the leader's address. */
  readonly #candidates = new Map<Link, string>();
  /** When each kind of request was last refused. All nodes are assumed to be configured alike. */
  readonly #refusedAt = new Map<string, number>();
  #link: Link | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get exists(): boolean {
    return this.#link?.isUsable === true;
  }

  is(link: Link): boolean {
    return this.#link === link;
  }

  /** Whether some node is connected to a leader that this client cannot dial. */
  get isNeeded(): boolean {
    return [...this.#candidates.values()].some((leader) => this.#unreachable.has(leader));
  }

  /** The stand-in's link, if it can take `request`. */
  for(request: LeaderRequest): Link | undefined {
    const link = this.#link;
    if (link?.isUsable !== true) return undefined;
    if (request.type === 'query') return link;
    const kind = kindOf(request);
    return kind === undefined || this.#refusedAt.has(kind) ? undefined : link;
  }

  /** Records that a node redirected a request instead of forwarding it. @returns whether the node is the stand-in. */
  refused(link: Link, request: LeaderRequest): boolean {
    const kind = kindOf(request);
    if (link !== this.#link || kind === undefined) return false;
    this.#refusedAt.set(kind, this.#clock.now());
    return true;
  }

  /** Resets the candidates for a new search over these addresses. */
  begin(addresses: readonly string[]): void {
    this.#candidates.clear();
    for (const address of this.#unreachable) if (!addresses.includes(address)) this.#unreachable.delete(address);
  }

  dialled(address: string, isReached: boolean): void {
    if (isReached) this.#unreachable.delete(address);
    else this.#unreachable.add(address);
  }

  /** Records the status of a node that is not the leader. */
  onStatus(link: Link, { leader, leaderAddress, peers }: NodeStatus): void {
    const isConnected = peers.some(({ id, connected }) => id === leader && connected);
    if (isConnected && leaderAddress !== undefined) this.#candidates.set(link, leaderAddress);
    else this.#candidates.delete(link);
  }

  /** Chooses a node if there is none. @returns whether more can be sent than before. */
  choose(): boolean {
    const { size } = this.#refusedAt;
    for (const [kind, at] of this.#refusedAt)
      if (this.#clock.now() - at >= REFUSAL_TTL_MS) this.#refusedAt.delete(kind);
    if (this.exists) return this.#refusedAt.size < size;
    this.#link = [...this.#candidates].find(([link, leader]) => link.isUsable && this.#unreachable.has(leader))?.[0];
    return this.#link !== undefined;
  }

  /** Stops using the stand-in, because the leader was found or `link` has failed. */
  dismiss(link = this.#link): void {
    if (this.#link === link) this.#link = undefined;
  }
}
