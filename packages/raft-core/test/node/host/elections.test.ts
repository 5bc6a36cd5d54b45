import { expect } from 'chai';
import { describe, it } from 'mocha';
import { groupId } from '../../../src/model/ids.js';
import { Elections, type Candidate } from '../../../src/node/host/elections.js';
import type { NewGroupOptions } from '../../../src/node/host/host-options.js';
import { ListApp, SnapshotCluster } from '../../support/snapshot-cluster.js';

/** A group that starts an election on `tick` if it is admitted. */
class Group implements Candidate {
  electionAt: number;
  isCampaigning = false;
  /** Whether its timeout begins an election. */
  campaigns = true;
  goesFirst = true;
  readonly deadline = Infinity;
  readonly #elections: Elections;
  readonly #begun: string[];
  readonly name: string;

  constructor(name: string, at: number, elections: Elections, begun: string[]) {
    this.name = name;
    this.electionAt = at;
    this.#elections = elections;
    this.#begun = begun;
  }

  tick(): void {
    if (!this.#elections.admits(this)) return;
    this.#begun.push(this.name);
    this.isCampaigning = this.campaigns;
    this.#elections.update(this);
  }

  /** It wins. */
  end(): void {
    this.electionAt = Infinity;
    this.isCampaigning = false;
    this.#elections.update(this);
  }

  takeQueued(): void {
    // Not used in these tests.
  }

  runApp(): void {
    // Not used in these tests.
  }
}

function host(count: number) {
  const begun: string[] = [];
  let woken = 0;
  const elections = new Elections(
    { wake: () => (woken += 1), retime: () => undefined },
    { now: () => 1_000, random: () => 0 },
  );
  const groups = Array.from({ length: count }, (_, i) => new Group(`g${i}`, i, elections, begun));
  /** Runs turns until no further one is requested. */
  const run = (): void => {
    while (woken > 0) {
      woken = 0;
      elections.takeQueued();
    }
  };
  return { elections, groups, begun, run };
}

describe('elections of many groups', () => {
  it('run a few at a time, earliest first, and more start as they finish', () => {
    const { groups, begun, run } = host(100);
    for (const group of [...groups].reverse()) group.tick();
    run();
    const first = begun.length;
    expect(first).to.be.within(1, 50);
    expect(begun).to.deep.equal(groups.slice(0, first).map(({ name }) => name));
    for (const group of groups) {
      expect(begun).to.include(group.name);
      group.end();
      run();
    }
    expect(begun).to.have.length(100);
  });

  it('raise their concurrency as they finish, and halve it on a retry', () => {
    const { groups, begun, run } = host(1_000);
    for (const group of groups) group.tick();
    run();
    const least = begun.length;
    for (const group of groups.slice(0, least)) group.end();
    run();
    expect(begun).to.have.length(3 * least);
    const [slow, ...others] = groups.slice(least, 3 * least);
    slow?.tick();
    for (const group of others) {
      group.end();
    }
    run();
    expect(begun.length, 'fewer than without the one that has failed').to.be.below(7 * least);
    expect(begun.length).to.be.above(5 * least);
  });

  it('halve their concurrency only once for all that ran together', () => {
    const { groups, begun, run } = host(2_000);
    for (const group of groups) group.tick();
    run();
    for (const group of groups.slice(0, 400)) {
      group.end();
      run();
    }
    const before = begun.length;
    const running = groups.filter((group) => begun.includes(group.name)).slice(-100);
    for (const group of running) group.tick();
    for (const group of groups.slice(0, before)) group.end();
    run();
    expect(begun.length - before).to.be.above(100);
  });

  it('skip a group whose leader made contact while it was queued', () => {
    const { elections, groups, begun, run } = host(100);
    for (const group of groups) group.tick();
    run();
    const last = groups[99]!;
    expect(elections.isWaiting(last)).to.equal(true);
    last.electionAt = 5_000;
    for (const group of groups.slice(0, 99)) {
      group.end();
      run();
    }
    expect(begun).to.have.length(99);
    expect(elections.isWaiting(last), 'it runs its own timer again').to.equal(false);
  });

  it('start with the groups in which this node has precedence', () => {
    const { groups, begun, run } = host(100);
    const others = groups.slice(20, 60);
    for (const group of others) group.goesFirst = false;
    for (const group of groups) group.tick();
    run();
    // More elections start during the loop.
    for (const name of begun) {
      groups.find((group) => group.name === name)?.end();
      run();
    }
    expect(begun).to.have.length(100);
    expect(begun.slice(-others.length)).to.deep.equal(others.map(({ name }) => name));
  });

  it('that fail go to the back of the queue, and block no others', () => {
    const { groups, begun, run } = host(100);
    for (const group of groups) group.tick();
    for (let tries = 0; tries < 10; tries++) {
      run();
      for (const group of groups.filter(({ name }) => begun.includes(name))) {
        group.electionAt = 500;
        group.tick();
      }
    }
    run();
    expect(new Set(begun).size).to.equal(100);
  });

  it('take no slot if the timeout begins no election', () => {
    const { groups, begun, run } = host(100);
    for (const group of groups.slice(0, 90)) group.campaigns = false;
    for (const group of groups) group.tick();
    run();
    expect(begun).to.have.length(100);
  });
});

describe('a host with more groups than election slots', () => {
  const IDS = ['a', 'b', 'c'];
  const NAMES = Array.from({ length: 60 }, (_, i) => `g${i}`);

  /** Stops the leader of `main`, and returns the milliseconds until another node leads it. */
  async function failOver(cluster: SnapshotCluster): Promise<number> {
    await cluster.stop((await cluster.leader()).id);
    const begun = cluster.clock.now();
    const nodes = [...cluster.nodes.values()];
    await cluster.until('a leader', () => nodes.some(({ host }) => host?.group('main').status().role === 'leader'));
    return cluster.clock.now() - begun;
  }

  async function withWaitingGroups(options: () => NewGroupOptions): Promise<SnapshotCluster> {
    const cluster = new SnapshotCluster(IDS);
    await cluster.up();
    for (const { id, host } of cluster.nodes.values()) {
      for (const name of NAMES) void host?.createGroup(groupId(`${id}${name}`), options());
    }
    await cluster.clock.advance(2_000);
    return cluster;
  }

  it('elects after a pause in which all timeouts were excused', async () => {
    const cluster = new SnapshotCluster(IDS, { rest: false });
    for (const id of IDS)
      await cluster.start(id, { others: Object.fromEntries(NAMES.map((name) => [name, new ListApp()])) });
    const { id: first } = await cluster.leader();
    await cluster.clock.advance(1_000);
    // The host that dies leads no other group: their elections would free the slots.
    const others = [...cluster.nodes.values()].filter(({ id }) => id !== first);
    for (const [i, name] of NAMES.entries()) {
      const group = cluster.node(first).host?.group(name);
      if (group?.status().role === 'leader') void group.transferLeadership(others[i % 2]?.id);
    }
    await cluster.clock.advance(500);
    cluster.clock.pause(4_020);
    // Each host sees its timeouts before the next heartbeat.
    cluster.lose = () => true;
    await cluster.clock.advance(1);
    cluster.lose = () => false;
    await cluster.clock.advance(1_000);
    expect((await cluster.leader()).id).to.equal(first);
    expect(await failOver(cluster)).to.be.at.most(150);
    await cluster.close();
  });

  it('elects while groups wait to be added', async () => {
    const cluster = await withWaitingGroups(() => ({ initial: 'existing', app: new ListApp() }));
    expect(await failOver(cluster)).to.be.at.most(150);
    await cluster.close();
  });

  it('elects while groups wait for their bootstrap', async () => {
    // The other members are connected, but do not have these groups.
    const members = IDS.map((id) => ({ id, address: `mem:${id}` }));
    const cluster = await withWaitingGroups(() => ({ initial: 'new', members, app: new ListApp() }));
    expect(await failOver(cluster)).to.be.at.most(150);
    await cluster.close();
  });
});
