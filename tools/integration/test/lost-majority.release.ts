import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { KvsClient } from '@lolraft/kvs-client';
import { LockClient } from '@lolraft/lock-client';
import { type Command, ProcessCluster, type ProcessNode, quickProgram, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type Kind, KINDS } from './runbooks/kinds.js';

const bin = (name: string) => fileURLToPath(new URL(`../../../../apps/${name}/bin/${name}.cjs`, import.meta.url));
const APP = await quickProgram(new URL('runbooks/app-main.js', import.meta.url));
const NAMES = ['kvs', 'lock', 'app', 'app in SQLite'] as const;
const RECOVER = ['recover', '--host', 'n2', '--host', 'n3', '--yes-i-know'];

function raftctl(cluster: ProcessCluster, ...args: string[]): Promise<{ isOk: boolean; text: string }> {
  const all = [bin('raftctl'), '--endpoints', cluster.node('n1').address, ...args];
  return new Promise((resolve) => {
    execFile(process.execPath, all, (error, out, err) => resolve({ isOk: error === null, text: out + err }));
  });
}

async function succeeds(cluster: ProcessCluster, ...args: string[]): Promise<string> {
  const { isOk, text } = await raftctl(cluster, ...args);
  expect(isOk, text).to.equal(true);
  return text;
}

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
  const kind: Kind = KINDS[name];
  await kind.prepare?.();
  const cluster = await new ProcessCluster({ isReady: (node) => responds(node, 'livez') }).add('n1', 'n2', 'n3');
  const commandOf = ({ id, port, httpPort, dataDir }: ProcessNode): Command => {
    const http = `127.0.0.1:${httpPort}`;
    if (name === 'kvs' || name === 'lock')
      return cluster.serveCommand(bin(name), id, '--bootstrap', 'manual', '--http-listen', http, ...flags);
    const own = { APP_ID: id, APP_LISTEN: `127.0.0.1:${port}`, APP_HTTP_LISTEN: http, APP_DATA_DIR: dataDir };
    const env = Object.entries({ ...own, APP_MEMBERS: cluster.members, ...kind.env });
    return ['env', ...env.map((pair) => pair.join('=')), process.execPath, APP];
  };
  return cluster.startAll(commandOf, async () => {
    await succeeds(cluster, 'init');
    await allReady(cluster);
  });
}

/** Runs `write` while n1 is down, and then recovers from n1. */
async function lose<T>(cluster: ProcessCluster, write: () => Promise<T>): Promise<T> {
  await cluster.terminate('n1');
  const result = await write();
  for (const id of ['n2', 'n3']) await cluster.kill(id);
  await cluster.start('n1');
  await succeeds(cluster, ...RECOVER);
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
        await succeeds(cluster, 'transfer', 'n1');
        for (const id of ['n2', 'n3']) await cluster.kill(id);
        for (const id of ['n2', 'n3']) cluster.wipe(id);
        await cluster.start('n2');
        const text = await succeeds(cluster, ...RECOVER);
        await store.write(2);
        await cluster.start('n3');
        for (const [, command = ''] of text.matchAll(/^ {2}raftctl (.*)$/gm))
          await succeeds(cluster, ...command.split(' '));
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
      await succeeds(cluster, 'transfer', 'n1');
      await using client = new KvsClient({ ...connection(cluster), endpoints: [cluster.node('n1').address] });
      const { revision } = await client.put('key', 'kept');
      const watched: unknown[] = [];
      let end: unknown;
      void (async () => {
        for await (const event of client.watch({ key: 'key' })) watched.push(event);
      })().catch((error: unknown) => (end = error));
      await until(async () => (await client.put('key', 'next')).revision > revision && watched.length > 0, 'an event');
      for (const id of ['n2', 'n3']) await cluster.kill(id);
      await succeeds(cluster, ...RECOVER);
      await client.put('key', 'new');
      await until(() => end !== undefined, 'the watch ends');
    });

  it('reuses no token of lock, and revives no hold', async () => {
    await using cluster = await startCluster('lock');
    await using client = new LockClient(connection(cluster));
    let hold = await client.acquire('job');
    await succeeds(cluster, 'transfer', 'n1');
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
