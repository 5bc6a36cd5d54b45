import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { AnyClientTransport } from '../client/client-transport.js';
import { RaftClient } from '@lolraft/raft-client';
import type { NodeId, RaftHost } from '@lolraft/raft-core';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import { requestIdentity } from './node-identity.js';

/** The polling interval, and the timeout of each request. */
const POLL_MS = 1_000;

export interface MovedMembersOptions {
  /** The members' addresses according to the settings. */
  readonly addresses: readonly string[];
  /** A group that the members run. */
  readonly group: string;
  readonly tls: ClientTlsOptions | undefined;
}

/**
 * Finds the other members after all of them have changed their addresses. The node's Raft configuration has the old
 * addresses, and `--join` has the new ones but no ids. So while no leader is known, each address is polled for its id.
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
    // Each address's request adds a listener.
    setMaxListeners(0, this.#end.signal);
    this.#ended = this.#run();
  }

  /** Uses these certificates for later requests. */
  reload(tls: ClientTlsOptions): void {
    this.#transport.reload(tls);
  }

  async #run(): Promise<void> {
    const { signal } = this.#end;
    for (;;) {
      await sleep(POLL_MS, undefined, { signal, ref: false }).catch(() => undefined);
      if (signal.aborted) return;
      if (this.#lacksLeader) this.#host.lookFor(await this.#discover());
    }
  }

  /** Whether a group that this node belongs to has no leader, as far as it knows. */
  get #lacksLeader(): boolean {
    return this.#host
      .status()
      .some(
        ({ leader, failure, membership }) =>
          leader === undefined && failure === undefined && membership.members.length > 0,
      );
  }

  /** The nodes of this cluster that respond at the addresses. */
  async #discover(): Promise<ReadonlyMap<NodeId, string>> {
    const { addresses, group } = this.#options;
    await using client = new RaftClient({ transport: this.#transport, endpoints: addresses, group });
    const options = { timeout: POLL_MS, signal: this.#end.signal };
    const results = await Promise.allSettled(
      addresses.map(async (address) => ({ address, ...(await requestIdentity(client, address, options)) })),
    );
    return new Map(
      results.flatMap((result) => {
        // The next poll retries an address that does not respond.
        if (result.status === 'rejected' || result.value.cluster !== this.#host.clusterId) return [];
        return [[result.value.id, result.value.address] as const];
      }),
    );
  }

  close(): Promise<void> {
    this.#end.abort();
    return this.#ended;
  }
}
