import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { CommandContext, TypedApp } from '@lolraft/raft-core';
import { expect } from 'chai';
import { AppError, jsonCodec, typedApp } from '../../src/index.js';
import { AppTestError, testCluster } from '../../src/testing/index.js';
import { failure } from '../support/failure.js';

/** A timeout that a busy machine does not reach. */
const OPTIONS = { timeout: 120_000 };

interface Job {
  readonly id: string;
  readonly priority?: number;
}
type Jobs = Record<string, unknown>;
type App = TypedApp<Job, number, string, unknown>;

/** Stores what `entryOf` makes of each job, and responds with the number of jobs. */
function build(entryOf = (_job: Job, _context: CommandContext): unknown => 'queued', more: Partial<App> = {}) {
  return () => {
    let jobs: Jobs = {};
    const app: App = {
      apply(job, context) {
        if (job.id in jobs) throw new AppError('EXISTS', job.id);
        jobs[job.id] = entryOf(job, context);
        return Object.keys(jobs).length;
      },
      query: (id) => jobs[id],
      snapshot() {
        const bytes = Buffer.from(JSON.stringify(jobs));
        return { read: () => [bytes] };
      },
      async install(snapshot) {
        jobs = snapshot === undefined ? {} : (JSON.parse(await text(snapshot.read())) as Jobs);
      },
      ...more,
    };
    return typedApp(app, jsonCodec<Job, number, string, unknown>());
  };
}

async function fault(call: Promise<unknown>, code: AppTestError['code']): Promise<string> {
  const error = await failure(call, AppTestError);
  expect(error.code).to.equal(code);
  return error.message;
}

describe('testCluster of a RaftApp', () => {
  it('has typed calls, also at once, and rejects a refused command', async () => {
    await using cluster = await testCluster(build(), OPTIONS);
    const written = await Promise.all(['a', 'b', 'c'].map((id) => cluster.write({ id })));
    expect(written.map(({ value }): number => value)).to.deep.equal([1, 2, 3]);
    expect((await failure(cluster.write({ id: 'a' }), AppError)).appCode).to.equal('EXISTS');
    expect(await cluster.read('a')).to.equal('queued');
    // @ts-expect-error A query is a string.
    await cluster.read(1);
  });

  it('runs work on the leader, and follows through a failover, a deploy and a raise', async () => {
    await using cluster = await testCluster(build(undefined, { version: 1 }), OPTIONS);
    const tokens: number[] = [];
    cluster.lead(({ token }) => tokens.push(token));
    const feed = cluster.follow();
    await cluster.write({ id: 'a' });
    expect((await feed.next()).value?.command).to.deep.equal({ id: 'a' });
    await cluster.failover();
    expect(tokens[1]).to.be.above(tokens[0]!);
    const next = await cluster.deploy(
      build((_, { appVersion }) => (appVersion === 2 ? 'new' : 'queued'), { version: 2 }),
    );
    await next.raiseAppVersion(2);
    await next.write({ id: 'b' });
    expect([await next.read('a'), await next.read('b')]).to.deep.equal(['queued', 'new']);
    expect((await feed.next()).value?.command).to.deep.equal({ id: 'b' });
    await feed.return();
  });

  it('serves many feeds and watches while its clock stands still', async () => {
    await using cluster = await testCluster(build(), OPTIONS);
    const watches = Array.from({ length: 50 }, () => cluster.watch('b'));
    await cluster.write({ id: 'a'.repeat(100_000) });
    for (const watch of watches) await watch.next();
    await cluster.advance('2s');
    await cluster.write({ id: 'b' });
    for (const watch of watches) expect((await watch.next()).value?.value).to.equal('queued');
    for (let i = 0; i < 5; i++) expect((await cluster.follow().next()).value?.command.id).to.have.length(100_000);
  });

  it('fails if the work on the leader throws', async () => {
    await using cluster = await testCluster(build(), OPTIONS);
    cluster.lead(() => Promise.reject(new Error('no such queue')));
    expect(await fault(cluster.advance('1s'), 'NODE_FAILED')).to.include('no such queue');
  });

  it('moves log time by advance, and a little by each write', async () => {
    await using cluster = await testCluster(
      build((_, { time }) => time),
      OPTIONS,
    );
    for (const id of ['a', 'b']) await cluster.write({ id });
    await cluster.advance('2m');
    await cluster.write({ id: 'c' });
    const [a, b, c] = (await Promise.all(['a', 'b', 'c'].map((id) => cluster.read(id)))) as [number, number, number];
    expect([b - a, c - b]).to.deep.equal([20, 120_020]);
  });

  it('elects another leader at a failover, and sets up the node that restarts', async () => {
    await using cluster = await testCluster(
      build((_, { term }) => term),
      OPTIONS,
    );
    const started: string[] = [];
    cluster.eachNode(({ id }) => started.push(id));
    await cluster.write({ id: 'a' });
    await cluster.failover();
    await cluster.write({ id: 'b' });
    expect(await cluster.read('b')).to.be.above((await cluster.read('a')) as number);
    expect(started).to.have.length(4);
  });

  it('fails if the states differ, and at each later call', async () => {
    let calls = 0;
    await using cluster = await testCluster(
      build(() => calls++),
      OPTIONS,
    );
    const message = await fault(cluster.write({ id: 'a' }), 'NODES_DIFFER');
    expect(message).to.include('{"id":"a"}').and.include('{"a":0}').and.include('snapshots: false');
    expect(await fault(cluster.read('a'), 'NODES_DIFFER')).to.equal(message);
  });

  it('fails if install does not restore the snapshot', async () => {
    await using cluster = await testCluster(build(undefined, { install: () => undefined }), OPTIONS);
    expect(await fault(cluster.write({ id: 'a' }), 'NODES_DIFFER')).to.include('has installed a snapshot');
  });

  for (const call of ['read', 'write'])
    it(`fails at the next ${call} if the snapshot omits a part of the state`, async () => {
      const app = build(undefined, { snapshot: () => ({ read: () => [Buffer.from('{}')] }) });
      await using cluster = await testCluster(app, OPTIONS);
      await cluster.write({ id: 'a' });
      const next = call === 'read' ? cluster.read('a') : cluster.write({ id: 'b' });
      expect(await fault(next, 'NODES_DIFFER')).to.include('the snapshot has all of the state');
    });

  it('accepts unequal snapshots if the app has switched their comparison off', async () => {
    let calls = 0;
    await using cluster = await testCluster(
      build(() => calls++, { comparison: { snapshots: false } }),
      OPTIONS,
    );
    expect((await cluster.write({ id: 'a' })).value).to.equal(1);
  });

  it('deploys a build that keeps the behaviour of logged commands', async () => {
    await using cluster = await testCluster(build(), OPTIONS);
    await cluster.write({ id: 'a' });
    let count = 0;
    const during = () => cluster.write({ id: `mixed ${count++}` });
    const next = await cluster.deploy(
      build(({ priority }) => priority ?? 'queued'),
      { during },
    );
    expect((await next.write({ id: 'b', priority: 9 })).value).to.equal(4);
    expect(await cluster.read('b')).to.equal(9);
  });

  for (const version of [0, 1])
    it(`fails if a new field is written while both builds run, with version ${version}`, async () => {
      await using cluster = await testCluster(build(), OPTIONS);
      const next = build(({ priority }) => priority ?? 'queued', { version });
      let count = 0;
      const during = () => cluster.write({ id: `mixed ${count++}`, priority: 9 });
      await fault(cluster.deploy(next, { during }), 'NODES_DIFFER');
    });

  it('fails a deploy that changes what a logged command does', async () => {
    await using cluster = await testCluster(build(), OPTIONS);
    await cluster.write({ id: 'a' });
    await fault(cluster.deploy(build(() => 'waiting', { version: 1 })), 'NODES_DIFFER');
  });

  it('reports an app that throws, or hangs', async () => {
    await using cluster = await testCluster(
      build(() => expect.fail('broken')),
      OPTIONS,
    );
    expect(await fault(cluster.write({ id: 'a' }), 'NODE_FAILED')).to.include('broken');
    const hanging = build(undefined, { install: () => new Promise(() => undefined) });
    await fault(testCluster(hanging, { timeout: 50 }), 'TIMEOUT');
  });

  it('runs an app of bytes with files and fold, and closes and deletes each instance', async () => {
    const open = new Set<object>();
    const folders = new Set<string>();
    const cluster = await testCluster(({ folder, onClose }) => {
      const file = path.join(folder, 'log');
      const instance = {};
      open.add(instance);
      folders.add(folder);
      onClose(() => open.delete(instance));
      return {
        async apply(commands) {
          await writeFile(file, Buffer.concat(commands.map(({ payload }) => payload)), { flag: 'a' });
          return commands.map(() => new Uint8Array());
        },
        query: () => readFile(file),
        install: (snapshot) => writeFile(file, snapshot?.read() ?? ''),
        fold: (old, batches) => ({
          async *read() {
            yield* old?.read() ?? [];
            for await (const batch of batches) yield* batch.map(({ payload }) => payload);
          },
        }),
      };
    }, OPTIONS);
    await cluster.write(Buffer.from('a'));
    await cluster.failover();
    await cluster.write(Buffer.from('b'));
    expect(Buffer.from(await cluster.read(new Uint8Array())).toString()).to.equal('ab');
    await cluster.close();
    expect([open.size, [...folders].filter(existsSync)]).to.deep.equal([0, []]);
  });

  it('refuses bad input', async () => {
    await using cluster = await testCluster(build(), OPTIONS);
    const shared = build()();
    const calls = [
      () => testCluster(build(), { seed: 1 } as object),
      () => testCluster(() => ({}) as never),
      () => testCluster(() => shared),
      () => cluster.advance(-1),
      () => cluster.deploy(shared as never),
      () => cluster.deploy(build(), { during: 1 as never }),
    ];
    for (const call of calls) expect(await failure(call(), Error)).to.include({ code: 'INVALID_ARGUMENT' });
  });
});
