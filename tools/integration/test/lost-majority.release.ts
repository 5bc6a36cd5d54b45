import { KvsClient } from '@lolraft/kvs-client';
import { LockClient } from '@lolraft/lock-client';
import { ProcessCluster, type ProcessNode, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KINDS } from './runbooks/kinds.js';
import { commandOf, succeeds } from './runbooks/processes.js';

const NAMES = ['kvs', 'lock', 'app', 'app in SQLite'] as const;
const RECOVER = ['recover', '--host', 'n2', '--host', 'n3', '--yes-i-know'];

const atN1 = (cluster: ProcessCluster) => ({ addresses: [cluster.node('n1').address] });
const responds = ({ httpPort }: ProcessNode, page: string) =>
  fetch(`http://127.0.0.1:${httpPort}/${page}`).then(
    ({ ok }) => ok,
    () => false,
  );
const connection = ({ addresses }: ProcessCluster) => ({ transport: new WsClientTransport(), endpoints: addresses });

async function allReady(cluster: ProcessCluster): Promise<void> {
  for (const node of cluster.nodes)
    await until(
      () => responds(node, 'readyz'),
      () => cluster.log(node.id),
    );
}

async function startCluster(name: (typeof NAMES)[number], ...flags: string[]): Promise<ProcessCluster> {
  const cluster = await new ProcessCluster({ isReady: (node) => responds(node, 'livez') }).add('n1', 'n2', 'n3');
  const command = ({ id, httpPort }: ProcessNode) =>
    commandOf(cluster, name, id, '--http-listen', `127.0.0.1:${httpPort}`, ...flags);
  return cluster.startAll(command, async () => {
    await succeeds(atN1(cluster), 'init');
    await allReady(cluster);
  });
}

/** Ends once n1 has stepped down. Until then it may append entries, and a recovery refuses a log that changes. */
async function killFollowers(cluster: ProcessCluster): Promise<void> {
  for (const id of ['n2', 'n3']) await cluster.kill(id);
  await until(async () => {
    const metrics = await (await fetch(`http://127.0.0.1:${cluster.node('n1').httpPort}/metrics`)).text();
    expect(metrics).to.match(/^lol_raft_role\{.*role="leader"/m);
    return !/^lol_raft_role\{.*role="leader".* 1$/m.test(metrics);
  }, 'n1 steps down');
}

/** Runs `write` while n1 is down, and then recovers from n1. */
async function lose<T>(cluster: ProcessCluster, write: () => Promise<T>): Promise<T> {
  await cluster.terminate('n1');
  const result = await write();
  for (const id of ['n2', 'n3']) await cluster.kill(id);
  await cluster.start('n1');
  await succeeds(atN1(cluster), ...RECOVER);
  return result;
}

describe('raftctl recover --host', function () {
  this.timeout(180_000);

  for (const [name, ...flags] of [...NAMES.map((each) => [each] as const), ['kvs', '--groups', 'main,other'] as const])
    it(`brings ${[name, ...flags].join(' ')} back after two of three disks are lost`, async () => {
      await using cluster = await startCluster(name, ...flags);
      const store = KINDS[name].open(connection(cluster));
      try {
        await store.write(1);
        await succeeds(atN1(cluster), 'transfer', 'n1');
        await killFollowers(cluster);
        for (const id of ['n2', 'n3']) cluster.wipe(id);
        await cluster.start('n2');
        const text = await succeeds(atN1(cluster), ...RECOVER);
        await store.write(2);
        await cluster.start('n3');
        for (const [, command = ''] of text.matchAll(/^ {2}raftctl (.*)$/gm))
          await succeeds(atN1(cluster), ...command.split(' '));
        await allReady(cluster);
        await cluster.kill('n1');
        await store.write(3);
        for (const n of [1, 2, 3]) expect(await store.has(n), `write ${n}`).to.equal(true);
        await cluster.start('n1');
        await allReady(cluster);
      } finally {
        await store.close();
      }
    });

  it('reuses no revision of kvs, ends its watches, and stops the old directories', async () => {
    await using cluster = await startCluster('kvs');
    await using client = new KvsClient(connection(cluster));
    await client.put('key', 'kept');
    const watched: unknown[] = [];
    const watching = (async () => {
      for await (const event of client.watch({ key: 'key' })) watched.push(event);
    })().catch((error: unknown) => error);
    const lost = await lose(cluster, async () => {
      await until(async () => (await client.put('key', 'lost')).revision > 10 && watched.length > 0, 'an event');
      return client.put('key', 'lost');
    });
    expect((await client.put('key', 'new')).revision).to.be.above(lost.revision);
    expect(String(await watching)).to.match(/compact/i);
    const old = await Promise.all(['n2', 'n3'].map((id) => cluster.launch(id)));
    await until(
      () => old.every(({ isRunning }) => !isRunning),
      () => cluster.log('n2'),
    );
    expect(cluster.log('n2')).to.include('REMOVED');
    await client.put('key', 'later');
  });

  for (const flags of [[], ['--shards', '1']])
    it(`ends a watch that is open at the survivor of ${['kvs', ...flags].join(' ')}`, async () => {
      await using cluster = await startCluster('kvs', ...flags);
      await succeeds(atN1(cluster), 'transfer', 'n1');
      await using client = new KvsClient({ ...connection(cluster), endpoints: [cluster.node('n1').address] });
      const { revision } = await client.put('key', 'kept');
      const watched: unknown[] = [];
      let end: unknown;
      void (async () => {
        for await (const event of client.watch({ key: 'key' })) watched.push(event);
      })().catch((error: unknown) => (end = error));
      await until(async () => (await client.put('key', 'next')).revision > revision && watched.length > 0, 'an event');
      await killFollowers(cluster);
      await succeeds(atN1(cluster), ...RECOVER);
      await client.put('key', 'new');
      await until(() => end !== undefined, 'the watch ends');
    });

  it('reuses no token of lock, and revives no hold', async () => {
    await using cluster = await startCluster('lock');
    await using client = new LockClient(connection(cluster));
    let hold = await client.acquire('job');
    await succeeds(atN1(cluster), 'transfer', 'n1');
    const lostToken = await lose(cluster, async () => {
      for (let i = 0; i < 20; i++) {
        await hold.release();
        hold = await client.acquire('job');
      }
      return hold.token;
    });
    await until(() => hold.signal.aborted, 'the holder is notified');
    expect((await client.acquire('job')).token).to.be.above(lostToken);
  });
});
