import { copyFileSync, mkdirSync } from 'node:fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredNode, defineApp, effect, type NodeOptions } from 'lolraft';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure, raftctl } from './support/cluster.js';
import { createFile, schemaOf } from './support/plain.js';

const shop = (schema = 'CREATE TABLE orders (id INTEGER PRIMARY KEY)', name = 'shop') =>
  defineApp({
    name,
    state: sqlite(schema),
    effects: { charge: effect<number>() },
    commands: {
      place(db, _: undefined, { after, emit }) {
        const id = Number(db.prepare('INSERT INTO orders DEFAULT VALUES').run().lastInsertRowid);
        emit('charge', id);
        after(86_400_000, 'expire', id);
        return id;
      },
      expire: (db, id: number) => void db.prepare('DELETE FROM orders WHERE id = ?').run(id),
    },
  });
type Shop = DeclaredNode<ReturnType<typeof shop>>;

const startIn = async (cluster: Cluster, options: Partial<NodeOptions>, app = shop()): Promise<Shop> =>
  (await cluster.start('n1', options, app)) as unknown as Shop;

const place = (node: Shop): Promise<number> => node.commands.place(undefined, { idempotencyKey: 'click' });

/** The timers, the effects, and the order that the old idempotency key gives. */
async function carried(node: Shop): Promise<number[]> {
  const { timers, effects } = await node.status();
  return [timers, effects, await place(node)];
}

async function restored(restore: NonNullable<NodeOptions['restore']>, app = shop()): Promise<number[]> {
  await using cluster = await Cluster.of(1);
  return await carried(await startIn(cluster, { restore }, app));
}

describe('the tasks of an export', function () {
  this.timeout(120_000);
  const PENDING = 'pending tasks (timers: 1, effects: 1)';
  let old: Cluster;
  let [live, backup, archive, oldTerm, copies] = ['', '', '', 0, 0];

  async function exported(name: string, ...flags: string[]): Promise<Record<string, unknown>> {
    const result = await raftctl('app', 'export', old.path(name), '--sqlite', BINDING, '--json', ...flags);
    return JSON.parse((result as { readonly stdout: string }).stdout) as Record<string, unknown>;
  }

  function edited(sql: string): string {
    const file = old.path(`edited-${copies++}.db`);
    copyFileSync(live, file);
    createFile(file, sql);
    return file;
  }

  before(async () => {
    old = await Cluster.of(1);
    [live, backup, archive] = [old.path('live.db'), old.path('backup.lol'), old.path('archive')];
    mkdirSync(archive);
    const node = await startIn(old, { backup: { to: archive } });
    await until(async () => (await failure(exported('first.db', '--from', archive))) === 'no failure', 'a backup');
    await place(node);
    oldTerm = node.raft.status().term;
    const online = ['--endpoints', node.raft.address];
    expect(await exported('live.db', ...online)).to.include({ timers: 1, effects: 1, idempotencyKeys: 1 });
    await raftctl('snapshot', 'save', backup, ...online);
    await old.stop('n1');
  });
  after(() => old[Symbol.asyncDispose]());

  it('come from a backup and from an archive too', async () => {
    for (const [name, from] of Object.entries({ 'of-backup.db': backup, 'of-archive.db': archive })) {
      expect(await exported(name, '--from', from)).to.include({ timers: 1, effects: 1, idempotencyKeys: 1 });
      expect(await restored({ from: old.path(name), tasks: 'keep' })).to.deep.equal([1, 1, 1]);
    }
  });

  for (const [choice, count] of [
    ['keep', 1],
    ['drop', 0],
  ] as const)
    it(`make init refuse until it gets --tasks ${choice}`, async () => {
      await using cluster = await Cluster.of(1);
      const starting = startIn(cluster, { bootstrap: 'manual' });
      const init = (...flags: string[]): Promise<unknown> =>
        raftctl('init', '--endpoints', cluster.members['n1']!, '--from', ...flags);
      expect(await failure(init(live)))
        .to.include(PENDING)
        .and.include('--tasks keep or --tasks drop');
      const fate = choice === 'keep' ? 'kept, and will run' : 'dropped';
      expect(JSON.stringify(await init(live, '--tasks', choice))).to.include(`are ${fate} (timers: 1, effects: 1)`);
      const node = await starting;
      expect(await carried(node)).to.deep.equal([count, count, 1]);
      expect(node.raft.status().term).to.be.above(2 ** 32 + oldTerm);
    });

  it('make the option restore refuse until it has a choice', async () => {
    expect(await failure(restored(live)))
      .to.include(PENDING)
      .and.include("restore: { from, tasks: 'keep' }");
    expect(await failure(restored({ from: live }))).to.include("add tasks: 'keep' or 'drop'");
    expect(await restored({ from: live, tasks: 'drop' })).to.deep.equal([0, 0, 1]);
  });

  it('cannot be dropped from a backup or an archive, which would run them all the same', async () => {
    for (const from of [backup, archive]) {
      expect(await failure(restored({ from, tasks: 'drop' }))).to.include('restore.tasks needs a plain SQLite file');
      const init = raftctl('init', '--from', from, '--tasks', 'drop', '--endpoints', old.members['n1']!);
      expect(await failure(init)).to.include('--tasks needs a plain SQLite file');
    }
  });

  it('survive edits of the file, and are no part of its schema', async () => {
    const from = edited('ALTER TABLE orders ADD note TEXT; INSERT INTO orders VALUES (7, 7); VACUUM');
    expect(await restored({ from, tasks: 'keep' }, shop(schemaOf(from)))).to.deep.equal([1, 1, 1]);
  });

  it('may be deleted, one by one or as a table', async () => {
    const from = edited("DELETE FROM _lol_export WHERE name = 'charge'");
    expect(await restored({ from, tasks: 'keep' })).to.deep.equal([1, 0, 1]);
    const keysOnly = edited("DELETE FROM _lol_export WHERE kind IN ('timer', 'effect')");
    expect(await restored(keysOnly)).to.deep.equal([0, 0, 1]);
    expect(await restored(edited('DROP TABLE _lol_export'))).to.deep.equal([0, 0, 2]);
  });

  it('are refused if they were changed, or belong to another app', async () => {
    for (const [sql, refusal] of [
      ["UPDATE _lol_export SET json = '{}' WHERE kind = 'timer'", 'has a row that was changed'],
      ["DELETE FROM _lol_export WHERE kind = 'header'", 'exactly one row of the kind header'],
      ['ALTER TABLE _lol_export DROP json', 'has other columns'],
    ] as const)
      expect(await failure(restored({ from: edited(sql), tasks: 'keep' }))).to.include(refusal);
    const other = shop(undefined, 'other');
    expect(await failure(restored({ from: live, tasks: 'keep' }, other))).to.include('belong to the app shop');
    expect(await restored(edited("DELETE FROM _lol_export WHERE kind <> 'header'"), other)).to.deep.equal([0, 0, 2]);
  });
});
