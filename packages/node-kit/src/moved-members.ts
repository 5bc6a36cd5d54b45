import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { AnyClientTransport } from '@lolraft/cli-kit';
import { RaftClient } from '@lolraft/raft-client';
import type { NodeId, RaftHost } from '@lolraft/raft-core';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import { askIdentity } from './node-identity.js';

/** Milliseconds between two looks, and that a member may take to answer. */
const LOOK_MS = 1_000;

export interface MovedMembersOptions {
  /** Where members are by the settings. */
  readonly addresses: readonly string[];
  /** One that the members run. */
  readonly group: string;
  readonly tls: ClientTlsOptions | undefined;
}

/**
 * Finds the members of a node that was told to join a cluster, and has done so, when all of them have new addresses: its own configuration
 * has the former ones, and `--join` has the new ones but does not say whose they are. So as long as no leader is known, they are asked.
 */
export class MovedMembers {
  readonly #host: RaftHost;
  readonly #options: MovedMembersOptions;
  readonly #transport: AnyClientTransport;
  readonly #end = new AbortController();
  readonly #ended: Promise<void>;

  constructor(host: RaftHost, options: MovedMembersOptions) {
    this.#host = host;
    this.#options = options;
    this.#transport = new AnyClientTransport(options.tls);
    // The request to each address listens to it.
    setMaxListeners(0, this.#end.signal);
    this.#ended = this.#run();
  }

  /** Counts from the next question on. */
  reload(tls: ClientTlsOptions): void {
    this.#transport.reload(tls);
  }

  async #run(): Promise<void> {
    const { signal } = this.#end;
    for (;;) {
      await sleep(LOOK_MS, undefined, { signal, ref: false }).catch(() => undefined);
      if (signal.aborted) return;
      if (this.#isLost) this.#host.lookFor(await this.#found());
    }
  }

  /** Whether a group that this node belongs to has no leader, as far as it knows. */
  get #isLost(): boolean {
    return this.#host
      .status()
      .some(
        ({ leader, failure, membership }) =>
          leader === undefined && failure === undefined && membership.members.length > 0,
      );
  }

  /** Who answers at the addresses, of this cluster. */
  async #found(): Promise<ReadonlyMap<NodeId, string>> {
    const { addresses, group } = this.#options;
    await using client = new RaftClient({ transport: this.#transport, endpoints: addresses, group });
    const options = { timeout: LOOK_MS, signal: this.#end.signal };
    const answers = await Promise.allSettled(
      addresses.map(async (address) => ({ address, ...(await askIdentity(client, address, options)) })),
    );
    return new Map(
      answers.flatMap((answer) => {
        // Whoever does not answer is asked again.
        if (answer.status === 'rejected' || answer.value.cluster !== this.#host.clusterId) return [];
        return [[answer.value.id, answer.value.address] as const];
      }),
    );
  }

  close(): Promise<void> {
    this.#end.abort();
    return this.#ended;
  }
}
