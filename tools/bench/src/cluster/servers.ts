import type { ServerProcess } from '@lolraft/tool-process-kit';
import type { ClusterNode } from './cluster.js';

export interface ServersOptions {
  /** The nodes, with the addresses that clients use. */
  readonly members: readonly { readonly id: string; readonly address: string }[];
  /** Starts the process of a node, for the first time or again. */
  readonly launch: (id: string) => Promise<ServerProcess>;
  /** The signal that stops the servers. */
  readonly signal: 'SIGTERM' | 'SIGKILL';
  /** Called when all have ended. */
  readonly onStopped: () => void;
}

/** The processes of a cluster. A node keeps its address and data across restarts. */
export class Servers {
  readonly nodes: readonly ClusterNode[];
  readonly #options: ServersOptions;
  readonly #processes = new Map<string, ServerProcess>();

  private constructor(options: ServersOptions) {
    this.#options = options;
    const processes = this.#processes;
    this.nodes = options.members.map(({ id, address }) => ({
      id,
      address,
      get pid() {
        return processes.get(id)?.pid ?? 0;
      },
    }));
  }

  static async start(options: ServersOptions): Promise<Servers> {
    const servers = new Servers(options);
    try {
      for (const { id } of options.members) await servers.restart(id);
    } catch (error) {
      await servers.stop();
      throw error;
    }
    return servers;
  }

  /** @throws if a process has exited unexpectedly. */
  check(): void {
    for (const process of this.#processes.values()) process.check();
  }

  /** Stops one node and waits for its exit. */
  async end(id: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    await this.#processes.get(id)?.stop(signal);
  }

  /** Starts a node that does not run. */
  async restart(id: string): Promise<void> {
    this.#processes.set(id, await this.#options.launch(id));
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((process) => process.stop(this.#options.signal)));
    this.#options.onStopped();
  }
}
