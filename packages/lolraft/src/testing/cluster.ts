import { AsyncLocalStorage } from 'node:async_hooks';
import type { DeclaredApp } from '@lolraft/app';
import {
  errorMessage,
  decodeMessage,
  isMessage,
  type MigrationReport,
  type Request,
  type Replica,
  versionOf,
  WatchCheck,
  Workers,
} from '@lolraft/app/internal';
import { ClosedError, InvalidArgumentError } from '@lolraft/raft-core';
import { withoutClass } from '../dev/without-class.js';
import { AppTestClock, EventLoop, realTimers } from './clocks.js';
import { AppTestError } from './errors.js';
import { describeStep, Instance } from './instance.js';
import { Nodes } from './nodes.js';
import { type DeploySettings, DeployTrial } from './deploys/deploy-trial.js';

export interface ClusterSettings {
  /** The initial date, in milliseconds since 1970. */
  readonly now: number;
  readonly seed: string;
  readonly sqlite: string | undefined;
  /** The timeout of a call, in real milliseconds. */
  readonly timeout: number;
  readonly log: (line: string) => void;
}

/** Runs work that waits for no handler, and then restarts the timeout of the call. */
type Untimed = <T>(part: () => Promise<T>) => Promise<T>;

/** While the clock advances, the nodes are restarted and compared after this many entries. */
const CHECK_INTERVAL = 500;

/** Runs the calls of a test: waits for their background work, checks the nodes, moves the clock and deploys. */
export class Cluster {
  readonly name: string;
  readonly isSharded: boolean;
  readonly nodes: Nodes;
  /** The clock of the app. */
  readonly clock: AppTestClock;
  /** The functions to call when the state may have changed, and when the cluster closes. */
  readonly listeners = new Set<() => void>();
  /** The clients to close when the cluster closes. */
  readonly clients = new Set<{ close(): Promise<void> }>();
  /** The app's handlers, cron jobs and work of `lead`, shared by all nodes. */
  workers: Workers;
  readonly #settings: ClusterSettings;
  readonly #trial = new DeployTrial();
  readonly #loop = new EventLoop();
  /** Marks the async context of handlers, cron jobs and the work of `lead`. */
  readonly #inBackground = new AsyncLocalStorage<true>();
  /** The running handlers and cron jobs. */
  readonly #running = new Set<{ readonly name: string; readonly done: Promise<unknown> }>();
  /** The first missed change of a watch that no call has reported yet. */
  #violation: AppTestError | undefined;
  /** The late work of each node, also of replaced ones. */
  readonly #late: Pick<Replica['machine']['runner'], 'lateErrors' | 'lateChanges'>[] = [];
  /** The tail of the queue of checks, advances and deploys, which run one at a time. */
  #queue: Promise<unknown> = Promise.resolve();
  #hasUncheckedCall = false;
  #closing: Promise<void> | undefined;
  #closeReason: unknown;

  constructor(app: DeclaredApp, settings: ClusterSettings, isSharded: boolean) {
    this.isSharded = isSharded;
    this.#settings = settings;
    this.clock = new AppTestClock(this.#loop, settings.now);
    this.workers = new Workers(app);
    this.name = app.name;
    this.nodes = new Nodes(this.#loop, this.name, this.#factory(withoutClass(app), this.workers), () => this.#notify());
  }

  get isClosed(): boolean {
    return this.#closing !== undefined;
  }

  /** Starts the nodes. No timeout is needed, because no handler is registered yet. */
  async start(): Promise<void> {
    try {
      await this.nodes.start();
      await this.#untilMigrated();
      await this.#settle();
    } catch (error) {
      await this.#end(error);
      throw error;
    }
  }

  /** Sends a write, and waits for its background work and for the check of the nodes. */
  async write<T>(send: () => Promise<T>): Promise<T> {
    // The call that has started a handler waits for it, and checks the nodes afterwards.
    if (this.#inBackground.getStore() === true) return this.read(send);
    this.#checkOpen();
    const sent = this.nodes.run(send());
    const ended = Promise.allSettled([sent]).then(() => (this.#hasUncheckedCall = true));
    await this.#exclusive('a write', async () => {
      await ended;
      await this.#settle();
      if (this.#hasUncheckedCall) await this.#verify();
    });
    return sent;
  }

  async read<T>(send: () => Promise<T>): Promise<T> {
    this.#checkOpen();
    return this.nodes.run(send());
  }

  /** Records a query, so that a later deploy can repeat it. */
  recordQuery(payload: Uint8Array): void {
    if (!isMessage(payload)) return;
    const { header, input } = decodeMessage<Request>(payload);
    if (header.type === 'query')
      this.#trial.calls.add({ kind: 'query', name: header.name, input, after: this.nodes.history.lastIndex });
  }

  /** Returns a function to call after each entry. If a watch of `query` would miss a change, the write fails. */
  watchCheck(query: Uint8Array): () => void {
    let check: WatchCheck | undefined;
    return () => {
      const replica = this.nodes.leader?.replica;
      if (replica?.modes.changes.build.fits !== true || this.isClosed) return;
      if (check?.replica !== replica) check = new WatchCheck(replica, query);
      const message = check.run();
      if (message !== undefined) this.#violation ??= new AppTestError('MISSED_CHANGE', message);
    };
  }

  advance(milliseconds: number): Promise<void> {
    return this.#exclusive('advance', async () => {
      const end = this.clock.now() + milliseconds;
      do {
        await this.#settle();
        if (this.nodes.comparison.unchecked >= CHECK_INTERVAL) await this.#verify();
      } while (this.#violation === undefined && this.clock.step(end));
      if (this.nodes.comparison.unchecked > 0) await this.#verify();
    });
  }

  /** Restarts the nodes with new code, and waits until it is in force. If that fails, goes back to the old code. */
  async deploy(declared: DeclaredApp, settings: DeploySettings): Promise<MigrationReport[]> {
    const app = withoutClass(declared);
    const workers = new Workers(app);
    const create = this.#factory(app, workers);
    let failure: Error | undefined;
    let reports: MigrationReport[] = [];
    await this.#exclusive('deploy', async (untimed) => {
      await this.#settle();
      const { replica } = this.nodes.leader as Instance;
      failure = versionError(app, replica);
      if (failure !== undefined) return;
      const options = {
        ...settings,
        history: this.nodes.history,
        sqlite: this.#settings.sqlite,
        now: this.clock.date(),
        isSharded: this.isSharded,
      };
      // An invalid schema must not close the cluster either.
      const [trial] = await untimed(() => Promise.allSettled([this.#trial.check(replica, app, options)]));
      if (trial.status === 'rejected') return void (failure = trial.reason as Error);
      reports = trial.value;
      for (const [queue, handler] of this.workers.handlers) workers.handlers.set(queue, handler);
      for (const work of this.workers.leads.all) workers.lead(work);
      const old = this.nodes.create;
      this.nodes.create = create;
      failure = await this.#upgrade();
      if (failure === undefined) this.workers = workers;
      else {
        this.nodes.create = old;
        await this.nodes.restartAll('after a rollback');
      }
      await this.#settle();
      await this.#verify();
    });
    if (failure !== undefined) throw failure;
    return reports;
  }

  /** Wraps a handler or a cron job, so that calls wait for it. */
  tracked<P extends unknown[]>(name: string, work: (...parameters: P) => unknown): (...parameters: P) => unknown {
    const run = this.inBackground(work);
    // Return a non-function unchanged, so that `Workers` rejects it.
    if (typeof work !== 'function') return work;
    return (...parameters) => {
      const result = new Promise((resolve) => resolve(run(...parameters)));
      const entry = { name, done: Promise.allSettled([result]).then((): boolean => this.#running.delete(entry)) };
      this.#running.add(entry);
      return result;
    };
  }

  /** Wraps work whose writes must not wait for background work, which may be the work itself. */
  inBackground<P extends unknown[]>(work: (...parameters: P) => unknown): (...parameters: P) => unknown {
    if (typeof work !== 'function') return work;
    return (...parameters) => this.#inBackground.run(true, work, ...parameters);
  }

  /** @throws {AppTestError} `MISSED_CHANGE` or `LATE_WORK` if background work has caused one since the last call. */
  async close(): Promise<void> {
    await this.#end(undefined);
    for (const { lateChanges } of this.#late) lateChanges.end();
    this.#throwViolation();
  }

  #end(reason: unknown): Promise<void> {
    if (this.#closing !== undefined) return this.#closing;
    this.#closeReason = reason;
    // A client may call `close` again.
    this.#closing = Promise.resolve().then(async () => {
      const closed = Promise.all([...this.clients].map((client) => client.close()));
      this.#notify();
      await this.nodes.close();
      await this.nodes.run(closed);
      this.#inBackground.disable();
    });
    return this.#closing;
  }

  #checkOpen(): void {
    if (this.isClosed) throw (this.#closeReason as Error | undefined) ?? new ClosedError('the test cluster');
  }

  #notify(): void {
    for (const listener of this.listeners) listener();
  }

  #factory(app: DeclaredApp, workers: Workers): () => Instance {
    const { seed, log, sqlite } = this.#settings;
    const { calls } = this.#trial;
    const options = { clock: this.clock, workers, seed, log, calls, sqlite, isSharded: this.isSharded };
    return () => {
      const instance = new Instance(app, options);
      const { lateErrors, lateChanges } = instance.replica.machine.runner;
      this.#late.push({ lateErrors, lateChanges });
      return instance;
    };
  }

  /** Restarts all nodes with the new code. Returns the error if that code has not come into force. */
  async #upgrade(): Promise<AppTestError | undefined> {
    try {
      await this.nodes.restartAll('with the new build');
      await this.#untilMigrated();
      return undefined;
    } catch (error) {
      if (error instanceof AppTestError) return error;
      throw error;
    }
  }

  /** Waits until the leader's build may run. @throws {AppTestError} `MIGRATION_FAILED` */
  #untilMigrated(): Promise<void> {
    return this.nodes.until(() => {
      const build = this.nodes.leader?.replica.modes.changes.build;
      if (build?.error !== undefined) throw new AppTestError('MIGRATION_FAILED', build.error);
      return build?.mayRun === true;
    });
  }

  /** Waits until no timer, effect or cron run is due or under way at the present date. */
  async #settle(): Promise<void> {
    const isIdle = (): boolean => this.nodes.leader?.replica.scheduler?.isIdle === true;
    for (;;) {
      await this.nodes.until(() => this.isClosed || this.#running.size > 0 || isIdle());
      this.#checkOpen();
      if (this.#running.size === 0) return;
      await Promise.all([...this.#running].map(({ done }) => done));
    }
  }

  async #verify(): Promise<void> {
    this.#hasUncheckedCall = false;
    await this.nodes.verify();
  }

  #throwViolation(): void {
    for (const { lateErrors: errors } of this.#late) {
      for (const [name, cause] of errors) {
        const message = `work of the command or migration ${name} has failed after its end: ${errorMessage(cause)}`;
        this.#violation ??= new AppTestError('LATE_WORK', message, { cause });
      }
      errors.clear();
    }
    const violation = this.#violation;
    this.#violation = undefined;
    if (violation !== undefined) throw violation;
  }

  /** Runs `work` after all previously queued work. If it fails or times out, the cluster closes. */
  #exclusive(call: string, work: (untimed: Untimed) => Promise<void>): Promise<void> {
    if (this.#inBackground.getStore() === true)
      return Promise.reject(new InvalidArgumentError(`call ${call} from the test, not from a handler`));
    const result = this.#queue.then(async () => {
      this.#checkOpen();
      let timer: NodeJS.Timeout | undefined;
      let startTimer = (): void => undefined;
      const timeout = new Promise<never>((_, reject) => {
        startTimer = () =>
          void (timer = realTimers.setTimeout(() => reject(this.#timeoutError(call)), this.#settings.timeout));
      });
      const untimed: Untimed = (part) => {
        realTimers.clearTimeout(timer);
        return part().finally(startTimer);
      };
      startTimer();
      try {
        await Promise.race([work(untimed), timeout]);
      } catch (error) {
        await this.#end(error);
        this.#throwViolation();
        this.#checkOpen();
      } finally {
        realTimers.clearTimeout(timer);
      }
      this.#throwViolation();
    });
    // The queue ignores a failure, because the caller gets the error.
    this.#queue = Promise.allSettled([result]);
    return result;
  }

  #timeoutError(call: string): AppTestError {
    const names = [...new Set([...this.#running].map(({ name }) => name))];
    const { lastStep } = this.nodes.comparison;
    const last = lastStep === undefined ? '' : `, last ${describeStep(lastStep)}`;
    const cause =
      names.length > 0
        ? `it waits for ${names.join(' and ')}. A handler must end without the help of the test, and of fake timers`
        : `timers, effects or cron jobs keep running${last}. Look for a loop`;
    const date = new Date(this.clock.now()).toISOString();
    return new AppTestError(
      'TIMEOUT',
      `${call} has not ended within ${this.#settings.timeout} ms, at the date ${date}: ${cause}. ` +
        'If the work is just slow, raise the option timeout',
    );
  }
}

/** The error for a build of another version. A node refuses it too, but only a test can start with it instead. */
function versionError(app: DeclaredApp, { machine }: Replica): AppTestError | undefined {
  const { lastVersion = 1 } = machine.meta.manifest ?? {};
  const { lastVersion: own = lastVersion } = versionOf(app);
  if (own === lastVersion) return undefined;
  return new AppTestError(
    'MIGRATION_FAILED',
    `a deploy cannot change the version of ${app.name} from ${lastVersion} to ${own}: write version: ${lastVersion}. ` +
      'Commands may change without a version, and data changes by a named migration (docs/deploying.md). ' +
      `If version ${own} is deployed already, pass it to testCluster. To try its migrate on old data, use replay`,
  );
}
