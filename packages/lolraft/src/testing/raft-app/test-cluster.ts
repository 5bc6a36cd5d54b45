import {
  type Answer,
  type CommitOptions,
  type Committed,
  type NumberedOptions,
  RaftAppClient,
  RaftClient,
  type ReadOptions,
  type ServiceCallOptions,
  type WriteOptions,
} from '@lolraft/raft-client';
import { type AppCodec, type Clock, InvalidArgumentError, type Lead, type RaftNode } from '@lolraft/raft-core';
import { checkOptionNames, codecOf, toMilliseconds } from '@lolraft/raft-core/internal';
import { type GroupContext, isFactory, type RaftAppFactory, refuseClass } from '../../raft-app/factory.js';
import type { ManualClock } from '../clocks.js';
import type { Member } from '../node-set.js';
import { RaftAppNodes } from './nodes.js';
import type { Build } from './replica-check.js';

export interface RaftAppDeployOptions {
  /** Called after the first and the second node have restarted, for calls while both builds run. */
  readonly during?: (() => unknown) | undefined;
}

/** Milliseconds that the clock runs after a restart, so that the streams of clients connect again. */
const RECONNECT_TIME = 3_000;
/** `advance` gets the option `timeout` anew for each so many milliseconds of the clock. */
const ADVANCE_STEP = 1_000;

/** Milliseconds that the clock runs after a write, so that the nodes' short pauses end, such as that of a watch. */
const WRITE_TIME = 20;
/** With `eagerClock`, a client retries about seven times before it needs the clock. */
const BACKOFF = { min: 0.01, max: 1_000 };

/**
 * `clock`, but a pause below a millisecond ends by itself. A stream notices a restart only when the test reads it
 * again, and the clock stands still then.
 */
function eagerClock(clock: ManualClock): Clock {
  /** The time that those pauses have skipped. Without it, a deadline would set its timer again forever. */
  let skipped = 0;
  return {
    now: () => clock.now() + skipped,
    random: () => clock.random(),
    defer: (callback) => clock.defer(callback),
    setTimer(delay, callback) {
      if (delay >= 1) return clock.setTimer(delay, callback);
      let isCancelled = false;
      clock.defer(() => {
        if (isCancelled) return;
        skipped += Math.max(0, delay);
        callback();
      });
      return { cancel: () => void (isCancelled = true) };
    },
  };
}

/** A real client whose calls also drive and check the nodes. */
class CheckedClient extends RaftClient {
  readonly #nodes: RaftAppNodes;

  constructor(nodes: RaftAppNodes) {
    super({
      transport: nodes.network.client(),
      endpoints: nodes.addresses,
      clock: eagerClock(nodes.clock),
      backoff: BACKOFF,
    });
    this.#nodes = nodes;
    nodes.clients.add(this);
  }

  override write(payload: Uint8Array, options: CommitOptions): Promise<Committed>;
  override write(payload: Uint8Array, options?: WriteOptions | NumberedOptions): Promise<Answer>;
  override write(payload: Uint8Array, options?: object): Promise<Answer | Committed> {
    return this.#nodes.call(() => super.write(payload, options).finally(() => this.#nodes.sleep(WRITE_TIME)));
  }

  override read(payload: Uint8Array, options?: ReadOptions): Promise<Answer> {
    return this.#nodes.call(() => super.read(payload, options), Buffer.from(payload));
  }

  override call(
    service: string,
    method: string,
    payload: Uint8Array,
    options?: ServiceCallOptions,
  ): Promise<Uint8Array> {
    return this.#nodes.call(() => super.call(service, method, payload, options));
  }
}

/** `testCluster` for the factory of a `RaftApp`. */
export async function startRaftAppCluster(
  build: Build,
  timeout: number,
): Promise<RaftAppTestCluster<unknown, unknown>> {
  refuseClass(build as RaftAppFactory<unknown, unknown>, 'testCluster');
  const nodes = new RaftAppNodes(build, timeout);
  await nodes.exclusive(() => nodes.start());
  await nodes.verify();
  return new RaftAppTestCluster(nodes);
}

/** A `RaftApp` on three nodes in memory, and a client of them. Each call rejects with an `AppTestError` on a fault. */
export class RaftAppTestCluster<C = Uint8Array, R = Uint8Array, Q = C, A = R> extends RaftAppClient<C, R, Q, A> {
  readonly #nodes: RaftAppNodes;

  /** @internal Use `testCluster`. */
  constructor(nodes: RaftAppNodes) {
    super(new CheckedClient(nodes), codecOf(nodes.leader?.app as { readonly codec?: AppCodec<C, R, Q, A> }));
    this.#nodes = nodes;
  }

  /** Calls `setUp` for each node, and again whenever one has restarted. Use it for events, and for a node's work. */
  eachNode(setUp: (node: RaftNode<C, R, Q, A>) => void): void {
    if (typeof setUp !== 'function') throw new InvalidArgumentError('eachNode needs a function');
    this.#nodes.eachNode(setUp as (node: RaftNode<unknown, unknown>) => void);
  }

  /** Gives each node this work, as `lead` of a node does. If it fails in its term, the next call rejects. */
  lead(work: (lead: Lead) => unknown): void {
    this.eachNode((node) => {
      node.host.events.on('leadFailed', ({ error }) => this.#nodes.workFailed(error));
      node.lead(work);
    });
  }

  /** Moves the clock of the nodes, which gives commands their `time`. The timers that fall due run in order. */
  async advance(time: number | string): Promise<void> {
    const milliseconds = toMilliseconds(time, 'advance');
    if (!Number.isSafeInteger(milliseconds) || milliseconds < 0)
      throw new InvalidArgumentError(`advance needs milliseconds as a non-negative integer, not ${milliseconds}`);
    const nodes = this.#nodes;
    const { clock } = nodes;
    for (const end = clock.now() + milliseconds; clock.now() < end; ) {
      const delay = Math.min(ADVANCE_STEP, end - clock.now());
      await nodes.step(() => nodes.run(nodes.sleep(delay)));
    }
    await nodes.verify();
  }

  /** Stops the leader without a handover, and starts it again once another node leads. */
  async failover(): Promise<void> {
    await this.#restart(() => this.#nodes.restartOrder().at(-1) as Member, 'after a crash', true);
  }

  /**
   * Restarts the nodes one by one with another build, the leader last. Each replays its log.
   * @returns the same cluster with the types of that build. This object remains usable as a client with the old codec.
   */
  async deploy<C2 = Uint8Array, R2 = Uint8Array, Q2 = C2, A2 = R2>(
    app: RaftAppFactory<C2, R2, Q2, A2, GroupContext>,
    options: RaftAppDeployOptions = {},
  ): Promise<RaftAppTestCluster<C2, R2, Q2, A2>> {
    checkOptionNames('deploy', options, { during: true }, { only: true });
    const { during = () => undefined } = options;
    if (typeof during !== 'function') throw new InvalidArgumentError('during must be a function');
    const build: unknown = app;
    if (!isFactory(build)) throw new InvalidArgumentError('deploy needs a function that makes a RaftApp');
    refuseClass(build, 'deploy');
    this.#nodes.build = build;
    for (const [i, member] of this.#nodes.restartOrder().entries()) {
      if (i > 0) await during();
      await this.#restart(() => member, 'with the new build', false);
    }
    return new RaftAppTestCluster(this.#nodes);
  }

  /** Stops the nodes, closes the instances, and deletes their folders. */
  override close(): Promise<void> {
    return this.#nodes.close();
  }

  async #restart(select: () => Member, how: string, crashes: boolean): Promise<void> {
    await this.#nodes.exclusive(() => this.#nodes.restart(select(), how, crashes));
    await this.advance(RECONNECT_TIME);
  }
}
