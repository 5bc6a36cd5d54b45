import type { RaftClient } from '@lolraft/raft-client';
import type { RaftNode } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { endOnSignal } from './end-on-signal.js';
import type { Monitoring } from './monitoring.js';
import type { Stores } from './stores.js';

/** Milliseconds for which a node serves after a signal that the program handles, if the program does not close it. */
const DRAIN_TIMEOUT = 30_000;
/** Milliseconds that a shutdown waits for its snapshot. */
const SNAPSHOT_TIMEOUT = 10_000;

export interface ShutdownDeps {
  readonly raft: Pick<RaftNode<unknown, unknown>, 'host' | 'shutdown' | 'status' | 'checkpoint'>;
  readonly client: RaftClient;
  readonly monitoring: Monitoring;
  readonly stores: Stores;
  readonly wantsSnapshot: () => boolean;
  readonly closeApp: () => Promise<void>;
  readonly log: (line: string) => void;
}

/** The graceful shutdown of a node, by `close` or by a signal. */
export class Shutdown {
  readonly #deps: ShutdownDeps;
  readonly #cleanups: (() => void)[] = [];
  readonly #clientCleanups: (() => void)[] = [];
  #stopping: Promise<void> | undefined;

  constructor(deps: ShutdownDeps) {
    this.#deps = deps;
  }

  /** Runs `cleanup` once the node has stopped. */
  after(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  /** Runs `cleanup` before the client closes. */
  onClose(cleanup: () => void): void {
    this.#clientCleanups.push(cleanup);
  }

  onSignals(): void {
    // The client stays open: its calls would reject, and the program would crash before the signal ends it.
    const stop = (): Promise<void> => this.#logged(this.#stop());
    this.after(endOnSignal({ stop, drain: () => this.#logged(this.#drain()) }));
  }

  /** Idempotent. */
  async close(): Promise<void> {
    try {
      await this.#stop();
    } finally {
      for (const cleanup of this.#clientCleanups.splice(0)) cleanup();
      await this.#deps.client.close();
    }
  }

  async #drain(): Promise<void> {
    const { raft, monitoring, log } = this.#deps;
    monitoring.drain();
    const timer = setTimeout(() => {
      log(`this node closes, ${DRAIN_TIMEOUT / 1_000} s after the signal: call node.close() in your signal handler`);
      void this.#logged(this.close());
    }, DRAIN_TIMEOUT).unref();
    this.after(() => clearTimeout(timer));
    await raft.host.handOver();
  }

  #stop(): Promise<void> {
    this.#stopping ??= this.#stopNode();
    return this.#stopping;
  }

  async #stopNode(): Promise<void> {
    const { raft, monitoring, stores, wantsSnapshot } = this.#deps;
    monitoring.drain();
    try {
      if (raft.status().failure === undefined && wantsSnapshot()) await this.#snapshot();
      await raft.shutdown();
    } finally {
      for (const cleanup of this.#cleanups) cleanup();
      await monitoring.close();
      await this.#deps.closeApp();
      await stores.removeTemporary();
    }
  }

  /**
   * Hands over leadership first, so that the cluster does not wait for the snapshot. If the snapshot fails, the log
   * still has all data.
   */
  async #snapshot(): Promise<void> {
    const { raft, log } = this.#deps;
    let timer: NodeJS.Timeout | undefined;
    try {
      await raft.host.handOver();
      await new Promise((resolve, reject) => {
        timer = setTimeout(() => reject(new Error(`it took over ${SNAPSHOT_TIMEOUT} ms`)), SNAPSHOT_TIMEOUT);
        raft.checkpoint().then(resolve, reject);
      });
    } catch (error) {
      log(`no snapshot at this shutdown, so the next start may take longer: ${errorMessage(error)}`);
    } finally {
      clearTimeout(timer);
    }
  }

  #logged(work: Promise<void>): Promise<void> {
    return work.catch((error: unknown) => this.#deps.log(`the shutdown failed: ${errorMessage(error)}`));
  }
}
