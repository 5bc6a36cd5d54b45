import { type MemberChange, nodeId, RaftError, type RaftGroup, RaftHost } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { MemoryCluster, type NodeDefaults, type SkippingClock } from '@lolraft/tool-cluster-kit';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { bytes, Journal } from './support/journal.js';
import { resources } from './support/resources.js';

const INITIAL_MEMBER = 'n1';

interface Node {
  readonly host: RaftHost;
  readonly group: RaftGroup;
  readonly journal: Journal;
}

/** An in-process cluster that grows from one initial member. */
class GrowingCluster extends MemoryCluster<Node> {
  declare readonly clock: SkippingClock;
  readonly acknowledged: string[] = [];
  readonly #unknown: string[] = [];
  #writing = true;
  #writes: Promise<void> | undefined;

  static async found(): Promise<GrowingCluster> {
    const cluster = await new GrowingCluster({ name: 'crowd', ids: [INITIAL_MEMBER] }).start();
    await cluster.leader();
    cluster.#writes = cluster.#write();
    return cluster;
  }

  protected async createNode(defaults: NodeDefaults): Promise<Node> {
    const journal = new Journal();
    const first = this.nodes.get(INITIAL_MEMBER);
    const host = await RaftHost.start({
      ...defaults,
      ...(first && { cluster: { id: first.host.clusterId }, members: [] }),
      groups: { main: { app: journal } },
    });
    return { host, group: host.group('main'), journal };
  }

  /** Writes continuously while members join. */
  async #write(): Promise<void> {
    for (let n = 1; this.#writing; n++) {
      const name = `w${n}`;
      const { group } = await this.leader();
      try {
        await group.write(bytes(name));
        this.acknowledged.push(name);
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        if (error.outcome === 'unknown') this.#unknown.push(name);
      }
      // The writer pauses, because all nodes share a core and need time to join.
      await waitFor(this.clock, 20);
    }
  }

  /** Adds these nodes in one membership change. */
  async join(ids: readonly string[], role: (id: string) => 'voter' | 'learner'): Promise<void> {
    await this.start(ids);
    const before = this.acknowledged.length;
    await this.until(() => this.#add(ids, role), 'all are members');
    await this.until(() => this.acknowledged.length > before, 'writes go on');
  }

  /** Returns whether all are members now. The caller retries a change that came too early or was interrupted. */
  async #add(ids: readonly string[], role: (id: string) => 'voter' | 'learner'): Promise<boolean> {
    const { group } = await this.leader();
    const { members, committed, joint } = group.status().membership;
    const missing = ids.filter((id) => !members.some((member) => member.id === id && member.role === role(id)));
    if (missing.length === 0) return committed && !joint;
    const change = (id: string): MemberChange => ({
      type: 'add',
      id: nodeId(id),
      address: `mem:${id}`,
      role: role(id),
    });
    try {
      await group.changeMembership(missing.map(change));
      return true;
    } catch (error) {
      // The new members may not have responded yet.
      if (!(error instanceof RaftError && (error.retryable || error.code === 'QUORUM_AT_RISK'))) throw error;
      return false;
    }
  }

  /** Stops writing, and checks that all nodes have applied the same commands, including every acknowledged write. */
  async agree(): Promise<void> {
    this.#writing = false;
    await this.#writes;
    const { commitIndex } = (await this.leader()).group.status();
    await this.until(
      () => this.running.every(({ group }) => group.status().appliedIndex >= commitIndex),
      'all nodes have caught up',
    );
    const [first] = this.running;
    const digests = new Set(this.running.map(({ journal }) => journal.digest));
    expect(digests.size, 'different states').to.equal(1);
    const entries = new Set(first?.journal.entries);
    expect(this.acknowledged.filter((name) => !entries.has(name))).to.deep.equal([]);
    const known = new Set([...this.acknowledged, ...this.#unknown]);
    expect([...entries].filter((name) => !known.has(name))).to.deep.equal([]);
    expect(first?.journal.entries, 'nothing was applied twice').to.have.lengthOf(entries.size);
  }

  override async close(): Promise<void> {
    this.#writing = false;
    await this.#writes;
    await super.close();
    expect(this.clock.pendingTimers, 'leaked timers').to.equal(0);
  }
}

describe('a hundred nodes in one process', function () {
  this.timeout(300_000);
  const ids = Array.from({ length: 99 }, (_, i) => `n${i + 2}`);

  for (const [what, size, voters] of [
    ['seven vote and the rest learn', 33, 7],
    ['all of them vote', 33, 100],
  ] as const) {
    it(`join one initial member under write load, of whom ${what}, and leak nothing`, async () => {
      // Mocha's own timer starts at the first await, so the resources are counted after one.
      await Promise.resolve();
      const before = resources();
      {
        await using cluster = await GrowingCluster.found();
        const votes = new Set([INITIAL_MEMBER, ...ids].slice(0, voters));
        for (let i = 0; i < ids.length; i += size)
          await cluster.join(ids.slice(i, i + size), (id) => (votes.has(id) ? 'voter' : 'learner'));
        const { membership } = (await cluster.leader()).group.status();
        expect(membership.members.filter(({ role }) => role === 'voter')).to.have.lengthOf(voters);
        expect(membership.members).to.have.lengthOf(100);
        await cluster.agree();
      }
      await until(() => resources().length <= before.length, `only ${before.join(', ')} is left`);
      expect(resources()).to.deep.equal(before);
    });
  }
});
