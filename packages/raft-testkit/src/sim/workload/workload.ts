import { NotLeaderError } from '@lolraft/raft-core';
import type { CallEnd } from './calls.js';
import type { SimRandom } from '../kernel/random.js';
import { type ClientSession, noSession, SessionLoad } from './session-load.js';
import type { Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** Clients stop after this many calls in a run. */
const MAX_CALLS = 1_500;

/** One client's presumed leader of each group. Clients learn independently, so some keep calling a deposed leader. */
type LeaderHints = (SimNode | undefined)[] & { readonly sessions: readonly ClientSession[] };

/** Clients that write, compare-and-set and read. They follow leader hints, and sometimes call the wrong node. */
export class Workload {
  readonly #cluster: SimCluster;
  readonly #scenario: Scenario;
  readonly #random: SimRandom;
  readonly #sessions: SessionLoad | undefined;
  #stopped = false;
  #values = 0;
  #sent = 0;

  constructor(cluster: SimCluster, scenario: Scenario) {
    this.#cluster = cluster;
    this.#scenario = scenario;
    this.#random = cluster.kernel.random.fork();
    const { sessions } = scenario;
    this.#sessions = sessions === undefined ? undefined : new SessionLoad(cluster, sessions, this.#random);
    for (let i = 0; i < scenario.clients; i++) {
      const hints = cluster.ledgers.map(() => undefined);
      this.#scheduleBurst(Object.assign(hints, { sessions: cluster.ledgers.map(noSession) }));
    }
  }

  stop(): void {
    this.#stopped = true;
    this.#sessions?.stop();
  }

  /** Schedules a client's next burst. `patience` is the mean extra delay after a rejected call, in milliseconds. */
  #scheduleBurst(hints: LeaderHints, backoff = 0): void {
    const wait = this.#random.between(0, this.#scenario.thinkMax + 2 * backoff);
    this.#cluster.kernel.quietly(wait, () => {
      if (this.#stopped || this.#sent > MAX_CALLS) return;
      const group = this.#random.int(this.#cluster.ledgers.length);
      const guess = hints[group];
      // A client that knows no leader probes with a single call.
      const count = guess === undefined || this.#random.chance(0.3) ? 1 : 1 + this.#random.int(this.#scenario.burst);
      const node =
        guess === undefined || this.#random.chance(this.#scenario.stray)
          ? this.#random.pick(this.#cluster.nodes)
          : guess;
      this.#sent += count;
      let open = count;
      let backoff = 0;
      let waiting = true;
      const proceed = (): void => {
        if (waiting) this.#scheduleBurst(hints, backoff);
        waiting = false;
      };
      const end = (): void => {
        if (--open === 0) proceed();
      };
      // The client continues after this time, even if responses are outstanding.
      this.#cluster.kernel.quietly(this.#scenario.patience, proceed);
      const done = (result: CallEnd): void => {
        this.#learn(hints, group, result);
        if (result.type === 'notApplied') backoff = this.#cluster.consensus.heartbeatInterval;
        end();
      };
      for (let i = 0; i < count; i++) {
        if (this.#send(node, group, hints.sessions[group], done)) continue;
        hints[group] = undefined;
        backoff = this.#cluster.consensus.heartbeatInterval;
        end();
      }
    });
  }

  #learn(hints: LeaderHints, group: number, end: CallEnd): void {
    if (end.type === 'ok') return;
    hints[group] =
      end.error instanceof NotLeaderError
        ? this.#cluster.nodes.find(({ id }) => id === (end.error as NotLeaderError).leader?.id)
        : this.#random.pick(this.#cluster.nodes);
  }

  /** Sends one random call. Returns false if the node is down or has not started. */
  #send(node: SimNode, group: number, session: ClientSession | undefined, done: (end: CallEnd) => void): boolean {
    const random = this.#random;
    const key = random.int(this.#scenario.keys);
    const timeout = random.chance(0.1) ? random.between(1, this.#cluster.consensus.electionTimeoutMax) : undefined;
    const kind = random.unit();
    if (kind < 0.005 && this.#scenario.compaction !== undefined)
      return this.#cluster.snapshot(random.pick(this.#cluster.nodes), group, done) !== undefined;
    if (kind < 0.35) {
      const lease = this.#scenario.settings !== undefined && random.chance(0.7);
      return (
        this.#cluster.read(node, group, key, { timeout, level: lease ? 'lease' : 'linearizable' }, done) !== undefined
      );
    }
    if (kind < 0.4) {
      return (
        this.#cluster.read(random.pick(this.#cluster.nodes), group, key, { timeout, level: 'local' }, done) !==
        undefined
      );
    }
    const padding = random.int(this.#scenario.paddingMax + 1);
    const value = ++this.#values;
    if (kind < 0.45)
      return (
        this.#cluster.write(
          node,
          this.#cluster.put(key, value, group),
          { timeout, padding, acknowledge: 'commit' },
          done,
        ) !== undefined
      );
    const command =
      kind < 0.85
        ? this.#cluster.put(key, value, group)
        : this.#cluster.cas(key, random.chance(0.8) ? this.#latest(group, key) : random.int(value), value, group);
    const { sessions: settings } = this.#scenario;
    if (
      session !== undefined &&
      settings !== undefined &&
      random.chance(settings.share) &&
      this.#sessions?.write(session, node, command, padding, done) === true
    )
      return true;
    return this.#cluster.write(node, command, { timeout, padding }, done) !== undefined;
  }

  /** The key's latest applied value, so that many compare-and-sets succeed. */
  #latest(group: number, key: number): number {
    const ledger = this.#cluster.ledger(group);
    return ledger.valueAt(key, ledger.committed);
  }
}
