import { buffer } from 'node:stream/consumers';
import {
  type AppliedCommand,
  changeSnapshot,
  type FeedItem,
  ForeignPositionError,
  InvalidArgumentError,
  type NodeId,
  PositionGoneError,
  RESTORE_GAP,
} from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { RaftAppClient, RaftClient } from '../src/index.js';
import { FeedCluster, groupOf, type SumApp, sumApp, type SumNode, type SumOptions } from './support/feed-cluster.js';

const NEGATIVE = { appCode: 'NEGATIVE', outcome: 'not_applied' };
const commandsOf = (items: FeedItem<number>[]): number[] => items.map(({ command }) => command);

describe('feeds and watches', () => {
  const clusters: FeedCluster[] = [];
  afterEach(async () => {
    for (const cluster of clusters.splice(0)) await cluster.close();
  });

  async function start(size: number, options?: () => SumOptions): Promise<FeedCluster> {
    const cluster = new FeedCluster(size, options);
    clusters.push(cluster);
    await cluster.recordMembers();
    await cluster.start();
    await cluster.until(
      () =>
        cluster.running.every((node) => groupOf(node).configuration.clusterVersion === (options?.().maxVersion ?? 11)),
      'the cluster has begun',
    );
    await cluster.settle();
    return cluster;
  }

  /** Writes 1, a retry of it, a refused command, and 2. */
  async function writeMixed(cluster: FeedCluster): Promise<void> {
    const leader = await cluster.leader();
    const { session } = await cluster.done(leader.openSession());
    await cluster.done(leader.write(1, { session, sequence: 1 }));
    await cluster.done(leader.closeSession(session));
    const { lastIndex } = groupOf(leader).log;
    await cluster.fails(leader.write(1, { session, sequence: 1 }));
    expect(groupOf(leader).log.lastIndex, 'the retry is in the log').to.be.above(lastIndex);
    await cluster.write(-5, 2);
  }

  async function expectMixed(cluster: FeedCluster, source: Pick<SumNode, 'follow'>): Promise<void> {
    const items = await cluster.take(source.follow(), 3);
    expect(items.map(({ command, refusal }) => [command, refusal])).to.deep.equal([
      [1, undefined],
      [-5, NEGATIVE],
      [2, undefined],
    ]);
    expect(await cluster.next(source.follow({ after: items[1]?.position }))).to.deep.equal(items[2]);
  }

  describe('follow', () => {
    it('leaves out dropped retries and marks refusals, on each node and on a client', async () => {
      const cluster = await start(3);
      await writeMixed(cluster);
      for (const source of [...cluster.running, cluster.client()]) await expectMixed(cluster, source);
    });

    it('yields each command once while leaders fail', async () => {
      const cluster = await start(3);
      const client = cluster.client();
      const feed = client.follow();
      const seen: number[] = [];
      for (let round = 0; round < 3; round++) {
        const leader = await cluster.leader();
        const [follower] = cluster.others(leader) as [SumNode];
        const { position } = await cluster.next(follower.watch(null));
        const local = follower.follow({ after: position });
        const first = cluster.take(local, 20);
        const commands = Array.from({ length: 20 }, (_, i) => 20 * round + i);
        const writes = Promise.all(commands.map((command) => client.write(command)));
        const items = [await cluster.next(feed)];
        await cluster.stop(leader.id);
        await cluster.done(writes);
        await cluster.done(client.write(1000));
        items.push(...(await cluster.take(feed, 20)));
        expect(items.slice(0, 20)).to.deep.equal(await first);
        expect(commandsOf(items)).to.have.members([...commands, 1000]);
        seen.push(...items.map(({ index }) => index));
        await cluster.start([leader.id]);
      }
      expect(seen).to.deep.equal([...new Set(seen)].sort((a, b) => a - b));
    });

    const kinds: Record<string, () => () => SumOptions> = {
      snapshot: () => () => ({}),
      fold() {
        const fold: SumApp['fold'] = () => ({ read: () => [Buffer.from('3')] });
        return () => ({ app: { ...sumApp(), fold }, compaction: { method: 'fold' } });
      },
    };
    for (const [kind, options] of Object.entries(kinds))
      it(`knows the outcomes before a ${kind} after a restart`, async () => {
        const cluster = await start(1, options());
        await writeMixed(cluster);
        await cluster.done(cluster.node('n1').takeSnapshot());
        await cluster.restart('n1');
        await expectMixed(cluster, cluster.node('n1'));
      });

    it('stores no outcomes below cluster version 11, and does not guess them', async () => {
      const cluster = await start(1, () => ({ maxVersion: 10 }));
      await writeMixed(cluster);
      await cluster.done(cluster.node('n1').takeSnapshot());
      await cluster.restart('n1');
      const node = cluster.node('n1');
      expect(await cluster.codeOf(node.follow())).to.equal('POSITION_GONE');
      const { position } = await cluster.next(node.watch(null));
      await cluster.write(7);
      expect((await cluster.next(node.follow({ after: position }))).command).to.equal(7);
    });

    it('knows the outcomes of files that are ahead of their checkpoint', async () => {
      const inner = sumApp();
      const responses = new Map<number, Uint8Array>();
      let last = { index: 0, term: 0 };
      const app: SumApp = {
        ...inner,
        apply(commands) {
          const results = inner.apply(commands) as Uint8Array[];
          commands.forEach(({ index }, i) => responses.set(index, results[i] as Uint8Array));
          last = commands.at(-1) as AppliedCommand;
          return results;
        },
        durableState: {
          checkpoint: () => ({ read: () => [], sync: () => undefined }),
          open: () => undefined,
          applied: {
            position: () => ({ id: 'files', index: last.index, term: last.term }),
            responses: (commands) => commands.map(({ index }) => responses.get(index) as Uint8Array),
          },
        },
      };
      const cluster = await start(1, () => ({ app }));
      await writeMixed(cluster);
      await cluster.done(cluster.node('n1').checkpoint());
      await cluster.write(-6, 3);
      await cluster.restart('n1');
      const items = await cluster.take(cluster.node('n1').follow(), 5);
      expect(commandsOf(items)).to.deep.equal([1, -5, 2, -6, 3]);
      expect(commandsOf(items.filter(({ refusal }) => refusal !== undefined))).to.deep.equal([-5, -6]);
    });

    it('fails after a compaction, and begins again from a result of watch', async () => {
      const cluster = await start(3);
      const client = cluster.client();
      await cluster.write(1, 2);
      const { position } = await cluster.next(client.follow());
      for (const node of cluster.running) await cluster.done(groupOf(node).compact());
      for (const source of [cluster.node('n1'), client])
        for (const after of [undefined, position])
          expect(await cluster.fails(source.follow({ after }).next())).to.be.instanceOf(PositionGoneError);
      const now = await cluster.next(client.watch(null));
      await cluster.write(4);
      expect([now.value, (await cluster.next(client.follow({ after: now.position }))).command]).to.deep.equal([3, 4]);
    });

    /** A feed that has read its first page, and then stands still during a compaction. */
    async function overtaken(fetchingBytes: number, compact: (node: SumNode) => Promise<unknown>) {
      const cluster = await start(1, () => ({ compaction: { trailingEntries: 10, fetchingBytes } }));
      const node = cluster.node('n1');
      await cluster.write(0);
      const feed = node.follow();
      await cluster.next(feed);
      await cluster.write(...Array.from({ length: 100 }, (_, i) => i));
      await cluster.done(compact(node));
      return { cluster, node, feed };
    }

    it('keeps the log for a slow consumer, until that leaves', async () => {
      const { cluster, node, feed } = await overtaken(1e6, (each) => each.takeSnapshot());
      const items = await cluster.take(feed, 100);
      expect(commandsOf(items)).to.deep.equal([...items.keys()]);
      await cluster.write(...Array.from({ length: 100 }, () => 1));
      await cluster.done(feed.return());
      await cluster.done(node.takeSnapshot());
      expect(await cluster.codeOf(node.follow({ after: items.at(-1)?.position }))).to.equal('POSITION_GONE');
    });

    for (const [what, fetchingBytes, compact] of [
      ['is too far behind', 100, (node: SumNode) => node.takeSnapshot()],
      ['would hold back an erasure', 1e6, (node: SumNode) => groupOf(node).compact()],
    ] as const)
      it(`fails if a slow consumer ${what}, and skips nothing`, async () => {
        const { cluster, feed } = await overtaken(fetchingBytes, compact);
        expect(await cluster.fails(feed.next())).to.be.instanceOf(PositionGoneError);
      });

    it('names the position of a command that the codec cannot decode', async () => {
      const cluster = await start(1);
      await cluster.write(1, 2);
      const { codec } = sumApp();
      const command = { ...codec.command, decode: () => expect.fail('no such command') };
      const client = new RaftAppClient(cluster.client().client, { ...codec, command });
      const { position } = await cluster.next(cluster.client().follow());
      const error = await cluster.fails(client.follow().next());
      expect(error).to.include({ code: 'PROTOCOL' }).and.to.have.property('message').that.includes(position);
    });

    it('keeps the position of an idle consumer if no command was compacted', async () => {
      const cluster = await start(1);
      await writeMixed(cluster);
      const after = (await cluster.take(cluster.node('n1').follow(), 3))[2]?.position;
      for (let i = 0; i < 2; i++) {
        await cluster.done((await cluster.leader()).openSession());
        await cluster.done(groupOf(cluster.node('n1')).compact());
        await cluster.restart('n1');
      }
      await cluster.write(7);
      expect((await cluster.next(cluster.node('n1').follow({ after }))).command).to.equal(7);
    });

    it('asks the other nodes if the leader lacks the position', async () => {
      const cluster = await start(3);
      const leader = await cluster.leader();
      const [late, keeper] = cluster.others(leader).map(({ id }) => id) as [NodeId, NodeId];
      await cluster.stop(late);
      await writeMixed(cluster);
      const last = (await cluster.take(leader.follow(), 3))[2]?.position;
      await cluster.done(groupOf(leader).compact());
      await cluster.start([late]);
      await cluster.settle();
      await cluster.done(leader.transferLeadership(late));
      expect(await cluster.codeOf(cluster.node(late).follow())).to.equal('POSITION_GONE');
      expect(groupOf(cluster.node(keeper)).log.baseIndex).to.equal(0);
      await expectMixed(cluster, cluster.client());
      await cluster.write(9);
      expect((await cluster.next(cluster.node(late).follow({ after: last }))).command).to.equal(9);
    });

    it('does not wait for an endpoint that belongs to no member', async () => {
      const cluster = await start(1, () => ({ compaction: { trailingEntries: 0 } }));
      await cluster.write(1, 2);
      await cluster.done(cluster.node('n1').takeSnapshot());
      const client = cluster.use(new RaftClient({ ...cluster.connection('n1', 'gone'), timeout: 600_000 }));
      expect(await cluster.fails(client.follow().next(), 'the feed', 20_000)).to.be.instanceOf(PositionGoneError);
    });

    it('refuses the positions of entries that a recovery has dropped', async () => {
      const cluster = await start(3);
      const leader = await cluster.leader();
      const [{ id }] = cluster.others(leader) as [SumNode];
      await cluster.write(1);
      await cluster.stop(id);
      await cluster.write(2, 3, 4);
      const [kept, ...lost] = await cluster.take(leader.follow(), 4);
      await cluster.stopAll();
      await cluster.start([id]);
      const node = cluster.node(id);
      const { lastIndex, lastTerm } = groupOf(node).log;
      const recovery = { lastIndex, lastTerm, term: node.status().term, removed: [], commands: [] };
      await cluster.done(node.host.recoverGroup('main', recovery));
      for (const commands of [[], [5, 6, 7, 8]]) {
        await cluster.write(...commands);
        for (const { position: after } of lost)
          expect(await cluster.fails(node.follow({ after }).next())).to.be.instanceOf(ForeignPositionError);
      }
      expect((await cluster.next(node.follow({ after: kept?.position }))).command).to.equal(5);
    });

    it('refuses the positions of the cluster before a restore', async () => {
      const old = await start(1);
      await old.write(1, -5);
      await old.done(old.node('n1').takeSnapshot());
      async function* backup(): AsyncGenerator<Uint8Array> {
        for await (const part of old.node('n1').readSnapshot(new AbortController().signal)) yield part.bytes;
      }
      const bytes = await old.done(buffer(backup()));
      expect(bytes.includes('NEGATIVE') && !bytes.includes('secret'), 'it has the code, and no message').to.equal(true);
      await old.write(2);
      const after = (await old.take(old.node('n1').follow(), 3))[2]?.position;
      async function* restore(): AsyncGenerator<Uint8Array> {
        yield bytes;
      }
      const sameId = { cluster: { id: old.node('n1').clusterId } };
      const withGap = () => changeSnapshot(restore(), { index: (index) => index + RESTORE_GAP });
      for (const options of [{ restore }, { restore, ...sameId }, { restore: withGap, ...sameId }]) {
        const cluster = await start(1, () => options);
        const node = cluster.node('n1');
        const { position } = await cluster.next(node.watch(null));
        await cluster.write(7, 8, 9);
        expect(await cluster.codeOf(node.follow({ after }))).to.equal('FOREIGN_POSITION');
        expect((await cluster.next(node.follow({ after: position }))).command).to.equal(7);
      }
    });

    for (const maxVersion of [10, 11])
      it(`refuses the position of an earlier cluster with the same name, at cluster version ${maxVersion}`, async () => {
        const cluster = await start(1, () => ({ maxVersion }));
        await cluster.write(1, 2);
        const { position } = await cluster.next(cluster.node('n1').follow());
        await cluster.wipe('n1');
        await cluster.recordMembers();
        await cluster.start();
        await cluster.write(3, 4);
        const node = cluster.node('n1');
        const own = (await cluster.next(node.follow())).position;
        // The log times may be equal by chance.
        const after = [...position.split(':').slice(0, -3), ...own.split(':').slice(-3)].join(':');
        expect(await cluster.codeOf(node.follow({ after }))).to.equal('FOREIGN_POSITION');
      });

    it('refuses a bad position, and an app with a private log', async () => {
      const open = await start(1);
      const closed = await start(1, () => ({ app: { ...sumApp(), hasPrivateLog: true } }));
      for (const source of [open.node('n1'), open.client()])
        expect(await open.codeOf(source.follow({ after: '12' }))).to.equal('INVALID_ARGUMENT');
      for (const source of [open.node('n1'), open.client()])
        for (const options of ['12', null, { from: '12' }])
          expect(() => source.follow(options as never)).to.throw(InvalidArgumentError, /after/);
      for (const source of [closed.node('n1'), closed.client()])
        for (const feed of [source.follow(), source.watch(null)])
          expect(await closed.codeOf(feed)).to.equal('INVALID_ARGUMENT');
    });
  });

  describe('watch', () => {
    it('yields only changes, and to a slow consumer only the newest', async () => {
      const cluster = await start(3);
      const feeds = [...cluster.running, cluster.client()].map((source) => source.watch(null));
      const values = (): Promise<number[]> => Promise.all(feeds.map(async (feed) => (await cluster.next(feed)).value));
      const pass = (): Promise<void> => cluster.done(waitFor(cluster.clock, 100));
      expect(await values()).to.deep.equal([0, 0, 0, 0]);
      const changed = values();
      await cluster.write(0, -1);
      await pass();
      await cluster.write(1);
      expect(await changed).to.deep.equal([1, 1, 1, 1]);
      for (let i = 0; i < 5; i++) await cluster.write(1).then(pass);
      expect(await values()).to.deep.equal([6, 6, 6, 6]);
    });

    it('continues at the next leader, without an older or repeated result', async () => {
      const cluster = await start(3);
      const client = cluster.client();
      const feed = client.watch(null);
      await cluster.write(1);
      expect((await cluster.next(feed)).value).to.equal(1);
      const next = cluster.next(feed);
      const leader = await cluster.leader();
      cluster.isolate(leader);
      await cluster.done((await cluster.nextLeader(leader)).write(1));
      expect((await next).value).to.equal(2);
    });

    it('delays no write for a slow query, and lets no feed continue from its result', async () => {
      let [queries, beforeQuery] = [0, (): Promise<unknown> => Promise.resolve()];
      const cluster = await start(1, () => ({ app: sumApp(() => beforeQuery()) }));
      const node = cluster.node('n1');
      const feed = node.watch(null);
      // Each run ends only after a command was applied.
      beforeQuery = () => Promise.all([node.write(1), queries++ === 0 ? waitFor(cluster.clock, 2_500) : undefined]);
      const results = [await cluster.next(feed), await cluster.next(feed), await cluster.next(node.watch(null))];
      expect(queries).to.equal(4);
      for (const source of [node, cluster.client()])
        for (const { position } of results)
          expect(await cluster.codeOf(source.follow({ after: position }))).to.equal('POSITION_GONE');
    });

    it('fails like a read if the query throws', async () => {
      let queries = 0;
      const cluster = await start(1, () => ({ app: sumApp(() => Promise.reject(new Error(`query ${++queries}`))) }));
      expect(await cluster.codeOf(cluster.client().watch(null))).to.equal('APP_FAILED');
      expect(queries).to.equal(2);
    });

    it('gives the exact position of a query that reads its state late', async () => {
      let beforeQuery = (): Promise<unknown> => Promise.resolve();
      const cluster = await start(1, () => ({ app: sumApp(() => beforeQuery()) }));
      const node = cluster.node('n1');
      const writes: Promise<unknown>[] = [];
      beforeQuery = () => {
        writes.push(node.write(1));
        return waitFor(cluster.clock, 500);
      };
      const { value, position } = await cluster.next(node.watch(null));
      await cluster.done(Promise.all(writes));
      const items = await cluster.take(node.follow(), writes.length);
      expect(items[value - 1]?.position).to.equal(position);
    });
  });

  it('wait through an outage, and fail on a node that has stopped', async () => {
    const cluster = await start(3);
    await cluster.write(1);
    const node = await cluster.leader();
    const client = cluster.client();
    const feeds = [node.follow(), client.follow()];
    const watches = [node.watch(null), client.watch(null)];
    for (const feed of [...feeds, ...watches]) await cluster.next<unknown>(feed);
    const others = cluster.others(node).map(({ id }) => id);
    await cluster.stop(...others);
    const commands = Promise.all(feeds.map(async (feed) => (await feed.next()).value?.command));
    const values = Promise.all([...watches, client.watch(null)].map(async (feed) => (await feed.next()).value?.value));
    await cluster.done(waitFor(cluster.clock, 45_000), 'the outage', 60_000);
    await cluster.start(others);
    await cluster.write(2);
    expect(await cluster.done(commands)).to.deep.equal([2, 2]);
    expect((await cluster.done(values)).slice(0, 2)).to.deep.equal([3, 3]);
    const codes = Promise.all([feeds[0]!, watches[0]!].map((feed) => cluster.codeOf(feed)));
    await cluster.stop(node.id);
    expect(await codes).to.deep.equal(['CLOSED', 'CLOSED']);
  });

  it('fail if the only node that responds is of another cluster', async () => {
    const cluster = await start(3);
    await cluster.write(1);
    const client = cluster.client();
    const feeds = [client.follow(), client.watch(null)];
    for (const feed of feeds) await cluster.next<unknown>(feed);
    await cluster.stopAll();
    await cluster.wipe('n1');
    const members = [{ id: 'n1', address: cluster.world.address('n1') }];
    await cluster.start(['n1'], { members, initial: 'new', cluster: { name: 'other', token: '' } });
    for (const feed of feeds)
      expect(await cluster.fails(feed.next(), 'the feed', 60_000)).to.include({ code: 'IDENTITY_MISMATCH' });
  });

  it('wait for a leader that is too slow for many timeouts', async () => {
    let delay = 5_000;
    const cluster: FeedCluster = await start(1, () => ({ app: sumApp(() => waitFor(cluster.clock, delay + 1_000)) }));
    const client = cluster.use(new RaftClient({ ...cluster.connection(), timeout: 1_000 }));
    const first = client.watch(Buffer.from('null')).next();
    await cluster.done(waitFor(cluster.clock, 20_000), 'the slow time', 30_000);
    delay = 0;
    expect((await cluster.done(first)).done).to.equal(false);
  });

  it('fail if the client has taken a node without a leader for its cluster, and another refuses it', async () => {
    const cluster = await start(3);
    await cluster.stop('n1');
    await cluster.wipe('n1');
    await cluster.start(['n1'], { members: cluster.members, initial: 'new', cluster: { name: 'other', token: '' } });
    await cluster.stop('n2', 'n3');
    const feed = cluster.client().follow();
    const failure = feed.next().catch((error: unknown) => error);
    await cluster.done(waitFor(cluster.clock, 1_000));
    await cluster.start(['n2', 'n3']);
    expect(await cluster.done(failure, 'the feed', 60_000)).to.include({ code: 'IDENTITY_MISMATCH' });
  });

  it('fail for a group that does not exist', async () => {
    const cluster = await start(1);
    const client = cluster.client();
    await cluster.done(client.read(null));
    expect(await cluster.codeOf(client.group('other').follow())).to.equal('GROUP_NOT_FOUND');
  });

  it('fail if they are refused as too many', async () => {
    const cluster = await start(1);
    await cluster.write(1);
    const client = cluster.use(new RaftClient({ ...cluster.connection(), maxWaiting: 1 }));
    await cluster.next(client.follow());
    expect(await cluster.fails(client.follow().next(), 'the feed', 60_000)).to.include({ code: 'OVERLOADED' });
  });

  it('give each consumer bytes of its own', async () => {
    const cluster = await start(1);
    await cluster.write(1);
    for (const source of [groupOf(cluster.node('n1')), cluster.client().client]) {
      (await cluster.next(source.follow())).command.fill(0);
      expect([...(await cluster.next(source.follow())).command]).to.deep.equal([...Buffer.from('1')]);
    }
  });

  it('share a rate if several catch up', async () => {
    const cluster = await start(1);
    const node = cluster.node('n1');
    const command = Buffer.from('1'.padEnd(600_000));
    for (let i = 0; i < 4; i++) await cluster.done(groupOf(node).write(command));
    await cluster.done(waitFor(cluster.clock, 2_000));
    await cluster.write(1);
    const begun = cluster.clock.now();
    await cluster.done(Promise.all(Array.from({ length: 5 }, () => cluster.take(node.follow(), 5))));
    // The feeds read 12 MB at 32 KiB a millisecond, less the pages that a feed reads while it is alone.
    expect(cluster.clock.now() - begun).to.be.above(250);
  });

  it('get their news less often if they are many', async () => {
    let queries = 0;
    const cluster = await start(1, () => ({ app: sumApp(() => Promise.resolve(queries++)) }));
    const node = cluster.node('n1');
    const loops = Array.from({ length: 200 }, async () => {
      for await (const { value } of node.watch(null)) if (value === 20) break;
    });
    const begun = cluster.clock.now();
    for (let i = 0; i < 20; i++) await cluster.done(Promise.all([node.write(1), waitFor(cluster.clock, 10)]));
    await cluster.done(Promise.all(loops));
    // The first result may need two runs. Then 200 watches run once in 100 ms.
    expect(queries).to.be.at.most(200 * (3 + (cluster.clock.now() - begun) / 100));
  });

  it('end when the consumer leaves or aborts, the client closes, or has never reached a node', async () => {
    const cluster = await start(1);
    await cluster.write(1);
    const waiting = async (source: Pick<SumNode, 'follow' | 'watch'>, signal?: AbortSignal) => {
      const feeds = [source.follow({ signal }), source.watch(null, { signal })];
      for (const feed of feeds) await cluster.next<unknown>(feed);
      return feeds;
    };
    const codesAfter = async (source: Pick<SumNode, 'follow' | 'watch'>, end: () => unknown, signal?: AbortSignal) => {
      const codes = Promise.all((await waiting(source, signal)).map((feed) => cluster.codeOf(feed)));
      await end();
      return codes;
    };
    const client = cluster.client();
    for (const source of [cluster.node('n1'), client]) {
      for (const feed of await waiting(source)) {
        const next = feed.next();
        await cluster.done<unknown>(feed.return());
        expect((await next).done).to.equal(true);
      }
      const stop = new AbortController();
      expect(await codesAfter(source, () => stop.abort(), stop.signal)).to.deep.equal(['ABORTED', 'ABORTED']);
    }
    expect(await codesAfter(client, () => client.close())).to.deep.equal(['CLOSED', 'CLOSED']);
    await cluster.stopAll();
    for (const feed of [cluster.client().follow(), cluster.client().watch(null)])
      expect(await cluster.codeOf(feed)).to.be.oneOf(['UNAVAILABLE', 'DEADLINE_EXCEEDED']);
  });
});
