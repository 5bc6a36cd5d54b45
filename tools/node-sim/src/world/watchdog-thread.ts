// The bundle replaces the watchdog's thread and its view of the heap with these simulated versions.
import { closeSync } from 'node:fs';
import { compileFunction } from 'node:vm';
import { UnavailableError } from '@lolraft/raft-core';
import type { ThreadMethod, ThreadSender } from '@lolraft/raft-core/internal';
import { processAs } from '../runtime/current.js';
import { NodeProcess } from './machine.js';
import { probes } from './probes.js';
import type { World } from './world.js';

/** The probability that a call of the thread is lost, and that it is late by up to `MAX_LATENESS` milliseconds. */
const [LOSS, LATENESS, MAX_LATENESS] = [0.1, 0.15, 2_500];

/** `ThreadCall.data` of the simulated transport. */
export interface ThreadTarget {
  readonly address: string;
  readonly method: ThreadMethod;
}

type Descriptors = Readonly<Record<string, number>> | undefined;

/** `isMainThread` is false, because the watchdog's thread would otherwise use the inspector. */
export const isMainThread = false;

/** A heap budget that is never exceeded, because the real heap differs between two runs of a seed. */
export class HeapBudget {
  readonly usedBefore = 0;
  readonly isExceeded = false;
}

/** The worlds in which no call of a thread is lost or late at present. */
export const reliableWorlds = new WeakSet<World>();

/** The watchdog thread of each process. */
export const watchdogThreads = new WeakMap<NodeProcess, Worker>();

/**
 * Runs the real program of the watchdog's thread with simulated globals. A call is synchronous, so the kernel's time
 * cannot pass during it. The thread therefore runs ahead of that time, and schedules its effects.
 */
export class Worker {
  readonly #process = processAs(NodeProcess);
  /** The thread's time, on the kernel's scale. */
  #now = 0;
  /** Milliseconds for which the watched thread has computed. */
  #processorTime = 0;
  /** Whether the watched thread waits for a processor. */
  #isStarved = false;
  #ticker: { readonly tick: () => void; readonly interval: number } | undefined;
  #onMessage: ((message: unknown) => void) | undefined;
  #isLastTickDue = false;

  constructor(source: string, { workerData }: { readonly workerData: { readonly statistics: Descriptors } }) {
    for (const descriptor of Object.values(workerData.statistics ?? {})) closeSync(descriptor);
    const globals = this.#globals({ ...workerData, statistics: { stat: 0, status: 0 } });
    Reflect.apply(compileFunction(source, Object.keys(globals)), undefined, Object.values(globals));
    watchdogThreads.set(this.#process, this);
  }

  on(): this {
    return this;
  }

  unref(): void {
    // The simulated thread has no handle to release.
  }

  postMessage(message: unknown): void {
    this.#onMessage?.(message);
  }

  /**
   * Lets the running call take that long, in whole ticks. A call that waits uses no processor time.
   * @throws {Error} if the thread ends the process, because the simulation needs its stack back.
   */
  block(milliseconds: number, { waits = false, isStarved = false } = {}): void {
    this.#isStarved = isStarved;
    const process = this.#process;
    this.#now = Math.max(process.kernel.now, process.busyUntil);
    for (const end = this.#now + milliseconds; this.#ticker !== undefined && this.#now < end; ) {
      const { tick, interval } = this.#ticker;
      this.#now += interval;
      if (!waits) this.#processorTime += interval;
      tick();
    }
    const hasEnded = this.#ticker === undefined;
    // The process must end before it sends anything.
    process.occupy(this.#now - process.kernel.now + (hasEnded ? 1 : 0));
    if (hasEnded) throw new Error('the call never returns');
    if (this.#isLastTickDue) return;
    this.#isLastTickDue = true;
    // At this tick, the thread sees that the call has returned.
    queueMicrotask(() => {
      this.#isLastTickDue = false;
      this.#ticker?.tick();
    });
  }

  #globals(workerData: object): Record<string, unknown> {
    const process = this.#process;
    const { world, machine } = process;
    const on = (_: string, listener: (message: unknown) => void): unknown => (this.#onMessage = listener);
    const writeSync = (_: number, line: string): void => this.#schedule(() => world.log(line.trimEnd()));
    // One text serves as both files of the thread in /proc.
    const readSync = (_: number, buffer: Buffer): number =>
      buffer.write(
        `1 (node) ${this.#isStarved ? 'R' : 'S'}${' 0'.repeat(10)} ${this.#processorTime / 10} 0 \nVmRSS: 0`,
      );
    const modules: Record<string, object> = {
      'node:worker_threads': { workerData, parentPort: { on } },
      'node:fs': { readSync, writeSync },
      'node:vm': { runInThisContext: () => this.#send },
    };
    const kill = (): void => {
      world.count('ended process');
      world.log(`the watchdog ends ${machine.id}`);
      process.kill();
    };
    return {
      process: {
        getBuiltinModule: (name: string) => modules[name],
        kill: () => this.#schedule(kill),
      },
      performance: { now: () => this.#now },
      Date: { now: () => process.date() + Math.floor(this.#now - world.now) },
      Atomics: { load: Atomics.load, store: Atomics.store, notify: () => 0, wait: () => 'ok' },
      setInterval: (tick: () => void, interval: number) => (this.#ticker = { tick, interval }),
      clearInterval: () => (this.#ticker = undefined),
      // The thread sets a timer only after its last tick.
      setTimeout: (run: () => void, delay: number) => {
        this.#now += delay;
        run();
      },
    };
  }

  /** Runs an effect of the thread at the thread's time, unless the process has ended by then. */
  #schedule(run: () => void): void {
    const { kernel } = this.#process;
    kernel.after(this.#now - kernel.now, () => {
      if (this.#process.alive) run();
    });
  }

  /** Each call has a connection of its own, so calls may overtake each other. */
  readonly #send: ThreadSender<ThreadTarget> = (target, payload) =>
    this.#schedule(() => {
      const { world, kernel, cuts } = this.#process;
      const { random, latency } = world;
      const mayFail = !reliableWorlds.has(world);
      if (cuts.has(target.address) || (mayFail && random.chance(LOSS))) {
        world.count('lost notice');
        return;
      }
      const delay = random.between(0.1, mayFail && random.chance(LATENESS) ? MAX_LATENESS : 3 * latency);
      kernel.after(delay, () => this.#deliver(target, payload));
    });

  #deliver({ address, method: { service, method } }: ThreadTarget, payload: Uint8Array): void {
    const { world } = this.#process;
    const listener = world.listeners.get(address);
    const { signal } = new AbortController();
    const context = { signal, remaining: undefined, traceparent: undefined, credential: undefined, forwarded: false };
    const call = async (): Promise<void> => {
      const handlers = listener?.serving.handlers;
      if (listener === undefined || handlers === undefined) return;
      try {
        await handlers.onCall({ type: 'invoke', service, method, payload }, context);
      } catch (error) {
        // The receiving node is starting or stopping, so the call is lost.
        if (error instanceof UnavailableError) return;
        throw error;
      }
      probes.get(listener.process)?.notice?.(payload);
    };
    listener?.process.input(() => world.spawn(call()));
  }
}
