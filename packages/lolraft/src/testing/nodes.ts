import type { CodedApp, RaftApp } from '@lolraft/raft-core';
import type { EventLoop } from './clocks.js';
import { Comparison } from './comparison.js';
import { History } from './history.js';
import type { Instance } from './instance.js';
import { type Node, NodeSet } from './node-set.js';

/** One node replays the log since its last snapshot. It takes a new one after this many entries, to stay quick. */
const MAX_REPLAY = 4;

/** The nodes of a declared app. Their clock is separate from the app's. */
export class Nodes extends NodeSet<Instance> {
  readonly comparison = new Comparison();
  readonly history = new History();
  /** Creates the app of each node that starts from now on. */
  create: () => Instance;
  readonly #onApplied: () => void;

  constructor(loop: EventLoop, name: string, create: () => Instance, onApplied: () => void) {
    super(loop, name);
    this.create = create;
    this.#onApplied = onApplied;
  }

  /**
   * Restarts one follower from a new snapshot and moves its keys, restarts the other from its log, and compares all.
   * @throws {AppTestError}
   */
  async verify(): Promise<void> {
    await this.until(() => this.agree());
    const [restored, replaying] = this.followers() as [Node<Instance>, Node<Instance>];
    await this.run(restored.raft.takeSnapshot());
    await this.restart(restored.member, 'restarted from a snapshot');
    this.running.get(restored.member.id)?.instance.moveKeys();
    const { appliedIndex, snapshotIndex } = replaying.raft.status();
    if (appliedIndex - snapshotIndex > MAX_REPLAY) await this.run(replaying.raft.takeSnapshot());
    await this.restart(replaying.member, 'which has replayed its log');
    const states = (): Map<string, Instance> =>
      new Map([...this.running.values()].map(({ label, instance }) => [label, instance]));
    // Other writes may be under way, so the states are taken in the turn in which the nodes agree.
    let compared: Promise<void> | undefined;
    await this.until(() => {
      if (this.agree()) compared = this.comparison.compare(states());
      return compared !== undefined;
    });
    await compared;
  }

  protected open(label: string): { readonly instance: Instance; readonly app: RaftApp } {
    const instance = this.create();
    return { instance, app: this.#observed(label, instance) };
  }

  protected async release(instance: Instance): Promise<void> {
    await instance.replica.machine.engine?.close();
  }

  /**
   * Reports applied entries to `comparison`. Disables the node's own comparison, which runs rarely and whose repair
   * would hide a difference from the test.
   */
  #observed(label: string, instance: Instance): CodedApp<unknown, unknown> {
    const app = { ...instance.app };
    delete app.applyInSteps;
    delete app.comparison;
    return {
      ...app,
      // The nodes share one clock, so they compare none. Idempotency keys expire by it too.
      attachToHost: (host) => app.attachToHost?.({ ...host, members: undefined, logTime: undefined }),
      install: async (snapshot) => {
        await app.install(snapshot);
        this.installed.add(instance);
      },
      apply: (commands) =>
        commands.map((command) => {
          const { step, response } = instance.apply(command);
          this.comparison.record(label, instance, step, response);
          this.history.record(command);
          this.#onApplied();
          return response;
        }),
    };
  }
}
