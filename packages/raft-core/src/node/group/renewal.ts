// Rule 19: a member that returns with an empty data directory asks the leader for the change `renew`.
import type { Consensus } from '../../consensus/consensus.js';
import { findMember } from '../../model/configuration.js';
import { InvalidArgumentError, RaftError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type { MemberChange } from '../../model/membership.js';
import { PeerTopic } from '../../model/messages.js';
import { because } from '../../model/reason.js';
import type { CallerOptions } from '../calls/call-options.js';
import type { HostServices } from '../host/host-services.js';

export interface RenewalDeps {
  readonly id: GroupId;
  readonly host: Pick<HostServices, 'now' | 'requests' | 'events'>;
  readonly consensus: Consensus;
  readonly administration: { change(changes: readonly MemberChange[], options: CallerOptions): Promise<unknown> };
}

/** The side of the empty member. The leader repeats its refusal with each heartbeat, so this needs no timer. */
export class RenewalRequests {
  readonly #deps: RenewalDeps;
  #refusedAt = -Infinity;
  #requestAt = Infinity;

  constructor(deps: RenewalDeps) {
    this.#deps = deps;
  }

  refused(leader: NodeId): void {
    const { id: group, host, consensus } = this.#deps;
    const { electionTimeoutMin, electionTimeoutMax } = consensus.state.options;
    const now = host.now();
    // If this node is a duplicate, the original may only have lost its connections. It gets time to dial again.
    if (now - this.#refusedAt > electionTimeoutMax) this.#requestAt = now + electionTimeoutMax;
    this.#refusedAt = now;
    if (now < this.#requestAt) return;
    this.#requestAt = now + electionTimeoutMax;
    const request = { topic: PeerTopic.Renewal, payload: new Uint8Array() };
    void host.requests.request(leader, group, request, 3 * electionTimeoutMin).then((response) => {
      const text = response ? new TextDecoder().decode(response) : 'it does not respond, or runs an older build';
      host.events.emit('renewal', { group, leader, refusal: text === '' ? undefined : text });
    });
  }
}

/** The side of the leader. Resolves with the response to `PeerTopic.Renewal`. */
export async function grantRenewal(deps: RenewalDeps, member: NodeId): Promise<Uint8Array> {
  return new TextEncoder().encode(await renew(deps, member));
}

async function renew({ consensus: { state }, administration }: RenewalDeps, id: NodeId): Promise<string> {
  if (state.identity.autoRenew === false) return 'automatic renewal is switched off there';
  // A request would supersede a change whose administrator has stopped waiting.
  if (state.leadership?.change !== undefined) return 'another change of the configuration is under way';
  try {
    // The change continues after the timeout, but then it blocks no other.
    await administration.change([{ type: 'renew', id }], { timeout: 2 * state.options.electionTimeoutMin });
    return '';
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    return error.code === 'DEADLINE_EXCEEDED' ? '' : error.message;
  }
}

/**
 * Asks the other members whether they reach the bound store of `id`. It may be cut off from the leader alone.
 * @throws {InvalidArgumentError} if one of them does.
 */
export async function checkLost(
  { id: group, host, consensus: { state } }: Omit<RenewalDeps, 'administration'>,
  id: NodeId,
): Promise<void> {
  const store = findMember(state.configuration, id)?.store;
  // The consensus refuses these cases itself.
  if (store === undefined || state.peerStores.get(id) === store || id === state.identity.node) return;
  const request = { topic: PeerTopic.IsConnected, payload: new TextEncoder().encode(store) };
  const checks = state.others().map(async (other) => {
    if ((await host.requests.request(other.id, group, request, state.options.electionTimeoutMin)) === undefined) return;
    throw because(
      'NOT_LOST',
      new InvalidArgumentError(
        `${id} runs with the data directory that it is bound to, and ${other.id} is connected to it: it is not lost`,
      ),
    );
  });
  await Promise.all(checks);
}

/** The response to `PeerTopic.IsConnected`. An old copy of the store does not count. */
export function confirmConnection({ state }: Consensus, payload: Uint8Array): Uint8Array | undefined {
  const wanted = new TextDecoder().decode(payload);
  const isConnected = [...state.peerStores.values()].some((store) => store === wanted && !state.outdated.has(store));
  return isConnected ? Uint8Array.of(1) : undefined;
}
