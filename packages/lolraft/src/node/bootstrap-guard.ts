import { setTimeout as sleep } from 'node:timers/promises';
import type { Transport } from '@lolraft/raft-core';
import type { ClusterIdentity } from './identity.js';
import { logOf, type NodeOptions } from './options.js';

/** Milliseconds between two checks, at most. The core waits 10 election timeouts for absent members. */
const CHECK_INTERVAL = 500;

/**
 * Keeps a node from a bootstrap while one of its `members` runs another cluster. That member may start after this node,
 * so the check is repeated until there is a leader.
 *
 * A node without data stops. A restored node stays up and ignores its peers instead: if it stopped, the members without
 * the backup would not find it, and would bootstrap an empty cluster.
 */
export class BootstrapGuard {
  readonly #identity: ClusterIdentity;
  readonly #options: NodeOptions;
  readonly #isRestored: boolean;
  #conflict: string | undefined;
  /** A restored node takes part in no election before its first check has ended. */
  #ignoresPeers = true;

  constructor(identity: ClusterIdentity, options: NodeOptions, isRestored: boolean) {
    this.#identity = identity;
    this.#options = options;
    this.#isRestored = isRestored;
  }

  /** The transport with which the node must start. */
  guarded(transport: Transport): Transport {
    if (!this.#isRestored) return transport;
    const start: Transport['start'] = (identity, handlers) =>
      transport.start(identity, {
        ...handlers,
        onMessages: (from, envelopes) => {
          if (!this.#ignoresPeers) handlers.onMessages(from, envelopes);
        },
      });
    return new Proxy(transport, {
      get: (target, key): unknown => {
        const value: unknown = key === 'start' ? start : Reflect.get(target, key);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  }

  /** Checks until `signal` fires. Logs each conflict, and resolves with true if the node must stop. */
  async watch(clusterId: string, signal: AbortSignal): Promise<boolean> {
    const interval = Math.min(CHECK_INTERVAL, this.#options.consensus?.electionTimeoutMin ?? Infinity);
    try {
      for (;;) {
        const conflict = await this.#identity.findConflict(clusterId, signal);
        if (signal.aborted) return false;
        if (conflict !== undefined && conflict !== this.#conflict) logOf(this.#options)(conflict);
        if (conflict !== undefined && !this.#isRestored) return true;
        this.#conflict = conflict;
        this.#ignoresPeers = conflict !== undefined;
        // It rejects only if the signal fires, which ends the loop.
        await sleep(interval, undefined, { signal, ref: false }).catch(() => undefined);
      }
    } finally {
      this.#ignoresPeers = false;
    }
  }
}
