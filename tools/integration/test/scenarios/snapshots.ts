import { type CompactionOptions, SnapshotStoreError, type HostEvents } from '@lolraft/raft-core';
import { MemorySnapshotBucket, MemorySnapshots, type SnapshotHook } from '@lolraft/raft-testkit';
import { ends, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { it } from 'mocha';
import { Cluster, type ClusterOptions, type Running } from '../support/cluster.js';
import { fill } from '../support/fill.js';
import { bytes } from '../support/journal.js';
import { failureOf } from '../support/outcome.js';
import type { Surroundings } from '../support/surroundings.js';
import { Writer } from '../support/writer.js';

const SMALL: Partial<CompactionOptions> = { entries: 50, growth: 0, trailingEntries: 5, retryMin: 20, retryMax: 100 };

/** Snapshot stores whose data outlives the nodes: one per node or, with a realm, shared. */
class SnapshotStores {
  readonly #buckets = new Map<string, MemorySnapshotBucket>();
  readonly #realm: string | undefined;
  /** Called before each step of each store. */
  before: (node: string, ...step: Parameters<SnapshotHook>) => ReturnType<SnapshotHook> = () => undefined;

  constructor(realm?: string) {
    this.#realm = realm;
  }

  of(node: string): MemorySnapshotBucket {
    const name = this.#realm ?? node;
    const bucket = this.#buckets.get(name) ?? new MemorySnapshotBucket();
    this.#buckets.set(name, bucket);
    return bucket;
  }

  readonly store = (node: string): MemorySnapshots =>
    new MemorySnapshots({
      place: this.of(node),
      before: (step) => this.before(node, step),
      ...(this.#realm === undefined ? undefined : { realm: this.#realm }),
    });

  /** The paths of a node's complete and partial snapshots. */
  paths(node: string): string[] {
    return this.of(node).paths.filter((path) => path.includes(`/${node}/`));
  }
}

function eventsOf<K extends keyof HostEvents>(node: Running, name: K): HostEvents[K][] {
  const seen: HostEvents[K][] = [];
  node.host.events.on(name, (event) => seen.push(event));
  return seen;
}

export function snapshots(surroundings: Surroundings): void {
  const start = (stores: SnapshotStores, options: ClusterOptions = {}): Promise<Cluster> =>
    Cluster.start(surroundings, { snapshots: stores.store, compaction: SMALL, ...options });

  it('the log and the snapshot store stay small under load, and every node has the same state', async () => {
    const stores = new SnapshotStores();
    await using cluster = await start(stores);
    await cluster.leader();
    const writer = new Writer(cluster);
    await writer.more(300);
    await writer.stop();
    writer.check(await cluster.agree());
    for (const node of cluster.running) {
      await until(() => node.status().snapshotIndex >= 250, `${node.id} takes snapshots`);
      await until(() => node.status().lastIndex - node.status().firstIndex < 100, `${node.id} keeps a short log`);
      await until(() => node.status().snapshot.activity === 'idle', 'rest');
      expect(node.status().snapshot.failure).to.equal(undefined);
      await until(() => stores.paths(node.id).length === 1, `one resource of ${node.id}`);
    }
  });

  for (const [how, realm] of [
    ['pulls the bytes', undefined],
    ['reads the tag itself', 'shared'],
  ] as const) {
    it(`a follower that was away ${how}, and goes on with the log`, async () => {
      const stores = new SnapshotStores(realm);
      await using cluster = await start(stores, { compaction: { ...SMALL, trailingEntries: 0 } });
      const leader = await cluster.leader();
      const [away] = cluster.others(leader) as [Running];
      await cluster.stop(away.id);
      await fill(cluster, 200);
      await until(() => leader.status().firstIndex > 150, 'the leader has compacted');
      const served = eventsOf(leader, 'snapshotServed');
      const back = await cluster.startNode(away.id);
      const installed = eventsOf(back, 'snapshotInstalled');
      await cluster.agree();
      await fill(cluster, 10, 'x');
      expect((await cluster.agree()).length).to.equal(210);
      expect(installed).to.have.length(1);
      expect(installed[0]?.index).to.be.above(150);
      const moved = served.reduce((sum, each) => sum + each.bytes, 0);
      if (realm === undefined) expect(moved, 'the leader sent the bytes').to.be.at.least(installed[0]?.size ?? 1);
      else expect(moved, 'the leader sent no byte').to.equal(0);
      expect(leader.status().peers.map(({ replication }) => replication?.state)).to.deep.equal([
        'replicate',
        'replicate',
      ]);
    });
  }

  it('a node starts from its snapshot and the rest of its log', async () => {
    const stores = new SnapshotStores();
    await using cluster = await start(stores);
    await fill(cluster, 130);
    const before = await cluster.agree();
    await cluster.stopAll();
    await cluster.start();
    await fill(cluster, 1, 'last');
    expect(await cluster.agree()).to.deep.equal([...before, 'last0']);
    for (const node of cluster.running) expect(node.status().snapshotIndex).to.be.at.least(100);
  });

  it('fold and copy give the same bytes', async () => {
    const stores = new SnapshotStores();
    await using cluster = await start(stores, { compaction: { ...SMALL, entries: Infinity } });
    const leader = await cluster.leader();
    const [other] = cluster.others(leader) as [Running];
    other.group().tuneCompaction({ method: 'fold' });
    for (const round of [1, 2, 3]) {
      await fill(cluster, 40, `r${round}-`);
      await cluster.agree();
      const take = async () => {
        await until(() => other.status().appliedIndex === leader.status().appliedIndex, 'equal indexes');
        return [await ends(leader.group().takeSnapshot(), 'copy'), await ends(other.group().takeSnapshot(), 'fold')];
      };
      let taken = await take();
      // A new leader's first entry may come between them.
      while (taken[0]?.index !== taken[1]?.index) taken = await take();
      expect(taken[0]).to.deep.equal(taken[1]);
      const contents = [];
      for (const node of [leader, other]) {
        const parts = [];
        for await (const part of node.group().readSnapshot(new AbortController().signal)) parts.push(part.bytes);
        // The header names neither node nor store.
        contents.push(Buffer.concat(parts));
      }
      expect(contents[0]?.equals(contents[1] ?? Buffer.alloc(0))).to.equal(true);
    }
  });

  it('a snapshot that fails changes nothing, is reported, and is tried again', async () => {
    const stores = new SnapshotStores();
    let broken = true;
    stores.before = (_node, { what }) => {
      if (broken && what === 'commit') throw new SnapshotStoreError('the bucket is down', { retryable: true });
    };
    await using cluster = await start(stores);
    const leader = await cluster.leader();
    const failed = eventsOf(leader, 'snapshotFailed');
    await fill(cluster, 100);
    await until(() => failed.length >= 2, 'two failures');
    expect(failed[0]).to.include({ what: 'take' });
    expect(leader.status()).to.include({ snapshotIndex: 0, firstIndex: 1 });
    expect(leader.status().snapshot.failure).to.include('the bucket is down');
    const byHand = await failureOf(leader.group().takeSnapshot(), 'a snapshot by hand');
    expect(byHand).to.include({ code: 'SNAPSHOT_STORE', retryable: true });
    broken = false;
    await until(() => leader.status().snapshotIndex > 0, 'the next try');
    expect(leader.status().snapshot.failure).to.equal(undefined);
    expect(await cluster.agree()).to.have.length(100);
  });

  it('a node whose snapshot cannot be read votes and logs, and has its state once it can', async () => {
    const stores = new SnapshotStores();
    await using cluster = await start(stores);
    await fill(cluster, 120);
    const leader = await cluster.leader();
    const [blind, other] = cluster.others(leader) as [Running, Running];
    await cluster.agree();
    await until(() => blind.status().snapshotIndex > 0, 'a snapshot');
    await cluster.stop(blind.id);
    let away = true;
    stores.before = (node, { what }) => {
      if (away && node === blind.id && what === 'open')
        throw new SnapshotStoreError('the bucket is down', { retryable: true });
    };
    // Keeps the other nodes from sending it a new snapshot.
    for (const node of [leader, other]) node.group().tuneCompaction({ entries: Infinity });
    const back = await cluster.startNode(blind.id);
    const failed = eventsOf(back, 'snapshotFailed');
    await until(() => failed.length > 0, 'the report');
    expect(failed[0]).to.include({ what: 'read' });
    await cluster.stop(other.id);
    await fill(cluster, 5, 'x');
    await until(
      () => back.status().durableIndex === leader.status().lastIndex,
      'it logs, and the leader commits with it',
    );
    expect(back.status().snapshot.activity).to.be.oneOf(['unreadable', 'installing', 'fetching']);
    expect(back.status().appliedIndex).to.be.at.most(back.status().snapshotIndex);
    const read = back.group().read(bytes(''), { level: 'local', timeout: 50 });
    expect(await failureOf(read, 'a read')).to.include({ code: 'DEADLINE_EXCEEDED' });
    away = false;
    await cluster.startNode(other.id);
    expect(await cluster.agree()).to.have.length(125);
  });

  it('a corrupt snapshot is never installed, and is replaced from another node', async () => {
    const stores = new SnapshotStores();
    await using cluster = await start(stores);
    await fill(cluster, 120);
    await cluster.agree();
    const leader = await cluster.leader();
    const [victim] = cluster.others(leader) as [Running];
    await until(() => victim.status().snapshotIndex > 0 && leader.status().snapshotIndex > 0, 'snapshots');
    await until(() => stores.paths(victim.id).length === 1, 'one resource');
    await cluster.stop(victim.id);
    const [path = ''] = stores.paths(victim.id);
    stores.of(victim.id).damage(bytes(path), 700);
    await fill(cluster, 60, 'x');
    const back = await cluster.startNode(victim.id);
    expect(await cluster.agree()).to.have.length(180);
    // Having caught up, it may be taking one of its own.
    expect(back.status().snapshot.activity).to.be.oneOf(['idle', 'taking']);
    await until(() => back.status().snapshot.activity === 'idle', 'it is done with snapshots');
  });

  it('a new cluster starts from the snapshot of another', async () => {
    const parts: Uint8Array[] = [];
    {
      await using old = await start(new SnapshotStores());
      await fill(old, 30);
      const leader = await old.leader();
      await leader.group().takeSnapshot();
      for await (const { bytes: part } of leader.group().readSnapshot(new AbortController().signal)) parts.push(part);
    }
    const restore = async function* (): AsyncGenerator<Uint8Array> {
      yield* parts;
    };
    const stores = new SnapshotStores();
    await using cluster = await start(stores, { token: 'green', restore });
    await fill(cluster, 10, 'new');
    const entries = await cluster.agree();
    expect(entries).to.have.length(40);
    expect(entries.slice(0, 2)).to.deep.equal(['w0', 'w1']);
    await cluster.stopAll();
    await cluster.start();
    await fill(cluster, 1, 'last');
    expect(await cluster.agree()).to.deep.equal([...entries, 'last0']);
  });

  it('snapshots orphaned by crashes are deleted', async () => {
    const stores = new SnapshotStores();
    await using cluster = await start(stores, { compaction: { ...SMALL, entries: Infinity } });
    await fill(cluster, 20);
    const leader = await cluster.leader();
    await leader.group().takeSnapshot();
    const [path = ''] = stores.paths(leader.id);
    await cluster.stop(leader.id);
    const bucket = stores.of(leader.id);
    const [complete, partial] = ['0'.repeat(32), '1'.repeat(32)].map((nonce) => path.replace(/[0-9a-f]{32}$/, nonce));
    bucket.whole.set(complete ?? '', bytes('made, and never recorded'));
    bucket.partial.set(partial ?? '', bytes('begun'));
    const back = await cluster.startNode(leader.id);
    await until(() => !stores.paths(back.id).includes(complete ?? ''), 'the orphan is gone');
    await fill(cluster, 20, 'x');
    await cluster.agree();
    await back.group().takeSnapshot();
    await until(() => stores.paths(back.id).length === 1, 'the partial one is gone with the next snapshot');
  });
}
