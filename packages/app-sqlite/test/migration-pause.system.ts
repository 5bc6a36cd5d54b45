import { mock } from 'node:test';
import { DeclaredClient } from '@lolraft/app';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, type DeclaredNode } from 'lolraft';
import { dump } from '../src/store/dump.js';
import { Thread } from '../src/store/thread.js';
import { changesApp, numbers, ROWS, type SqlApp } from './support/app.js';
import { Cluster, failure } from './support/cluster.js';
import { ObservedBinding } from './support/observed-binding.js';
import { withFile } from './support/plain.js';

const INDEX = 'CREATE INDEX later ON t (v, id)';
/** A second run would show in the rows. */
const UPDATE = 'UPDATE t SET v = v + 1';
const SUM = 'SELECT sum(v) FROM t';
const LONG = { timeout: 60_000 };

describe('the pause for a migration in SQLite', function () {
  this.timeout(180_000);
  const old = changesApp({ rows: ROWS });
  let binding: ObservedBinding;
  let cluster: Cluster;

  /** Starts the old build, whose rows have the sum 6. */
  async function startOld(count: number): Promise<DeclaredNode<SqlApp>[]> {
    [binding, cluster] = [new ObservedBinding(), await Cluster.of(count)];
    const nodes = await Promise.all(Object.keys(cluster.members).map((id) => cluster.start(id, {}, old)));
    await nodes[0]!.commands.sql(`${numbers(3)} INSERT INTO t (v) SELECT i FROM n`, LONG);
    return nodes;
  }

  /** Only `n1` gets the observed binding. */
  function deploy(next: string, onError?: (error: unknown) => void): Promise<DeclaredNode<SqlApp>> {
    return cluster.start('n1', { sqlite: binding.module, onError }, changesApp({ rows: ROWS, next }));
  }

  async function expectEqualFiles(): Promise<void> {
    const textOf = (id: string): string =>
      withFile(cluster.path(id, 'state/main/app.db'), (file) => {
        file.exec('BEGIN');
        return String(Buffer.concat([...dump(file, 'comparison')]));
      });
    await until(() => new Set(Object.keys(cluster.members).map(textOf)).size === 1, 'all files are equal', 60_000);
  }

  afterEach(async () => {
    await cluster[Symbol.asyncDispose]();
    binding[Symbol.dispose]();
  });

  for (const count of [1, 3])
    it(`spares queries and watches while an index is built, but not commands (${count} nodes)`, async () => {
      await startOld(count);
      using held = binding.hold(INDEX);
      const bugs: unknown[] = [];
      const node = await deploy(`DROP INDEX by_v; ${INDEX}`, (error) => void bugs.push(error));
      await held.reached();
      await using client = connect(old, Object.values(cluster.members));
      const write = node.commands.sql('SELECT count(*) FROM t INDEXED BY later', LONG);
      const named = node.queries.read(`${SUM} INDEXED BY later`, LONG);
      expect(await failure(node.queries.read(`${SUM} INDEXED BY later`, { timeout: 1_000 }))).to.match(
        /^(Deadline|Unavailable)/,
      );
      for (const { queries, watch } of [node, client]) {
        expect(await queries.read(SUM, LONG)).to.deep.equal([[6]]);
        expect(await queries.inWorker(SUM, LONG)).to.deep.equal([[6]]);
        const results = watch.read(SUM);
        expect((await results.next()).value).to.deep.equal([[6]]);
        await results.return();
      }
      expect(node.health().ready).to.equal(false);
      held.release();
      expect([await write, await named]).to.deep.equal([[[3]], [[6]]]);
      await until(() => node.health().ready, 'the node is ready');
      expect([binding.count(INDEX), bugs]).to.deep.equal([1, []]);
      expect(await failure(node.queries.read(`${SUM} INDEXED BY by_v`))).to.equal('AppError: no such index: by_v');
      await expectEqualFiles();
    });

  for (const [sql, isServed] of [
    [INDEX, true],
    [UPDATE, false],
  ] as const)
    it(`${isServed ? 'spares' : 'holds'} the local queries of a follower that runs ${sql}`, async () => {
      await startOld(3);
      const follower = await cluster.start('n2', { sqlite: binding.module }, old);
      await follower.queries.read(SUM, LONG);
      using held = binding.hold(sql);
      await cluster.start('n1', {}, changesApp({ rows: ROWS, next: sql }));
      await held.reached();
      // The node's own client would move on to another node.
      const options = { level: 'local', timeout: isServed ? 20_000 : 1_000 } as const;
      const { queries } = new DeclaredClient(old, {
        read: (request: Uint8Array) => follower.raft.readAt(request, options),
      } as never);
      for (const query of [queries.read, queries.inWorker])
        if (isServed) expect(await query(SUM)).to.deep.equal([[6]]);
        else expect(await failure(query(SUM))).to.match(/^Deadline/);
      held.release();
      await expectEqualFiles();
    });

  it('begins only when the thread of the trial has loaded its modules', async () => {
    await startOld(3);
    const run = Object.getOwnPropertyDescriptor(Thread.prototype, 'run')!.value as Thread['run'];
    const loadedEarly = new Set<Thread>();
    const trials: boolean[] = [];
    const spy = mock.method(Thread.prototype, 'run', async function (this: Thread, request: Parameters<typeof run>[0]) {
      if ('trial' in request && request.trial.pending[0]?.name === 'next') trials.push(loadedEarly.has(this));
      const rows = await run.call(this, request);
      if ('load' in request && !cluster.hasLogged('commands wait for the migration next')) loadedEarly.add(this);
      return rows;
    });
    try {
      const node = await deploy(UPDATE);
      await until(() => node.health().ready, 'the node is ready');
    } finally {
      spy.mock.restore();
    }
    expect(trials).to.deep.equal([true]);
  });

  it('holds queries for one run of a migration that changes rows, in several fragments', async () => {
    const [, follower] = await startOld(3);
    using held = binding.hold(UPDATE);
    const node = await deploy(`${INDEX}; ${UPDATE}; UPDATE t SET v = v + 0 * length('${'x'.repeat(200_000)}')`);
    await held.reached();
    const reads = [node, follower!].map(({ queries }) => queries.read(SUM, LONG));
    expect(await failure(node.queries.read(SUM, { timeout: 1_000 }))).not.to.equal('no failure');
    held.release();
    expect(await Promise.all(reads)).to.deep.equal([[[9]], [[9]]]);
    expect(binding.count(UPDATE)).to.equal(1);
    await expectEqualFiles();
  });

  it('ends if the index cannot be built, and then the new build serves nothing', async () => {
    const [, follower] = await startOld(3);
    const node = await deploy('CREATE UNIQUE INDEX one ON t (v > 0)');
    await cluster.logged('Nothing has changed');
    expect(await follower!.commands.sql('INSERT INTO t (v) VALUES (4) RETURNING id', LONG)).to.deep.equal([[4]]);
    const { queries } = new DeclaredClient(old, {
      read: (request: Uint8Array) => node.raft.readAt(request, { level: 'local' }),
    } as never);
    expect(await failure(queries.read(SUM))).to.include('UNIQUE');
    await expectEqualFiles();
  });

  it('applies the migration once if the leader loses its majority before the commit', async () => {
    await startOld(3);
    using held = binding.hold(UPDATE);
    const node = await deploy(UPDATE);
    await held.reached();
    await Promise.all(['n2', 'n3'].map((id) => cluster.stop(id)));
    held.release();
    await until(() => node.raft.status().role !== 'leader', 'the leader steps down', 60_000);
    for (const id of ['n2', 'n3']) await cluster.start(id, {}, old);
    expect(await node.queries.read(SUM, LONG)).to.deep.equal([[9]]);
    await expectEqualFiles();
  });

  for (const count of [1, 3])
    it(`applies the migration once after a kill between its trial and its commit (${count} nodes)`, async () => {
      await startOld(count);
      await cluster.stop('n1');
      using held = binding.hold('COMMIT');
      await cluster.spawn('n1', binding.module, undefined, { rows: ROWS, next: UPDATE });
      await held.reached();
      await cluster.stop('n1');
      held.release();
      const node = await deploy(UPDATE);
      expect(await node.queries.read(SUM, LONG)).to.deep.equal([[9]]);
      await expectEqualFiles();
      expect(cluster.output).not.to.match(/cannot be used|damaged|snapshot/);
    });
});
