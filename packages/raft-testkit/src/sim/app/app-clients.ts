import type { ClientTransport, Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import type { SimRandom } from '../kernel/random.js';
import { SimClient } from '../network/sim-client.js';
import type { Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import { describeThrown } from './describe-thrown.js';

/** Simulated milliseconds for a call: longer than the faults of any run last. */
const CALL_TIMEOUT_MS = 300_000;
/** Simulated milliseconds in which the clients must return after the faults. */
const FINISH_MS = 2 * CALL_TIMEOUT_MS;

/** What the clients of a simulated run get. A run repeats only if they take all time and randomness from it. */
export interface ClientWorld {
  /** The options for `new RaftClient(options)`, for any number of clients. The `timeout` outlasts the faults. */
  readonly options: {
    readonly transport: ClientTransport;
    readonly endpoints: readonly string[];
    readonly clock: Clock;
    readonly timeout: number;
  };
  readonly random: SimRandom;
  readonly clock: Clock;
  /** Waits for simulated milliseconds. */
  readonly sleep: (milliseconds: number) => Promise<void>;
  /** Aborts when the faults end. The clients then make their last checks, and return. */
  readonly signal: AbortSignal;
}

/** Runs a user's clients in a simulated process, and cuts its links, so that calls and responses get lost. */
export class AppClients {
  readonly #cluster: SimCluster;
  readonly #client: SimClient;
  readonly #random: SimRandom;
  readonly #faults = new AbortController();
  #hasReturned = false;

  constructor(cluster: SimCluster, { faultEvery }: Scenario, clients: (world: ClientWorld) => Promise<unknown>) {
    const { kernel, nodes } = cluster;
    const client = new SimClient(cluster);
    const { clock } = client;
    this.#cluster = cluster;
    this.#client = client;
    this.#random = kernel.random.fork();
    const world: ClientWorld = {
      options: { transport: client, endpoints: nodes.map(({ id }) => `sim:${id}`), clock, timeout: CALL_TIMEOUT_MS },
      random: kernel.random.fork(),
      clock,
      sleep: (milliseconds) => waitFor(clock, milliseconds),
      signal: this.#faults.signal,
    };
    kernel.after(0, () => client.run(() => void this.#run(() => clients(world))));
    if (faultEvery !== Infinity) this.#cutLater(faultEvery);
  }

  async #run(clients: () => Promise<unknown>): Promise<void> {
    try {
      await clients();
      this.#hasReturned = true;
    } catch (error) {
      this.#cluster.kernel.violate('client failed', describeThrown(error));
    }
  }

  #cutLater(faultEvery: number): void {
    const { kernel, nodes, consensus } = this.#cluster;
    kernel.after(this.#random.between(0, 8 * faultEvery), () => {
      if (this.#faults.signal.aborted) return;
      const { id, index } = this.#cluster.leader() ?? this.#random.pick(nodes);
      kernel.trace.tell(kernel.now, id, '** is cut from the clients');
      this.#client.cut(index);
      kernel.after(this.#random.between(0, consensus.electionTimeoutMin), () => this.#client.heal(index));
      this.#cutLater(faultEvery);
    });
  }

  /** Ends the faults of the links, notifies the clients, and runs until they have returned. */
  async finish(): Promise<void> {
    const { kernel } = this.#cluster;
    this.#client.healAll();
    kernel.after(0, () => this.#client.run(() => this.#faults.abort()));
    if ((await kernel.run(() => this.#hasReturned, kernel.now + FINISH_MS)) || kernel.violation !== undefined) return;
    kernel.violate(
      'liveness',
      `the clients have not returned ${FINISH_MS} ms after all faults were over. They must end after their signal ` +
        'aborts, and wait only for calls and the simulated clock',
    );
  }
}
