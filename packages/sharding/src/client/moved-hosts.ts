import type { ClientConnection, ClientTransport } from '@lolraft/raft-core';
import type { ShardMap } from '../directory/shard-map.js';

/**
 * A transport that follows hosts to their new addresses. The client of a group keeps dialling the addresses with which
 * it began, and cannot learn others if all of those are dead.
 */
export class MovedHosts implements ClientTransport {
  readonly #transport: ClientTransport;
  readonly #onUnreachable: () => void;
  /** The host that a map had at each address. */
  readonly #hostAt = new Map<string, string>();
  #hosts: ShardMap['hosts'] = {};

  /** @param onUnreachable Called after a failed dial: a newer map may have another address. */
  constructor(transport: ClientTransport, onUnreachable: () => void) {
    this.#transport = transport;
    this.#onUnreachable = onUnreachable;
  }

  learn({ hosts }: ShardMap): void {
    this.#hosts = hosts;
    for (const [address, id] of this.#hostAt) if (!Object.hasOwn(hosts, id)) this.#hostAt.delete(address);
    for (const [id, { address }] of Object.entries(hosts)) this.#hostAt.set(address, id);
  }

  checkAddress(address: string): void {
    this.#transport.checkAddress?.(address);
  }

  async connect(address: string, options?: { readonly signal?: AbortSignal }): Promise<ClientConnection> {
    try {
      return await this.#transport.connect(address, options);
    } catch (error) {
      if (options?.signal?.aborted === true) throw error;
      this.#onUnreachable();
      const id = this.#hostAt.get(address);
      const moved = id === undefined ? undefined : this.#hosts[id]?.address;
      if (moved === undefined || moved === address) throw error;
      return await this.#transport.connect(moved, options);
    }
  }
}
