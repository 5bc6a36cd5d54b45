import { asReleased } from '@lolraft/app/internal';
import { blockLoop, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, Table } from '../../src/index.js';
import { defineReleased } from '../support/released.js';
import * as versions from './support/bank.js';
import { rejection, Service } from './support/service.js';

const [v1, v2] = [asReleased(versions.v1), asReleased(versions.v2)];
const LONG = { timeout: 120_000 };

describe('the second deploy on a log of calls', function () {
  this.timeout(300_000);

  it('logs the members that it waits for, and reports why a new command cannot run', async () => {
    await using service = await Service.of(v1, 2);
    await service.node.commands.pay('a');
    await service.deploy(v2, ['n1']);
    await using bank = connect(v2, service.addresses, LONG);
    await service.makeLeader('n1');
    await service.logged('n1: version 2 of bank ');
    expect(service.lines.join('\n')).to.include('waits for n2').and.not.include('is in force');
    await service.logged('version 2 of bank waits for n2 (runs version 1)');
    const error = await rejection(bank.commands.migrated(undefined, { timeout: 3_000 }));
    expect(error).to.include({ appCode: 'VERSION_PENDING', outcome: 'not_applied' });
    const waiting = bank.commands.migrated();
    await service.deploy(v2, ['n2']);
    expect(await waiting).to.equal(1);
  });

  it('serves reads while the leader migrates its rows, and migrates them once on each node', async () => {
    const rows = 400;
    const first = defineReleased({
      name: 'bank',
      state: () => ({ rows: new Table(Array.from({ length: rows }, (_, n) => [n, 1])) }),
      commands: { touch: () => undefined },
      queries: { row: (state) => state.rows.get(0) },
    });
    let calls = 0;
    const slowly = () => {
      calls++;
      blockLoop(1);
      return 2;
    };
    await using service = await Service.of(first, 2);
    await service.node.commands.touch();
    const second = defineReleased({
      ...first,
      version: 2,
      previous: first,
      migrateRows: { rows: slowly },
    });
    await service.deploy(second);
    let hasReadMeanwhile = false;
    while ((await service.node.queries.row(undefined, LONG)) === 1) hasReadMeanwhile ||= calls > 0 && calls < rows;
    expect(hasReadMeanwhile).to.equal(true);
    for (const node of service.nodes.values())
      await until(async () => (await node.queries.row(undefined, { level: 'local' })) === 2, `${node.id} migrates`);
    expect(calls).to.equal(2 * rows);
  });

  it('stores the fields apart once they are large', async () => {
    const notes = defineReleased({
      name: 'bank',
      state: () => ({ notes: new Set<string>() }),
      commands: { add: (state, note: string) => state.notes.add(note).size },
      queries: { isLazy: (state) => 'get' in Object.getOwnPropertyDescriptor(state, 'notes')! },
    });
    await using service = await Service.of(notes, 2);
    await service.node.commands.add('short');
    expect(await service.node.queries.isLazy()).to.equal(false);
    await service.node.commands.add('x'.repeat(300));
    await until(() => service.node.queries.isLazy(), 'the fields are split');
    await service.deploy(notes);
    expect(await service.node.commands.add('last', LONG)).to.equal(3);
    expect(service.output).to.not.include('differ');
  });

  it('keeps the old version if the migration throws, and allows a rollback or a corrected migration', async () => {
    await using service = await Service.of(v1, 1);
    await service.node.commands.pay('a');
    const migrate = (old: ReturnType<typeof v1.state>): never => {
      old.payments.clear();
      throw new Error('no such column');
    };
    await service.deploy(defineReleased({ ...v2, previous: v1, migrate }));
    await until(async () => (await service.node.status()).upgradeError === 'no such column', 'the error');
    const { problems = [] } = await service.node.client.status();
    expect(problems.map(({ text }) => text).join()).to.include('the last migration has failed');
    expect(await service.node.commands.pay('b')).to.deep.equal({ version: 1, balance: 202 });
    await service.deploy(v1);
    await service.node.commands.pay('c');
    await service.deploy(v2);
    await using bank = connect(v2, service.addresses, LONG);
    expect(await bank.commands.migrated()).to.equal(3);
    expect(await bank.status()).to.include({ version: 2, upgradeError: undefined });
  });

  it('forgets a failed migration that was rolled back, when the log of calls ends', async () => {
    await using service = await Service.of(v1, 1);
    await service.node.commands.pay('a');
    await service.deploy(defineReleased({ ...v2, previous: v1, migrate: (): never => expect.fail('wrong') }));
    await until(async () => (await service.node.status()).upgradeError === 'wrong', 'the error');
    await service.deploy(versions.v1);
    await until(async () => (await service.node.status()).upgradeError === undefined, 'the end of the error');
  });

  it('warns of a migration that is added to the version in force, but not of one that is removed', async () => {
    await using service = await Service.of(v2, 2);
    await service.node.commands.pay('a');
    await service.deploy(defineReleased({ ...v2 }));
    await service.node.commands.pay('b');
    expect(service.lines.join()).not.to.include('the migration to');
    await service.deploy(defineReleased({ ...v2, previous: v1, migrate: (old) => ({ ...old, migrated: 9 }) }), ['n1']);
    await service.node.commands.pay('c');
    await service.logged('n1: the migration to version 2 has changed');
  });

  it('tries a corrected migration only after all members have restarted with it', async () => {
    await using service = await Service.of(v1, 2);
    await service.node.commands.pay('a');
    // Both builds have the same source text, as if a function that `migrate` calls were corrected.
    const withFees = (fees: number) =>
      defineReleased({ ...v2, previous: v1, migrate: (old) => ({ ...old, migrated: Number(BigInt(fees)) }) });
    await service.deploy(withFees(0.5));
    await until(async () => (await service.node.status()).upgradeError !== undefined, 'the error');
    await service.deploy(withFees(7), ['n1']);
    await service.logged('waits for n2 (has not restarted since the migration failed)');
    expect((await service.node.commands.pay('b')).version).to.equal(1);
    await service.deploy(withFees(7), ['n2']);
    await using bank = connect(v2, service.addresses, LONG);
    expect(await bank.commands.migrated()).to.equal(7);
    expect(service.lines.join('\n')).to.not.include('stopped');
  });

  it('goes on with the old version if a migration fails after it has cost the leader its term', async () => {
    await using service = await Service.of(v1, 3);
    await service.node.commands.pay('a');
    let trials = 0;
    const migrate = (): never => {
      trials++;
      const leader = [...service.nodes.values()].find(({ raft }) => raft.status().role === 'leader');
      // The lead moves before the leader can write the result, as after a long migration.
      handOvers.push(leader!.raft.host.handOver());
      throw new Error('too slow');
    };
    const handOvers: Promise<void>[] = [];
    await service.deploy(defineReleased({ ...v2, previous: v1, migrate }));
    await using bank = connect(v1, service.addresses, LONG);
    await until(async () => (await bank.status()).upgradeError === 'too slow', 'the error');
    expect((await bank.commands.pay('b')).version).to.equal(1);
    expect(trials).to.be.at.most(3);
    await Promise.all(handOvers);
  });

  it('does not remove a command for which timers wait', async () => {
    const remind = defineReleased({
      ...v1,
      commands: { ...v1.commands, remind: (_state, _input, { after }) => after(2 ** 40, 'remind') },
    });
    await using service = await Service.of(remind, 1);
    await service.node.commands.remind();
    await service.deploy(defineReleased({ ...v1, version: 2, previous: remind }));
    await service.logged('timers wait for the command remind');
  });

  it('refuses to start code that is too old for its data, and leaves the data as it is', async () => {
    await using service = await Service.of(v2, 1);
    await service.node.commands.pay('a');
    expect((await rejection(service.deploy(v1))).message).to.include('this code is version 1: deploy version 2');
    await service.deploy(v2);
    expect((await service.node.queries.all()).balance).to.equal(120);
  });

  it('moves an open watch away from a leader whose state is not kept, and gives it the kept result', async () => {
    const faulty = { id: '' };
    const appOf = (id: string) =>
      defineReleased({
        name: 'count',
        state: () => ({ count: 0 }),
        commands: { add: (state) => (state.count += id === faulty.id ? 100 : 1) },
        queries: { count: (state) => state.count },
      });
    await using service = await Service.of(appOf('none'), 3);
    for (const id of service.ids) await service.deploy(appOf(id), [id]);
    const watch = service.node.watch.count();
    expect((await watch.next()).value).to.equal(0);
    faulty.id = await service.leader();
    await service.node.commands.add();
    const other = await until(
      () => [...service.nodes.values()].find(({ raft }) => raft.status().divergence?.repairing),
      'a follower stops',
    );
    await service.node.client.keepState(other.raft.id);
    for await (const count of watch) if (count === 1) return;
    expect.fail('the watch has ended');
  });

  for (const isChanged of [false, true])
    it(`${isChanged ? 'stops a changed' : 'stops no'} follower if a command reads the clock`, async () => {
      const appOf = (add: () => number) => defineReleased({ name: 'clock', state: () => ({}), commands: { add } });
      const skewed = (skew: number) => appOf(() => Math.sign(Date.now()) + skew);
      await using service = await Service.of(skewed(0), 2);
      await service.deploy(isChanged ? appOf(() => -Date.now()) : skewed(1), ['n2']);
      await service.node.commands.add();
      await service.logged(isChanged ? 'it serves no calls' : 'no majority agrees');
    });

  it('warns of a node that has keys in another order, and lets it serve', async () => {
    const appOf = (isFirst: boolean) =>
      defineReleased({
        name: 'queue',
        state: () => ({ lists: new Table<string, Record<string, true>>() }),
        commands: {
          join({ lists }, name: string) {
            const list = lists.get('waiting');
            lists.set('waiting', isFirst ? { [name]: true, ...list } : { ...list, [name]: true });
          },
        },
      });
    await using service = await Service.of(appOf(false), 3);
    await service.deploy(appOf(true), ['n3']);
    for (const name of ['ann', 'bob']) await service.node.commands.join(name);
    await until(() => service.lines.some((line) => /^n3: .* in different orders/.test(line)), 'the warning');
    for (const { raft } of service.nodes.values()) expect(raft.status().divergence).to.equal(undefined);
  });

  it('repairs a node whose command gives other results without a new version', async () => {
    await using service = await Service.of(v1, 3);
    await service.node.commands.pay('a');
    let fee = 5;
    const pay: typeof v1.commands.pay = (state, id) => {
      // A difference in the replay of `a` is reported with another message, if a comparison was logged after it.
      if (id === 'a') return v1.commands.pay(state, id);
      state.balance += fee;
      fee = 0;
      return v1.commands.pay(state, id);
    };
    await service.deploy(defineReleased({ ...v1, commands: { pay } }), ['n3']);
    const { raft } = service.nodes.get('n3')!;
    const repaired = new Promise((resolve) => raft.events.on('repaired', resolve));
    await service.node.commands.pay('b');
    await repaired;
    expect(service.lines.filter((line) => line.includes('than the leader')).map((line) => line.slice(0, 2))).to.include(
      'n3',
    );
    await service.makeLeader('n3');
    expect((await service.node.queries.all()).balance).to.equal(202);
  });
});
