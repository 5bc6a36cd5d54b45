import { LockClient, type LockClientOptions } from '@lolraft/lock-client';
import { UnavailableError } from '@lolraft/raft-core';
import { VirtualClock } from '@lolraft/raft-testkit';
import { type NodeDefaults, nodeIds } from '@lolraft/tool-cluster-kit';
import { Cluster } from '../../service/support/cluster.js';

export interface Outcome<T> {
  value?: T;
  error?: unknown;
  isOpen: boolean;
}

/** The current state of a promise. */
export function outcomeOf<T>(promise: Promise<T>): Outcome<T> {
  const outcome: Outcome<T> = { isOpen: true };
  promise.then(
    (value) => Object.assign(outcome, { value, isOpen: false }),
    (error: unknown) => Object.assign(outcome, { error, isOpen: false }),
  );
  return outcome;
}

/** Three nodes at a chosen cluster version, with clients that can be cut off. */
export class ClientCluster extends Cluster {
  #version = 11;
  readonly #cutOff = new Set<LockClient>();

  static async at(version: number): Promise<ClientCluster> {
    const cluster = new ClientCluster({ name: 'lock', ids: nodeIds(3), clock: new VirtualClock() });
    cluster.#version = version;
    await cluster.start();
    await cluster.leader();
    return cluster;
  }

  protected override createNode(defaults: NodeDefaults) {
    return super.createNode({
      ...defaults,
      cluster: { ...defaults.cluster, initialVersion: this.#version },
    });
  }

  client(options: Partial<LockClientOptions> = {}): LockClient {
    const { transport, ...connection } = this.connection();
    const check = (): void => {
      if (this.#cutOff.has(client)) throw new UnavailableError('the client is cut off', 'unknown');
    };
    const connect: typeof transport.connect = async (address, connectOptions) => {
      const inner = await transport.connect(address, connectOptions);
      return {
        closed: inner.closed,
        close: () => inner.close(),
        stream: (request, callOptions) => inner.stream(request, callOptions),
        call: async (request, callOptions) => {
          check();
          const response = await inner.call(request, callOptions);
          check();
          return response;
        },
      };
    };
    const client: LockClient = new LockClient({ ...connection, transport: { connect }, ...options });
    return this.use(client);
  }

  errorOf(call: Promise<unknown>, what?: string, within?: number): Promise<unknown> {
    return this.done(
      call.then(
        () => 'no error',
        (error: unknown) => error,
      ),
      what,
      within,
    );
  }

  /** Loses the client's calls and responses, until the result is called. */
  cutOff(client: LockClient): () => void {
    this.#cutOff.add(client);
    return () => void this.#cutOff.delete(client);
  }
}
