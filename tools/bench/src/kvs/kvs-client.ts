import { KvsClient } from '@lolraft/kvs-client';
import type { ClientTransport } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { BenchClient } from '../load/client.js';
import type { ReadLevel } from '../options.js';

/** One or more kvs clients, each with its own connection, used round-robin. */
export class KvsBenchClient implements BenchClient {
  readonly #clients: readonly KvsClient[];
  #next = 0;

  /**
   * @param addresses The node addresses, leader first, so that the first calls go there.
   * @param retry A fixed retry delay in milliseconds, instead of exponential backoff.
   */
  constructor(
    addresses: readonly string[],
    connections: number,
    retry?: number,
    transport: ClientTransport = new WsClientTransport(),
  ) {
    const backoff = retry === undefined ? {} : { min: retry, max: retry };
    this.#clients = Array.from(
      { length: connections },
      () => new KvsClient({ transport, endpoints: addresses, backoff }),
    );
  }

  #client(): KvsClient {
    const client = this.#clients[this.#next] as KvsClient;
    this.#next = (this.#next + 1) % this.#clients.length;
    return client;
  }

  async put(key: Uint8Array, value: Uint8Array): Promise<void> {
    await this.#client().put(key, value);
  }

  /** A local read is answered by whichever node the client prefers. */
  async get(key: Uint8Array, level: ReadLevel): Promise<Uint8Array | undefined> {
    return (await this.#client().get(key, { level }))?.value;
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
  }
}
