import { AbortedError, type ClientConnection, type ClientTransport, UnavailableError } from '@lolraft/raft-core';
import { onAbort, withDefaults, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { Kernel } from '../kernel/kernel.js';
import { SimProcess } from '../kernel/process.js';
import type { SimRandom } from '../kernel/random.js';
import { SimClientConnection, type CallMessage, type Path } from './sim-client-connection.js';
import { SimClock, type ClockSettings } from '../kernel/sim-clock.js';
import type { BaseSimCluster } from '../base-sim-cluster.js';

/** Times are in simulated milliseconds. */
export interface ClientSettings {
  readonly clock: ClockSettings;
  /** One-way delay, drawn for each message. */
  readonly delayMin: number;
  readonly delayMax: number;
  /** The time until both ends close a connection that has lost a message. */
  readonly silence: number;
}

export const QUICK_CLIENT: ClientSettings = {
  clock: { rate: 1, origin: 0, slack: 0 },
  delayMin: 0.3,
  delayMax: 1.5,
  silence: 1_000,
};

/**
 * A client of a simulated cluster: a process with its own clock that can be paused or killed, and links to the nodes
 * that can be cut. Code that runs in it uses `clock`, and uses this object as its transport to `sim:n1` and so on.
 */
export class SimClient implements ClientTransport {
  readonly process: SimProcess;
  readonly clock: SimClock;
  readonly #kernel: Kernel;
  readonly #cluster: BaseSimCluster;
  readonly #settings: ClientSettings;
  readonly #random: SimRandom;
  readonly #cuts = new Set<number>();
  readonly #connections = new Set<SimClientConnection>();
  /** @internal Called for each message of a unary call to or from `node`. */
  onMessage: ((node: string, message: CallMessage) => void) | undefined;

  constructor(cluster: BaseSimCluster, settings: Partial<ClientSettings> = {}) {
    warnOfUnknownOptions('SimClient', settings, { clock: true, delayMin: true, delayMax: true, silence: true });
    const { kernel } = cluster;
    this.#kernel = kernel;
    this.#cluster = cluster;
    this.#settings = withDefaults(QUICK_CLIENT, settings);
    this.#random = kernel.random.fork();
    const process = new SimProcess(kernel, { turnMin: 0, turnMax: 0 });
    this.process = process;
    this.clock = new SimClock(
      {
        trueTime: () => kernel.now,
        queue: kernel.queue,
        onTimer: (run) => process.timer(run),
        onDefer: (run) => process.defer(run),
      },
      kernel.random.fork(),
      this.#settings.clock,
    );
  }

  /** Runs a callback in the client's process. If the process is paused, the callback waits. */
  run(callback: () => void): void {
    this.process.input(callback);
  }

  /** Kills the process. The nodes see its connections close. */
  kill(): void {
    this.process.kill();
    this.clock.freeze();
    for (const connection of [...this.#connections]) connection.drop();
  }

  /** Cuts the link to the node with this index, in both directions. */
  cut(node: number): void {
    this.#cuts.add(node);
  }

  heal(node: number): void {
    this.#cuts.delete(node);
  }

  healAll(): void {
    this.#cuts.clear();
  }

  connect(address: string, { signal }: { readonly signal?: AbortSignal } = {}): Promise<ClientConnection> {
    return new Promise((resolve, reject) => {
      const stopListening = onAbort(signal, () => reject(new AbortedError('not_applied', signal?.reason)));
      if (signal?.aborted === true) return;
      const respond = (end: () => void): void => {
        this.#kernel.after(this.#delay(), () => {
          this.run(() => {
            stopListening();
            if (signal?.aborted !== true) end();
          });
        });
      };
      // A dial over a cut link gets no response. The caller must time out.
      this.#kernel.after(this.#delay(), () => {
        const node = this.#cluster.nodes.find(({ id }) => address === `sim:${id}`);
        if (node !== undefined && this.#cuts.has(node.index)) return;
        const path = node === undefined ? undefined : this.#pathTo(node.index);
        if (path === undefined)
          respond(() => {
            reject(new UnavailableError(`nobody listens at ${address}`, 'not_applied'));
          });
        else
          respond(() => {
            const connection: SimClientConnection = new SimClientConnection(path, () => {
              this.#connections.delete(connection);
            });
            this.#connections.add(connection);
            resolve(connection);
          });
      });
    });
  }

  #pathTo(index: number): Path | undefined {
    const node = this.#cluster.node(index);
    const { process, clock, serving } = node;
    if (process === undefined || clock === undefined || serving?.handlers === undefined) return undefined;
    const kernel = this.#kernel;
    return {
      kernel,
      address: `sim:${node.id}`,
      client: { process: this.process, clock: this.clock, input: (run) => this.run(run) },
      node: { process, clock, serving, input: (run) => process.input(run) },
      isCut: () => this.#cuts.has(index),
      delay: () => this.#delay(),
      silence: this.#settings.silence,
      onMessage: (message) => this.onMessage?.(node.id, message),
    };
  }

  #delay(): number {
    return this.#random.between(this.#settings.delayMin, this.#settings.delayMax);
  }
}
