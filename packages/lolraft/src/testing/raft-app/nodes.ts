import { randomUUID } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { errorMessage } from '@lolraft/app/internal';
import { ClosedError, DEFAULT_GROUP, type RaftApp, type RaftNode } from '@lolraft/raft-core';
import { hasMethods } from '@lolraft/raft-core/internal';
import { openInstance } from '../../raft-app/factory.js';
import { refuseClassApp } from '../../refuse-class-app.js';
import { EventLoop, realTimers } from '../clocks.js';
import { AppTestError } from '../errors.js';
import { type Node, NodeSet } from '../node-set.js';
import { type Build, type Replica, ReplicaCheck } from './replica-check.js';

type SetUp = (node: RaftNode<unknown, unknown>) => void;

/** The nodes of a `RaftApp`. Their clock gives its log time. The first fault that they find closes them. */
export class RaftAppNodes extends NodeSet<Replica> {
  /** Makes the app of each node that starts from now on. */
  build: Build;
  /** The clients to close before the nodes. */
  readonly clients = new Set<{ close(): Promise<void> }>();
  readonly #loop: EventLoop;
  readonly #timeout: number;
  /** The parent of the instances' folders. It exists only if an instance uses its `folder`. */
  readonly #folder = path.join(tmpdir(), `lolraft-test-${randomUUID()}`);
  readonly #check = new ReplicaCheck(async (label, build) => {
    await rm(path.join(this.#folder, 'restored'), { recursive: true, force: true });
    return this.#openReplica(label, build, 'restored');
  });
  readonly #setUps: SetUp[] = [];
  /** The tail of the queue of checks and restarts, which run one at a time. */
  #queue: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | undefined;
  #fault: unknown;
  #failedWork: AppTestError | undefined;

  /** @param timeout real milliseconds for each step. */
  constructor(build: Build, timeout: number, loop = new EventLoop()) {
    super(loop, 'test');
    this.build = build;
    this.#timeout = timeout;
    this.#loop = loop;
  }

  eachNode(setUp: SetUp): void {
    for (const { raft } of this.running.values()) setUp(raft);
    this.#setUps.push(setUp);
  }

  workFailed(cause: unknown): void {
    const message = `the work on the leader has failed: ${errorMessage(cause)}`;
    this.#failedWork ??= new AppTestError('NODE_FAILED', message, { cause });
  }

  /** Resolves once a caller has let the clock run for `milliseconds`. */
  sleep(milliseconds: number): Promise<void> {
    return new Promise((resolve) => void this.clock.setTimer(milliseconds, resolve));
  }

  /** Runs a call of a client, and then the checks. @param query the query, if the call is a read. */
  async call<T>(send: () => Promise<T>, query?: Uint8Array): Promise<T> {
    const [result] = await this.step(() => this.run(Promise.allSettled([send()])));
    await this.verify(query);
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  }

  /** @throws {AppTestError} */
  verify(query?: Uint8Array): Promise<void> {
    return this.exclusive(async () => {
      // Other writes may be under way, so the views are taken in the turn in which the nodes agree.
      let compared: Promise<void> | undefined;
      await this.until(() => {
        const replicas = [...this.running.values()].map(({ instance }) => instance);
        if (this.agree()) compared = this.#loop.hold(this.#check.compare(replicas, query));
        return compared !== undefined;
      });
      await compared?.catch((cause: unknown) => {
        if (cause instanceof AppTestError) throw cause;
        const message = `the app cannot make or install a snapshot, or go on from one: ${errorMessage(cause)}`;
        throw new AppTestError('NODE_FAILED', message, { cause });
      });
      if (this.#failedWork !== undefined) throw this.#failedWork;
    });
  }

  /** Runs `work` as a step, after all previously queued work. */
  exclusive(work: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(() => this.step(work));
    // The queue ignores a failure, because the caller gets the error.
    this.#queue = Promise.allSettled([result]);
    return result;
  }

  /** Runs `work`. If it fails or times out, the nodes close, and each later step fails with the same error. */
  async step<T>(work: () => Promise<T>): Promise<T> {
    if (this.#closing !== undefined) throw this.#fault;
    try {
      return await this.#timed(work());
    } catch (error) {
      // An app that hangs may prevent the close too. The first fault says more.
      await Promise.allSettled([this.close(error)]);
      throw this.#fault;
    }
  }

  override close(fault: unknown = new ClosedError('the test cluster')): Promise<void> {
    this.#fault ??= fault;
    return (this.#closing ??= this.#timed(this.#close()).finally(() =>
      rm(this.#folder, { recursive: true, force: true }),
    ));
  }

  async #close(): Promise<void> {
    const closed = Promise.all([...this.clients].map((client) => client.close()));
    await super.close();
    await this.run(closed);
    await this.#check.close();
  }

  async #timed<T>(work: Promise<T>): Promise<T> {
    const { promise: timeout, reject } = Promise.withResolvers<never>();
    const message =
      `a call has not ended within ${this.#timeout} ms: look for a promise of the app that stays pending. ` +
      'If the app is just slow, raise the option timeout';
    const timer = realTimers.setTimeout(() => reject(new AppTestError('TIMEOUT', message)), this.#timeout);
    try {
      return await Promise.race([work, timeout]);
    } finally {
      realTimers.clearTimeout(timer);
    }
  }

  protected async open(label: string, id: string): Promise<{ readonly instance: Replica; readonly app: RaftApp }> {
    const instance = await this.#loop.hold(this.#openReplica(label, this.build, id));
    const { app } = instance;
    const { durableState } = app;
    const held = <T>(result: T): T => (result instanceof Promise ? (this.#loop.hold(result) as T) : result);
    const load = async (loading: unknown): Promise<void> => {
      await held(loading);
      this.installed.add(instance);
    };
    const observed = replacing(app, {
      apply: (commands) => held(this.#check.apply(instance, commands)),
      applyInSteps: undefined,
      query: (request) => held(app.query(request)),
      install: (snapshot) => load(app.install(snapshot)),
      durableState: durableState && replacing(durableState, { open: (stored) => load(durableState.open(stored)) }),
    });
    return { instance, app: observed };
  }

  protected release(instance: Replica): Promise<void> {
    return this.#loop.hold(instance.close());
  }

  protected override started({ raft }: Node<Replica>): void {
    for (const setUp of this.#setUps) setUp(raft);
  }

  async #openReplica(label: string, build: Build, name: string): Promise<Replica> {
    const create: Build = async (context) => {
      const app = await build(context);
      if (!hasMethods(app, 'install')) refuseClassApp('testCluster', app);
      return app;
    };
    return { ...(await openInstance(create, DEFAULT_GROUP, path.join(this.#folder, name))), label, build };
  }
}

/** `target` with other members. All else stays live and bound to it, so the node sees each feature of the app. */
function replacing<T extends object>(target: T, members: { readonly [K in keyof T]?: T[K] | undefined }): T {
  return new Proxy(members as T, {
    has: (_, name) => name in target,
    get(_, name) {
      if (Object.hasOwn(members, name)) return Reflect.get(members, name);
      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function' ? (member.bind(target) as unknown) : member;
    },
  });
}
