import { type ClientConnection, DEFAULT_GROUP, type NodeStatus, RaftError } from '@lolraft/raft-core';
import type { WsClientTransport } from '@lolraft/transport-ws';

const INTERVAL_MS = 500;
const RETRY_MS = 50;
const IDLE_TIMEOUT_MS = 2000;

/**
 * Watches the status of one node, and reconnects if the connection is lost or idle for too long. The callback receives
 * `undefined` if the node is unreachable, and is never called after `close`.
 */
export class NodeWatch {
  readonly #transport: WsClientTransport;
  readonly #address: string;
  readonly #onStatus: (status: NodeStatus | undefined) => void;
  readonly #end = new AbortController();
  readonly #done: Promise<void>;

  constructor(transport: WsClientTransport, address: string, onStatus: (status: NodeStatus | undefined) => void) {
    this.#transport = transport;
    this.#address = address;
    this.#onStatus = onStatus;
    this.#done = this.#run();
  }

  #isClosed(): boolean {
    return this.#end.signal.aborted;
  }

  async #run(): Promise<void> {
    while (!this.#isClosed()) {
      try {
        await this.#follow(this.#end.signal);
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
      }
      if (this.#isClosed()) return;
      this.#onStatus(undefined);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const connection = await this.#transport.connect(this.#address, { signal });
    let timer: NodeJS.Timeout | undefined;
    const resetIdleTimer = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => void connection.close(), IDLE_TIMEOUT_MS);
    };
    try {
      resetIdleTimer();
      for await (const status of statuses(connection, signal)) {
        if (this.#isClosed()) return;
        resetIdleTimer();
        this.#onStatus(status);
      }
    } finally {
      clearTimeout(timer);
      await connection.close();
    }
  }

  /** Ends the connection. */
  async close(): Promise<void> {
    this.#end.abort();
    await this.#done;
  }
}

async function* statuses(connection: ClientConnection, signal: AbortSignal): AsyncGenerator<NodeStatus> {
  const request = { type: 'watchStatus', group: DEFAULT_GROUP, interval: INTERVAL_MS } as const;
  for await (const item of connection.stream(request, { signal })) if (item.type === 'status') yield item.status;
}
