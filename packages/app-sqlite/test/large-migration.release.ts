import { monitorEventLoopDelay } from 'node:perf_hooks';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { isBusy } from '../src/sql/errors.js';
import { changesApp, numbers, rebuild } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster } from './support/cluster.js';
import { withFile } from './support/plain.js';

const IDS = ['n1', 'n2', 'n3'];
const TIMEOUT = 240_000;
const STEP = 5_000;
const OLD = { rows: 'CREATE TABLE t (id INTEGER PRIMARY KEY, v, parent REFERENCES t)' };
const NEW = {
  ...OLD,
  update: 'UPDATE t SET v = v + 1',
  rebuild: rebuild('id INTEGER PRIMARY KEY', 'v NOT NULL', 'parent REFERENCES t'),
  index: 'CREATE INDEX by_parent ON t (parent, v)',
};
const SUMMARY = 'SELECT count(*), min(v), max(v) FROM t INDEXED BY by_parent';

async function fill(cluster: Cluster, rows: number): Promise<void> {
  await using client = connect(changesApp(OLD), Object.values(cluster.members), { timeout: TIMEOUT });
  for (let count = 0; count < rows; count += STEP)
    await client.commands.sql(`${numbers(STEP)} INSERT INTO t (v, parent) SELECT 0, 1 FROM n`);
}

/** Whether a node has committed this many fragments of a migration that has begun, and holds the write lock. */
function isMigrating(cluster: Cluster, id: string, fragments: bigint): boolean {
  return withFile(cluster.path(id, 'state/main/app.db'), (connection) => {
    const begun = "SELECT (SELECT count(*) FROM _lol_tasks) FROM _lol_state WHERE json ->> '$.meta.attempts' NOT NULL";
    if (connection.all(begun)[0]?.[0] !== fragments) return false;
    try {
      // No other transaction takes this long.
      connection.exec('PRAGMA busy_timeout = 50; BEGIN IMMEDIATE; ROLLBACK');
      return false;
    } catch (error) {
      if (isBusy(error)) return true;
      throw error;
    }
  });
}

describe('a large migration of SQLite on three nodes', function () {
  this.timeout(2 * TIMEOUT);

  it('changes a million rows without an election', async () => {
    await using cluster = await Cluster.of(3);
    const others = (await Promise.all(IDS.map((id) => cluster.start(id, {}, changesApp(OLD))))).slice(1);
    await fill(cluster, 1_000_000);
    const node = await cluster.start('n1', {}, changesApp(NEW));
    await cluster.logged('commands wait for the migration');
    const { term } = node.raft.status();
    const delay = monitorEventLoopDelay();
    const startedAt = performance.now();
    delay.enable();
    await until(() => cluster.hasLogged('index are applied'), 'the migration is applied', TIMEOUT);
    const duration = performance.now() - startedAt;
    for (const each of [node, ...others]) {
      expect(await each.queries.inWorker(SUMMARY, { timeout: TIMEOUT })).to.deep.equal([[1_000_000, 1, 1]]);
      expect(each.raft.status().term).to.equal(term);
    }
    delay.disable();
    console.log(`      ${Math.round(duration)} ms; the longest turn took ${Math.round(delay.max / 1e6)} ms`);
    // The nodes share this thread, so they might not notice each other's silence.
    expect(delay.max / 1e6).to.be.below(duration / 8);
  });

  it('runs once, although nodes are killed in its trial and while they apply it', async () => {
    await using cluster = await Cluster.of(3);
    const spawn = (id: string, migrations: typeof OLD): Promise<void> =>
      cluster.spawn(id, BINDING, undefined, migrations);
    await Promise.all(IDS.map((id) => spawn(id, OLD)));
    await fill(cluster, 400_000);
    await cluster.stop('n1');
    await spawn('n1', NEW);
    await until(() => isMigrating(cluster, 'n1', 0n), 'n1 runs its trial', TIMEOUT);
    await cluster.stop('n1');
    await spawn('n1', NEW);
    // The leader commits its trial, so only a follower replays the stored fragment.
    await until(() => isMigrating(cluster, 'n2', 1n), 'n2 applies the migration', TIMEOUT);
    await Promise.all(IDS.map((id) => cluster.stop(id)));
    // The entry is committed, so the old build must apply it.
    for (const node of await Promise.all(IDS.map((id) => cluster.start(id, {}, changesApp(OLD)))))
      expect(await node.queries.read(SUMMARY, { timeout: TIMEOUT })).to.deep.equal([[400_000, 1, 1]]);
    expect(cluster.output).to.not.match(/damaged|other data/);
  });
});
