import { type Change, CompactedError, deleteKey, KvsClient, putKey, type Watch } from '@lolraft/kvs-client';
import type { ClientTransport } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { setTimeout } from 'node:timers/promises';
import { until } from '@lolraft/tool-process-kit';
import { StoreCluster } from '../support/cluster.js';
import { text } from '../support/requests.js';
import { failure } from '../support/failure.js';

/** `revision key=value`, with the previous value in parentheses. */
function show(change: Change): string {
  const value = change.type === 'put' ? `=${text(change.value)}` : ' deleted';
  const before = change.prevKv === undefined ? '' : ` (${text(change.prevKv.value)})`;
  return `${change.revision} ${text(change.key)}${value}${before}`;
}

async function take(watch: AsyncIterator<Change, undefined>, count: number): Promise<string[]> {
  const lines: string[] = [];
  while (lines.length < count) {
    const next = await watch.next();
    if (next.done === true) throw new Error(`it ended after ${lines.join(', ')}`);
    lines.push(show(next.value));
  }
  return lines;
}

/** Reads a watch until it ends. */
function collect(watch: Watch): { readonly revisions: number[]; readonly ended: Promise<unknown> } {
  const revisions: number[] = [];
  const read = async (): Promise<void> => {
    for await (const { revision } of watch) revisions.push(revision);
  };
  return { revisions, ended: read().catch((error: unknown) => error) };
}

const upTo = (last: number, first = 2): number[] => Array.from({ length: last - first + 1 }, (_, i) => first + i);

describe('a watch', function () {
  this.timeout(300_000);
  let cluster: StoreCluster;
  let client: KvsClient;

  beforeEach(async () => {
    cluster = await StoreCluster.start();
    client = cluster.client();
  });
  afterEach(() => cluster[Symbol.asyncDispose]());

  it('ends with an error if another cluster has taken the address of its node', async () => {
    await using old = await StoreCluster.start({ ids: ['n1'] });
    let { network } = old;
    const transport: ClientTransport = { connect: (to, options) => network.client().connect(to, options) };
    await using own = new KvsClient({ transport, endpoints: ['mem:n1'] });
    await own.put('a', '1');
    const { revisions, ended } = collect(own.watch('all', { fromRevision: 2 }));
    await until(() => revisions.length === 1, 'the watch has the change');
    // Its id differs, because its members do.
    ({ network } = cluster);
    await old.running[0]?.host.close();
    expect(await ended).to.include({ code: 'IDENTITY_MISMATCH' });
  });

  it('delivers the changes of a key, a prefix or a range, from now or from a revision, with previous values', async () => {
    await client.put('jobs/1', 'a');
    const now = client.watch({ prefix: 'jobs/' });
    expect(await now.started()).to.equal(2);
    await client.put('jobs/1', 'b');
    await client.put('other', 'x');
    await client.txn([], [putKey('jobs/2', 'c'), deleteKey('jobs/1'), putKey('z', 'z')]);
    expect(await take(now, 3)).to.deep.equal(['3 jobs/1=b', '5 jobs/2=c', '5 jobs/1 deleted']);
    expect(now.revision).to.equal(5);

    const all = client.watch('all', { fromRevision: 1, prevKv: true });
    expect(await take(all, 6)).to.deep.equal([
      ...['2 jobs/1=a', '3 jobs/1=b (a)', '4 other=x', '5 jobs/2=c', '5 jobs/1 deleted (b)', '5 z=z'],
    ]);
    const one = client.watch({ key: 'jobs/1' }, { fromRevision: 3 });
    expect(await take(one, 2)).to.deep.equal(['3 jobs/1=b', '5 jobs/1 deleted']);
    const range = client.watch({ from: 'k', to: 'z' }, { fromRevision: 2 });
    expect(await take(range, 1)).to.deep.equal(['4 other=x']);
    const deletions = client.watch('all', { fromRevision: 2, only: 'deletions' });
    expect(await take(deletions, 1)).to.deep.equal(['5 jobs/1 deleted']);
    const puts = client.watch({ key: 'jobs/1' }, { fromRevision: 4, only: 'puts' });
    const coming = client.watch('all', { fromRevision: 8 });
    const next = [take(puts, 1), take(coming, 1)];
    for (const value of ['d', 'e', 'f']) await client.put('jobs/1', value);
    expect(await Promise.all(next)).to.deep.equal([['6 jobs/1=d'], ['8 jobs/1=f']]);
  });

  it('delivers the changes of a transaction together, and reports progress', async () => {
    const watch = client.watch({ prefix: 'a' });
    await watch.started();
    await client.txn([], [putKey('a1', '1'), putKey('b', '1'), putKey('a2', '1')]);
    await client.put('b', '2');
    const revisions = watch.revisions({ progress: true });
    const first = await revisions.next();
    expect(first.value).to.include({ revision: 2 });
    expect(first.value?.changes.map(show)).to.deep.equal(['2 a1=1', '2 a2=1']);
    // Nothing that is watched has changed since.
    expect((await revisions.next()).value).to.deep.equal({ revision: 3, changes: [] });
  });

  it('continues exactly after the revision of a list', async () => {
    for (let i = 0; i < 50; i++) await client.put(`k${i % 20}`, String(i));
    const { revision, kvs, changes } = await client.listAndWatch({ prefix: 'k' });
    const cache = new Map<string, string>();
    await client.put('k1', 'late');
    await client.delete('k2');
    for await (const kv of kvs) cache.set(text(kv.key), text(kv.value));
    expect([revision, cache.size, cache.get('k1')]).to.deep.equal([51, 20, '41']);
    expect(await take(changes, 2)).to.deep.equal(['52 k1=late', '53 k2 deleted']);
  });

  it('ends with the loop, with its signal, and with the client', async () => {
    await client.put('a', '1');
    for await (const change of client.watch('all', { fromRevision: 1 })) {
      expect(show(change)).to.equal('2 a=1');
      break;
    }
    const controller = new AbortController();
    const aborted = collect(client.watch('all', { signal: controller.signal, fromRevision: 2 }));
    await until(() => aborted.revisions.length === 1, 'it has begun');
    controller.abort(new Error('enough'));
    expect(await aborted.ended).to.include({ code: 'ABORTED' });
    expect(await failure(client.watch('all', { signal: controller.signal }).next())).to.include({ code: 'ABORTED' });

    const left = client.watch('all');
    const waiting = left.next();
    await left.return();
    expect(await waiting).to.deep.equal({ done: true, value: undefined });

    const closed = collect(client.watch('all', { fromRevision: 2 }));
    await until(() => closed.revisions.length === 1, 'it has begun');
    await client.close();
    expect(await closed.ended).to.include({ code: 'CLOSED' });
    expect(await failure(client.watch('all', { fromRevision: 2 }).next())).to.include({ code: 'CLOSED' });
  });

  it('reports the oldest revision if the history is compacted', async () => {
    for (let i = 0; i < 10; i++) await client.put('a', String(i));
    await client.compact(6);
    // A node that has not applied the compaction still has the changes.
    await until(() => cluster.running.every(({ app }) => app.store.compactRevision === 6), 'all have compacted');
    const error = await failure(client.watch('all', { fromRevision: 6 }).next());
    expect(error).to.be.instanceOf(CompactedError).and.include({ code: 'COMPACTED', oldestRevision: 7 });
    expect(await take(client.watch('all', { fromRevision: 7 }), 1)).to.deep.equal(['7 a=5']);
    expect(() => client.watch('all', { fromRevision: 0 })).to.throw('fromRevision');
    expect(() => client.watch({ key: '' })).to.throw('the key is empty');
  });

  it('continues after a compaction if its reader is slightly behind, and otherwise ends after the last retained change', async () => {
    await using strict = await StoreCluster.start({ ids: ['m1'], keep: 0 });
    const value = 'x'.repeat(20_000);
    for (const other of [client, strict.client()]) {
      const slow = other.watch('all', { fromRevision: 1 });
      await other.put('a', value);
      expect((await slow.next()).value).to.include({ revision: 2 });
      for (let i = 0; i < 99; i++) await other.put('a', value);
      await other.compact(100);
      // Timers of one length fire in their order.
      await setTimeout(1);
      await other.put('a', value);
      const { revisions, ended } = collect(slow);
      if (other === client) {
        await until(() => revisions.at(-1) === 102, 'it has everything');
        expect(revisions).to.deep.equal(upTo(102, 3));
      } else {
        expect(await ended).to.include({ code: 'COMPACTED', oldestRevision: 101 });
        expect(revisions).to.deep.equal(upTo(revisions.at(-1)!, 3));
      }
    }
  });

  it('shares a stream with a slow reader and many others, and none waits or misses a change', async () => {
    const value = 'x'.repeat(10_000);
    const slow = client.watch('all');
    await slow.started();
    const begun = slow.next();
    const many = Array.from({ length: 300 }, (_, i) => client.watch({ prefix: `k${i % 10}` }, { fromRevision: 2 }));
    const all = many.map(collect);
    for (let i = 0; i < 200; i++) await client.put(`k${i % 10}`, value);
    await until(() => all.every(({ revisions }) => revisions.length === 20), 'everybody has everything');
    for (const [i, { revisions }] of all.entries())
      expect(revisions).to.deep.equal(upTo(201).filter((revision) => (revision - 2) % 10 === i % 10));
    expect((await begun).value).to.include({ revision: 2 });
    const rest = collect(slow);
    await until(() => rest.revisions.length === 199, 'the slow one has everything');
    expect(rest.revisions).to.deep.equal(upTo(201, 3));
  });

  it('delivers values that do not fit into one message together, and transactions larger than any message', async () => {
    const large = 'x'.repeat(1.5 * 2 ** 20);
    const keys = Array.from({ length: 40 }, (_, i) => `k${i}`);
    // One node is enough for that, and copies less.
    await using single = await StoreCluster.start({ ids: ['m1'] });
    const writer = single.client();
    for (const key of keys) await writer.put(key, large);
    const watch = writer.watch('all', { fromRevision: 42, prevKv: true }).revisions();
    await writer.deleteRange('all');
    await writer.put('k0', large);
    await writer.put('k0', large);
    const { value: deleted } = await watch.next();
    expect(deleted?.changes.map(({ key }) => text(key))).to.deep.equal(keys.toSorted());
    for (const { prevKv } of deleted?.changes ?? []) expect(prevKv?.value.length).to.equal(large.length);
    expect((await watch.next()).value?.changes[0]).to.include({ type: 'put', prevKv: undefined });
    const { value: last } = await watch.next();
    expect(last?.changes[0]?.prevKv?.value.length).to.equal(large.length);
  });

  it('fails over to a discovered node when its own is closed', async () => {
    // A client with only one endpoint.
    const [first] = cluster.running;
    const watcher = cluster.client(first!.id);
    const watch = watcher.watch('all');
    await watch.started();
    const { revisions } = collect(watch);
    for (let i = 0; i < 100; i++) await client.put('a', String(i));
    for (const { host } of [first!]) await host.close();
    for (let i = 0; i < 100; i++) await client.put('a', String(i), { idempotent: true });
    const { revision } = await client.stats();
    await until(() => revisions.at(-1) === revision, 'it has everything');
    expect(revisions).to.deep.equal(upTo(revision));
  });

  it('leaves a node that is cut off from the cluster, which its client still reaches', async () => {
    await client.put('a', 'first');
    const leader = await cluster.leader();
    for (const node of cluster.running) {
      if (node === leader) continue;
      // One watch starts at each of the three nodes, so this node has one.
      const watchers = cluster.running.map(({ id }) => cluster.client(id).watch('all'));
      const from = (await Promise.all(watchers.map((watch) => watch.started())))[0]!;
      const all = watchers.map(collect);
      await client.put('a', 'before');
      await until(() => all.every(({ revisions }) => revisions.length > 0), 'all have begun');
      const others = cluster.running.filter((one) => one !== node).map(({ address }) => address);
      cluster.network.cut([node.address], others);
      for (let i = 0; i < 20; i++) await client.put('a', String(i));
      const { revision } = await client.stats();
      await until(() => all.every(({ revisions }) => revisions.at(-1) === revision), 'everybody has everything');
      for (const { revisions } of all) expect(revisions).to.deep.equal(upTo(revision, from + 1));
      cluster.network.heal();
      await Promise.all(watchers.map((watch) => watch.return()));
    }
  });

  it('goes on after a snapshot on its node, as far back as its history goes', async () => {
    await client.put('a', 'first');
    const leader = await cluster.leader();
    const behind = cluster.running.find((node) => node !== leader)!;
    const others = cluster.running.filter((node) => node !== behind);
    const own = cluster.clientOf(behind);
    const watch = collect(own.watch('all', { fromRevision: 2 }));
    await until(() => watch.revisions.length === 1, 'it has begun');
    const miss = async (count: number): Promise<void> => {
      cluster.network.cut(
        [behind.address],
        others.map(({ address }) => address),
      );
      for (let i = 0; i < count; i++) await client.put('a', String(i));
      const { lastIndex } = behind.host.group('main').status();
      // A node that had applied little has to take another snapshot.
      const isGone = async (): Promise<boolean> => {
        await Promise.all(others.map(({ host }) => host.group('main').takeSnapshot()));
        return others.every(({ host }) => host.group('main').status().firstIndex > lastIndex + 1);
      };
      await until(isGone, 'the others have compacted what it lacks');
    };
    let installed = 0;
    behind.host.events.on('snapshotInstalled', () => installed++);
    await miss(100);
    cluster.network.heal();
    await until(() => watch.revisions.at(-1) === 102, 'it has everything');
    expect(watch.revisions).to.deep.equal(upTo(102));
    expect(installed).to.equal(1);

    await miss(50);
    await client.compact(150);
    await Promise.all(others.map(({ host }) => host.group('main').takeSnapshot()));
    cluster.network.heal();
    expect(await watch.ended).to.include({ code: 'COMPACTED', oldestRevision: 151 });
    expect(watch.revisions).to.deep.equal(upTo(102));
  });
});

describe('a watch on a cluster without the watch service', function () {
  this.timeout(300_000);

  it('fails, and says why', async () => {
    await using cluster = await StoreCluster.start({ isOld: true });
    const error = await failure(cluster.client().watch('all').next());
    expect(error).to.include({ code: 'METHOD_NOT_FOUND' });
  });
});
