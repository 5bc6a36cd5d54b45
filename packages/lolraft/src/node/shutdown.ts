import { setTimeout as sleep } from 'node:timers/promises';
import type { Health } from '@lolraft/node';
import { endOnSignal, type RunningNode } from '@lolraft/node/internal';
import type { RaftHost } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';

/** Milliseconds for which a node serves after a signal that the program handles, if the program does not close it. */
const GRACE_PERIOD = 30_000;
/** Milliseconds for which a signal waits for a start to end. */
const START_TIMEOUT = 1_000;

interface ShutdownDeps {
  /** Starts the node. `signal` fires at SIGINT or SIGTERM. */
  readonly run: (signal: AbortSignal) => Promise<RunningNode>;
  /** Frees what the node itself does not close. */
  readonly release: (hasStarted: boolean) => Promise<void>;
  readonly health: Health;
  readonly log: (line: string) => void;
}

/** Ends a node inside a user's program, by `close` or by a signal, also while it starts. */
export class Shutdown {
  readonly #deps: ShutdownDeps;
  readonly #signalled = new AbortController();
  readonly #starting: Promise<RunningNode>;
  readonly #stopListening: (() => void) | undefined;
  readonly #cleanups: (() => unknown)[] = [];
  #graceTimer: NodeJS.Timeout | undefined;
  #stopping: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(deps: ShutdownDeps, onSignals: boolean) {
    this.#deps = deps;
    this.#starting = deps.run(this.#signalled.signal);
    // After `stop`, the client stays open: its calls would reject, and crash the program before the signal ends it.
    if (onSignals)
      this.#stopListening = endOnSignal({
        stop: () => this.#stopAtSignal(),
        drain: () => this.#logged(this.#drain()),
      });
  }

  /** Never settles if a signal is ending the process, because a rejection would crash the program first. */
  async started(): Promise<RaftHost> {
    const node = await this.#node();
    if (this.#stopping !== undefined) await new Promise(() => undefined);
    if (node === undefined) await this.#stop();
    return (await this.#starting).host;
  }

  onClose(cleanup: () => unknown): void {
    this.#cleanups.unshift(cleanup);
  }

  /** Idempotent. */
  close(): Promise<void> {
    return (this.#closing ??= this.#stop().finally(() => Promise.all(this.#cleanups.map((cleanup) => cleanup()))));
  }

  /** Undefined if the start has failed, which `started` reports. */
  #node(): Promise<RunningNode | undefined> {
    return this.#starting.catch(() => undefined);
  }

  /** A start may be slow or stuck, and has no leadership to hand over yet. */
  async #stopAtSignal(): Promise<void> {
    const stopped = this.#logged(this.#stop());
    if (await Promise.race([this.#node().then(() => true), sleep(START_TIMEOUT, false)])) await stopped;
  }

  async #drain(): Promise<void> {
    const { health, log } = this.#deps;
    this.#signalled.abort();
    health.drain();
    this.#graceTimer = setTimeout(() => {
      log(`this node closes, ${GRACE_PERIOD / 1_000} s after the signal: call node.close() in your signal handler`);
      void this.#logged(this.close());
    }, GRACE_PERIOD).unref();
    await (await this.#node())?.host.drain();
  }

  #stop(): Promise<void> {
    return (this.#stopping ??= this.#stopNode());
  }

  async #stopNode(): Promise<void> {
    this.#signalled.abort();
    this.#deps.health.drain();
    const node = await this.#node();
    try {
      await node?.close();
    } finally {
      clearTimeout(this.#graceTimer);
      this.#stopListening?.();
      await this.#deps.release(node !== undefined);
    }
  }

  #logged(work: Promise<void>): Promise<void> {
    return work.catch((error: unknown) => this.#deps.log(`the shutdown failed: ${errorMessage(error)}`));
  }
}
