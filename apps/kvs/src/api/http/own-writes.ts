import {
  type ClientConnection,
  type ClientTransport,
  type GroupId,
  type RaftGroup,
  RaftError,
  type ServiceRequest,
  UnavailableError,
} from '@lolraft/raft-core';

export type Replica = Pick<RaftGroup, 'read' | 'failure'> & { status(): { readonly appliedIndex: number } };

/**
 * Makes a node with shards show the writes that it has acknowledged. Its JSON API is a client of the shards: a write is
 * applied at the leader first, and a local read goes to any replica.
 */
export class OwnWrites {
  readonly #replicaOf: (group: GroupId) => Replica | undefined;
  readonly #probe: Uint8Array;
  /** The index of the last acknowledged write of each group. The node may have no replica that knows it. */
  readonly #acknowledged = new Map<GroupId, number>();

  /** @param probe A query that every state responds to, at no cost. */
  constructor(replicaOf: (group: GroupId) => Replica | undefined, probe: Uint8Array) {
    this.#replicaOf = replicaOf;
    this.#probe = probe;
  }

  /**
   * Resolves when a write that the leader has applied may be acknowledged: this node's replica, if any, has it too.
   * @throws {UnavailableError} with the outcome `unknown`, so that the caller does not repeat the write outside of a
   * session.
   */
  async applied(group: GroupId, index: number, signal: AbortSignal | undefined): Promise<void> {
    this.#acknowledged.set(group, Math.max(index, this.#acknowledged.get(group) ?? 0));
    const replica = this.#replicaOf(group);
    if (replica === undefined || replica.status().appliedIndex >= index) return;
    try {
      await replica.read(this.#probe, { level: { type: 'local', minIndex: index }, signal });
    } catch (error) {
      // A replica that has stopped serves no reads. One stops whenever its shard moves to other nodes.
      if (replica.failure !== undefined) return;
      if (!(error instanceof RaftError)) throw error;
      const text = `the leader has applied the write, but this node has not: ${error.message}`;
      throw new UnavailableError(text, 'unknown', error);
    }
  }

  /** A transport whose local reads wait until the replica that gets them has all that this node has acknowledged. */
  transport(inner: ClientTransport): ClientTransport {
    return {
      checkAddress: (address) => inner.checkAddress?.(address),
      connect: async (address, options) =>
        withRequests(await inner.connect(address, options), (request) => this.#withMinIndex(request)),
    };
  }

  #withMinIndex(request: ServiceRequest): ServiceRequest {
    if (request.type !== 'query' || request.level.type !== 'local') return request;
    const { group, level } = request;
    // The replica has the writes that the node has acknowledged over the native API.
    const applied = this.#replicaOf(group)?.status().appliedIndex ?? 0;
    const minIndex = Math.max(level.minIndex, applied, this.#acknowledged.get(group) ?? 0);
    return { ...request, level: { type: 'local', minIndex } };
  }
}

function withRequests(inner: ClientConnection, change: (request: ServiceRequest) => ServiceRequest): ClientConnection {
  const callThen = inner.callThen?.bind(inner);
  const duplex = inner.duplex?.bind(inner);
  const connection: ClientConnection = {
    call: (request, options) => inner.call(change(request), options),
    ...(callThen && { callThen: (request, options, end) => callThen(change(request), options, end) }),
    stream: (request, options) => inner.stream(request, options),
    ...(duplex && { duplex }),
    onReplacement: (prepare) => inner.onReplacement?.(prepare),
    closed: inner.closed,
    close: () => inner.close(),
  };
  return Object.defineProperty(connection, 'received', { get: () => inner.received });
}
