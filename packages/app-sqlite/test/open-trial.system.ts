import { mock } from 'node:test';
import type { AppliedCommand } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { MAX_IDLE } from '../src/store/open-trial.js';
import { readRecords } from '../src/store/records.js';
import { Thread } from '../src/store/thread.js';
import { changesApp, rebuild, ROWS } from './support/app.js';
import { BINDING } from './support/binding.js';
import { ChangesReplica } from './support/changes-replica.js';
import { failure } from './support/cluster.js';
import { ObservedBinding } from './support/observed-binding.js';
import { SHOP, SHOP_ROWS, withFile } from './support/plain.js';
import { stored, textOf } from './support/test-replica.js';

const CHECKPOINT = stored(new Uint8Array());
const ID = 'id INTEGER PRIMARY KEY AUTOINCREMENT';
const FIRST = { rows: `${ROWS}; ${rebuild(ID, 'v')}` };
/** A second run would show in the rows. */
const UPDATE = 'UPDATE t SET v = v + 1';

describe('the open trial of a leader', function () {
  this.timeout(60_000);
  let binding: ObservedBinding;
  let leader: ChangesReplica;
  let term: AbortController;

  /** Makes `leader` a build with these pending migrations, and two rows. */
  async function deploy(pending: Record<string, string> = { update: UPDATE }): Promise<void> {
    await using old = await ChangesReplica.migrated(FIRST, 'memory');
    await old.batch(['exec', 'INSERT INTO t VALUES (1, 5), (3, 6), (50, 7); DELETE FROM t WHERE id = 50']);
    [binding, term] = [new ObservedBinding(), new AbortController()];
    leader = new ChangesReplica(changesApp({ ...FIRST, ...pending }), 'file', binding.module);
    await leader.apply(old.log);
  }

  /** Runs the trial, and applies its three fragments. Returns the entry that commits them. */
  async function untilCommit(): Promise<AppliedCommand> {
    const entries = await leader.record(term.signal, 3);
    await leader.apply(entries.slice(0, 1));
    await leader.apply(entries.slice(1, 3));
    return entries[3]!;
  }

  /** The last entry that a crash would leave in the file. */
  function committedIndex(): number {
    return withFile(`${leader.folder}/app.db`, (connection) => {
      // The thread of the trial may commit between two statements.
      connection.exec('BEGIN');
      return readRecords(connection).position.index;
    });
  }

  /** Compares the leader with a replay of its log, also after a restart. */
  async function expectReplayed(): Promise<void> {
    await using follower = await leader.follower();
    expect(await leader.state()).to.equal(await follower.state());
    await leader.engine.durableState!.open(CHECKPOINT);
    expect(await leader.state()).to.equal(await follower.state());
    // The first two entries precede the database.
    const responses = await leader.engine.durableState!.applied!.responses(leader.log.slice(2));
    expect(responses).to.deep.equal(leader.responses.slice(2).map((each) => new Uint8Array(each)));
    expect(leader.lines).to.deep.equal([]);
  }

  afterEach(async () => {
    mock.timers.reset();
    await leader[Symbol.asyncDispose]();
    binding[Symbol.dispose]();
  });

  it('is committed by its entry, with the rows, rowids, sequences and random values of a replay', async () => {
    await deploy({
      update: UPDATE,
      shop: SHOP + SHOP_ROWS,
      plain: 'CREATE TABLE p AS SELECT last_insert_rowid() AS n, changes() AS c, randomblob(4) AS b FROM t',
      rebuilt: rebuild(ID, 'v', "at DEFAULT (date('now'))"),
      random: "SELECT random(); INSERT INTO t (v) VALUES (random() || time('now')); ALTER TABLE t RENAME v TO w",
    });
    await leader.apply([await untilCommit()]);
    expect(binding.count(UPDATE)).to.equal(1);
    expect(await leader.sql('INSERT INTO t (w) VALUES (0) RETURNING id')).to.deep.equal([[52]]);
    await expectReplayed();
  });

  it('shows nothing to a snapshot, from which a follower then migrates', async () => {
    await deploy();
    const commit = await untilCommit();
    await using follower = await leader.follower();
    expect(await leader.state()).to.equal(await follower.state());
    const snapshot = leader.replica.machine.snapshot();
    await leader.apply([commit]);
    await follower.replica.machine.install(stored(await textOf(snapshot)));
    await follower.apply([commit]);
    expect(await leader.state()).to.equal(await follower.state());
    expect(binding.count(UPDATE)).to.equal(1);
  });

  it('lets no checkpoint get ahead of the file', async () => {
    await deploy();
    const durable = leader.engine.durableState!;
    const earlier = durable.checkpoint(leader.log.length);
    const commit = await untilCommit();
    const synced = Promise.resolve(durable.checkpoint(commit.index - 1).sync()).then(committedIndex);
    using held = binding.hold('COMMIT');
    const applying = leader.apply([commit]);
    await held.reached();
    // This sync begins later, and has nothing to wait for.
    await earlier.sync();
    held.release();
    await applying;
    expect(await synced).to.equal(commit.index);
  });

  it('does not make its fragments wait for the WAL that it has filled', async () => {
    const rows = 'SELECT zeroblob(40 * 1024 * 1024) FROM t';
    await deploy({ large: `CREATE TABLE large AS ${rows}; INSERT INTO large ${rows}` });
    const [fragment] = await leader.record();
    expect(leader.engine.apply([fragment!])).to.be.an('array');
  });

  const ENDS: Record<string, () => unknown> = {
    'the end of the term': () => term.abort(),
    'a restart': () => leader.engine.durableState!.open(CHECKPOINT),
    'a long time without an entry': () => mock.timers.tick(MAX_IDLE),
  };
  for (const [name, end] of Object.entries(ENDS))
    it(`is rolled back by ${name}, and keeps the records of its fragments`, async () => {
      await deploy();
      if (name.includes('time')) mock.timers.enable({ apis: ['setTimeout'] });
      const commit = await untilCommit();
      expect(committedIndex()).to.be.below(commit.index - 1);
      await end();
      mock.timers.reset();
      await until(() => committedIndex() === commit.index - 1, 'the fragments are committed');
      await expectReplayed();
      await leader.apply([commit]);
      expect(binding.count(UPDATE)).to.equal(2);
      await expectReplayed();
    });

  it('is rolled back by a command, also if that arrives while it runs', async () => {
    await deploy();
    for (const isRunning of [false, true]) {
      using held = binding.hold(isRunning ? UPDATE : 'nothing');
      const trial = isRunning ? leader.record() : untilCommit();
      await (isRunning ? held.reached() : trial);
      await using old = await leader.follower(FIRST);
      await old.sql('UPDATE t SET v = 2 * v');
      // No timer may end the trial.
      mock.timers.enable({ apis: ['setTimeout'] });
      const applying = leader.apply(old.log.slice(-1));
      held.release();
      await Promise.all([applying, trial]);
      mock.timers.reset();
      await expectReplayed();
    }
  });

  it('releases its lock if the term ends during its checks', async () => {
    await deploy();
    // The checks begin with a savepoint, and do not look for an abort.
    using held = binding.hold('SAVEPOINT _lol_part');
    const trial = failure(leader.record(term.signal));
    await held.reached();
    term.abort();
    held.release();
    expect(await trial).to.include('abort');
    await leader.migrate();
    await expectReplayed();
  });

  it('is not committed by an entry with other statements', async () => {
    await deploy();
    const [fragment, commit] = await leader.record();
    const payload = Buffer.from(Buffer.from(fragment!.payload).toString('latin1').replace('+ 1', '+ 2'), 'latin1');
    await leader.apply([{ ...fragment!, payload }, commit!]);
    await expectReplayed();
  });

  it('is rolled back by the install of a snapshot', async () => {
    await deploy();
    const commit = await untilCommit();
    await using follower = await leader.follower();
    await follower.apply([commit]);
    await leader.replica.machine.install(stored(await textOf(follower.replica.machine.snapshot())));
    expect(await leader.state()).to.equal(await follower.state());
  });

  it('stops the node and fails its checkpoint if the records of the fragments cannot be stored', async () => {
    await deploy();
    const commit = await untilCommit();
    const checkpoint = leader.engine.durableState!.checkpoint(commit.index - 1);
    binding.fail('COMMIT');
    term.abort();
    expect(await failure(leader.apply([commit]))).to.include('disk I/O error');
    expect(await failure(Promise.resolve(checkpoint.sync()))).to.include('disk I/O error');
    expect(binding.count(UPDATE)).to.equal(1);
  });

  it('is not finished by a thread that has lost its transaction', async () => {
    await deploy();
    const thread = new Thread({ module: BINDING, file: `${leader.folder}/app.db`, access: 'write' });
    const finishing = failure(thread.run({ finish: [['DELETE FROM _lol_state'], ['COMMIT']] }));
    await thread.close();
    expect(await finishing).to.include('has ended with its thread');
    await expectReplayed();
  });
});
