import { ClosedError, Events, type AppCodec, type RaftError } from '@lolraft/raft-core';
import { backoff, onAbort, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { AppBridge } from './app-bridge.js';
import type { BridgedApp } from './bridged-app.js';
import type { AppLostError } from './errors.js';

/** A `RaftNode` or a `RaftHost`. */
export interface Restartable {
  shutdown(): Promise<void>;
  close(): Promise<void>;
}

export interface KeepOptions<N extends Restartable, C, R, Q, A> {
  /** The caller owns the bridge, and must close it. */
  readonly bridge: AppBridge;
  /** Starts the node with this app. Must reopen storage, transport and snapshot store, which close with each node. */
  readonly start: (app: BridgedApp<C, R, Q, A>) => Promise<N>;
  readonly codec: AppCodec<C, R, Q, A>;
  /**
   * The restart delay in milliseconds. It doubles from `delayMin` (default: 100) to `delayMax` (default: 30,000) while
   * starts fail or the app is soon lost again.
   */
  readonly delayMin?: number;
  readonly delayMax?: number;
}

/** The events of a `KeptNode`. */
export interface KeepEvents {
  /** The app was lost: the node is closed, and started again. */
  restarting: { readonly error: AppLostError };
  /** A start has failed; there will be another one after `delay` milliseconds. */
  startFailed: { readonly error: unknown; readonly delay: number };
  /** The node runs again. */
  restarted: { readonly starts: number };
}

interface Started<N extends Restartable, C, R, Q, A> {
  readonly app: BridgedApp<C, R, Q, A>;
  readonly node: N;
}

/** Attaches an app and starts a node with it. Detaches the app if the start fails. */
async function startWithApp<N extends Restartable, C, R, Q, A>(
  { bridge, codec, start }: KeepOptions<N, C, R, Q, A>,
  signal?: AbortSignal,
): Promise<Started<N, C, R, Q, A>> {
  const app = await bridge.attach(codec, signal);
  try {
    return { app, node: await start(app) };
  } catch (error) {
    await bridge.detach();
    throw error;
  }
}

const KEEP_OPTIONS = { bridge: true, start: true, codec: true, delayMin: true, delayMax: true };

/**
 * A node that restarts whenever it loses its app. Losing the app's state is equivalent to a crash, and recovery is the
 * same: `install`, then log replay. If the app itself reports a failure, its group stops as with any app, and there is
 * no restart.
 */
export class KeptNode<N extends Restartable, C, R, Q, A> {
  readonly events = new Events<KeepEvents>();
  readonly #options: KeepOptions<N, C, R, Q, A>;
  readonly #running: Promise<void>;
  readonly #stop = new AbortController();
  readonly #stopRequested: Promise<'stop'>;
  #current: Started<N, C, R, Q, A> | undefined;
  #starts = 1;
  /** The restarts since a node last ran for `delayMax`. */
  #retries = 0;
  #failure: RaftError | undefined;
  #waiting: { readonly resolve: (node: N) => void; readonly reject: (error: RaftError) => void }[] = [];
  #ending: Promise<void> | undefined;

  /** Made by `keepNode`. */
  private constructor(options: KeepOptions<N, C, R, Q, A>, started: Started<N, C, R, Q, A>) {
    this.#options = options;
    this.#current = started;
    this.#stopRequested = new Promise((resolve) => onAbort(this.#stop.signal, () => resolve('stop')));
    this.#running = this.#supervise(started);
  }

  /** See `keepNode`. */
  static async start<N extends Restartable, C, R, Q, A>(
    options: KeepOptions<N, C, R, Q, A>,
  ): Promise<KeptNode<N, C, R, Q, A>> {
    warnOfUnknownOptions('KeptNode.start', options, KEEP_OPTIONS);
    return new KeptNode(options, await startWithApp(options));
  }

  /** The node; undefined while it is being started again. */
  get node(): N | undefined {
    // A listener may learn of the loss before this class does, and must not see the node as running.
    return this.#current?.app.lost === undefined ? this.#current?.node : undefined;
  }

  /** How many times the node has been started. */
  get starts(): number {
    return this.#starts;
  }

  /** Resolves with the node once it runs. @throws {ClosedError} after `close` or `shutdown`. */
  running(): Promise<N> {
    const { node } = this;
    if (node !== undefined) return Promise.resolve(node);
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
    });
  }

  async #supervise(started: Started<N, C, R, Q, A>): Promise<void> {
    let current: Started<N, C, R, Q, A> | undefined = started;
    while (current !== undefined) {
      const startedAt = performance.now();
      const lost: AppLostError | 'stop' = await Promise.race([current.app.ended, this.#stopRequested]);
      if (lost === 'stop') return;
      if (performance.now() - startedAt >= this.#delayMax) this.#retries = 0;
      this.#current = undefined;
      this.events.emit('restarting', { error: lost });
      current = await this.#restart(current.node);
    }
  }

  /** Retries until the node starts. Returns undefined if a stop is requested first. */
  async #restart(previous: N): Promise<Started<N, C, R, Q, A> | undefined> {
    let open: N | undefined = previous;
    for (;;) {
      try {
        // `shutdown` transfers the leadership of groups that still run, so they continue without an election timeout.
        await open?.shutdown();
        open = undefined;
        if (!(await this.#pause())) return undefined;
        return await this.#startAgain();
      } catch (error) {
        if (this.#stop.signal.aborted) return undefined;
        this.events.emit('startFailed', { error, delay: this.#delay });
        open = undefined;
      }
    }
  }

  /** The delay before the next start, in milliseconds. The first is `delayMin`, even if that exceeds `delayMax`. */
  get #delay(): number {
    if (this.#retries === 0) return this.#delayMin;
    return backoff({ min: this.#delayMin, max: this.#delayMax }, this.#retries + 1);
  }

  get #delayMin(): number {
    return this.#options.delayMin ?? 100;
  }

  get #delayMax(): number {
    return this.#options.delayMax ?? 30_000;
  }

  async #startAgain(): Promise<Started<N, C, R, Q, A>> {
    const started = await startWithApp(this.#options, this.#stop.signal);
    this.#current = started;
    this.#starts++;
    this.events.emit('restarted', { starts: this.#starts });
    for (const { resolve } of this.#waiting.splice(0)) resolve(started.node);
    return started;
  }

  /** Waits with exponential backoff. Returns false if a stop is requested first. */
  async #pause(): Promise<boolean> {
    let timer: NodeJS.Timeout | undefined;
    const passed = new Promise<'passed'>((resolve) => {
      timer = setTimeout(resolve, this.#delay, 'passed');
    });
    this.#retries++;
    const outcome = await Promise.race([passed, this.#stopRequested]);
    clearTimeout(timer);
    return outcome === 'passed';
  }

  /** Transfers the node's leaderships, and closes it permanently. */
  shutdown(): Promise<void> {
    return this.#end((node) => node.shutdown());
  }

  /** Closes the node permanently. */
  close(): Promise<void> {
    return this.#end((node) => node.close());
  }

  #end(stopNode: (node: N) => Promise<void>): Promise<void> {
    this.#ending ??= this.#endBy(stopNode);
    return this.#ending;
  }

  async #endBy(stopNode: (node: N) => Promise<void>): Promise<void> {
    this.#failure = new ClosedError('the node');
    this.#stop.abort();
    await this.#running;
    for (const { reject } of this.#waiting.splice(0)) reject(this.#failure);
    const node = this.#current?.node;
    this.#current = undefined;
    if (node !== undefined) await stopNode(node);
  }

  /** Same as `shutdown`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.shutdown();
  }
}

/**
 * Starts a node whose app is another process, and restarts the node whenever the app is lost.
 * @throws {RaftError} if the first start fails. Later starts are retried.
 */
export function keepNode<N extends Restartable, C, R, Q, A>(
  options: KeepOptions<N, C, R, Q, A>,
): Promise<KeptNode<N, C, R, Q, A>> {
  return KeptNode.start(options);
}
