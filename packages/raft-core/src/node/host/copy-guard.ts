/*
 * Keeps the clients of a copied data directory away from the original cluster, whose addresses and ids the copy has.
 *
 * A process that is not known to be its member leads no client to another member:
 *
 * - Unchecked: it has restarted, and its peers have had no time to refuse it. A copy may advertise its original's
 *   address. This ends with the first message of a peer, once the dials of all have failed, or after `CHECK_TIMEOUT`.
 * - In doubt: it runs at another address than its stored one, and no leader has reached it since its start. It may have
 *   moved.
 * - In both cases it serves, but its status has no other address, and its own clients dial no other. Without a leader,
 *   it forwards nothing.
 * - Refused: its original runs. All calls to it fail, and so do those of its own clients.
 */
import { findMember, type Member, membersOf } from '../../model/configuration.js';
import { type RaftError, UnavailableError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import { hasReason } from '../../model/failure.js';
import { because } from '../../model/reason.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import type { NodeStatus } from '../../model/service.js';
import type { Clock } from '../../ports/clock.js';
import type { ClientConnection, ClientTransport } from '../../ports/transport.js';
import type { Events, HostEvents } from '../events.js';
import type { RaftGroup } from '../group/group.js';

interface GuardedHost {
  readonly id: NodeId;
  readonly address: string;
  readonly groups: ReadonlyMap<GroupId, RaftGroup>;
  readonly events: Events<HostEvents>;
}

/** Milliseconds for which a process stays unchecked, at most. A peer refuses a copy within a second of its dial. */
const CHECK_TIMEOUT = 3_000;

const hasOthers = ({ configuration }: RaftGroup): boolean => membersOf(configuration).length > 1;

/** The member of the configuration that is bound to this store. */
function ownMember({ configuration, consensusState: { identity } }: RaftGroup): Member | undefined {
  const own = findMember(configuration, identity.node);
  return own?.store === identity.store ? own : undefined;
}

export class CopyGuard {
  readonly #host: GuardedHost;
  /** The connections of the host's own clients. */
  readonly #connections = new Set<ClientConnection>();
  #hasMetLeader = false;
  /** The peers that may still refuse this process, while it is unchecked. */
  readonly #checkers = new Set<NodeId>();
  #isOverdue = (): boolean => false;
  /** Whether calls fail while the process is unchecked, because a service would name other nodes. */
  holdsCalls = false;
  #refusal: RaftError | undefined;

  constructor(host: GuardedHost) {
    this.#host = host;
    host.events.on('state', ({ group, leader }) => {
      const replica = this.#hasMetLeader || leader === undefined ? undefined : host.groups.get(group);
      if (replica !== undefined) this.#hasMetLeader = hasOthers(replica);
    });
    host.events.on('stopped', ({ error }) => {
      if (hasReason(error, 'RUNNING_COPY')) this.refuse(error);
    });
  }

  /** Begins the unchecked state. Call it with the stored groups open, before the transport starts. */
  begin(clock: Clock): void {
    const deadline = clock.now() + CHECK_TIMEOUT;
    this.#isOverdue = () => clock.now() >= deadline;
    for (const group of this.#host.groups.values())
      if (ownMember(group) !== undefined)
        for (const { id } of membersOf(group.configuration)) this.#checkers.add(hostOfReplica(id));
    this.#checkers.delete(this.#host.id);
  }

  /** A peer sends messages only to a process that it has admitted. */
  onMessage(): void {
    if (this.#checkers.size > 0) this.#checkers.clear();
  }

  onDialFailed(peer: NodeId): void {
    this.#checkers.delete(peer);
  }

  get #isUnchecked(): boolean {
    return this.#checkers.size > 0 && !this.#isOverdue();
  }

  /** @throws {RaftError} if the host is refused, or holds calls. */
  check(): void {
    if (this.#refusal !== undefined) throw this.#refusal;
    if (this.holdsCalls) this.#requireChecked();
  }

  #requireChecked(): void {
    if (this.#isUnchecked)
      throw because('STARTING', new UnavailableError(`${this.#host.id} waits for its peers`, 'not_applied'));
  }

  /** Refuses all calls from now on. Returns a function that takes this error back. */
  refuse(refusal: RaftError): () => void {
    // An error that may pass must not hide a final one.
    if (this.#refusal?.retryable !== false) this.#refusal = refusal;
    // A connection that fails to close is broken, and reaches no node either.
    for (const connection of this.#connections) connection.close().catch(() => undefined);
    return () => {
      if (this.#refusal === refusal) this.#refusal = undefined;
    };
  }

  /** The stored address of this host, while it is in doubt. */
  get #formerAddress(): string | undefined {
    if (this.#hasMetLeader) return undefined;
    for (const group of this.#host.groups.values()) {
      const own = ownMember(group);
      if (own !== undefined && own.address !== this.#host.address && hasOthers(group)) return own.address;
    }
    return undefined;
  }

  /** What a client may see of a status. Clients ignore an empty address. */
  shown(status: NodeStatus): NodeStatus {
    if (!this.#isUnchecked && this.#formerAddress === undefined) return status;
    const own = this.#isUnchecked ? '' : this.#host.address;
    const hide = <M extends { readonly id: NodeId }>(member: M): M => ({
      ...member,
      address: member.id === status.id ? own : '',
    });
    const { membership, peers } = status;
    return { ...status, membership: { ...membership, members: membership.members.map(hide) }, peers: peers.map(hide) };
  }

  /** The transport for a client that belongs to this host, and so may have the others' addresses from its options. */
  ownTransport(transport: ClientTransport): ClientTransport {
    return {
      sendsEarly: transport.sendsEarly,
      checkAddress: (address) => transport.checkAddress?.(address),
      connect: async (address, options) => {
        this.check();
        // Even this host's own address may be that of the original.
        this.#requireChecked();
        if (address !== this.#host.address) this.#requireNoDoubt();
        const connection = await transport.connect(address, options);
        if (this.#refusal !== undefined) {
          const late = this.#refusal;
          await connection.close();
          throw late;
        }
        this.#connections.add(connection);
        const forget = (): boolean => this.#connections.delete(connection);
        connection.closed.then(forget, forget);
        return connection;
      },
    };
  }

  #requireNoDoubt(): void {
    const { id, address: own } = this.#host;
    const former = this.#formerAddress;
    if (former === undefined) return;
    throw new UnavailableError(
      `${id} runs at ${own}, not at ${former}, and no leader has reached it, so it calls no other node. To move ` +
        `${id}, stop it at ${former}, and let the others reach it here. If this is a copy, recover it into a cluster ` +
        'of its own',
      'not_applied',
    );
  }
}
