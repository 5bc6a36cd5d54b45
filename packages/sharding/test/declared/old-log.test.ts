import { type DeclaredApp, defineApp } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import type { AppHost } from '@lolraft/raft-core';
import { expect } from 'chai';
import { ALL_KEYS } from '../../src/keys/key-range.js';
import { bank1, released1, version2 } from './support/bank.js';
import { Group } from './support/group.js';

/** A group with the code of version 2, in which version 1 is in force. */
function upgrading(app: DeclaredApp, source: Group): Group {
  const group = new Group(asReleased(app), []);
  group.shard.importKeys({ from: '', to: 'a' }, source.piece({ from: '', to: 'a' }));
  return group;
}

describe('a shard with a log of calls', () => {
  it('moves the results and errors of idempotency keys with their shard key, through a migration', () => {
    const source = new Group(released1);
    const deposit = (group: Group, owner: string, amount: number, key: string) =>
      group.call('deposit', { owner, amount }, key);
    expect([deposit(source, 'fig', 1, 'a'), deposit(source, 'pear', 2, 'a')]).to.deep.equal([1, 2]);
    expect(() => deposit(source, 'fig', -2, 'b')).to.throw('fig has too little');
    const target = new Group(asReleased(version2().app));
    deposit(target, 'pear', 5, 'c');
    const range = { from: '', to: 'm' };
    // Older builds refuse this format.
    expect([source.piece(range)[2], source.piece({ from: 'q' })[2]]).to.deep.equal([4, 4]);
    target.shard.importKeys(range, source.piece(range));
    source.shard.importKeys(range, undefined);
    expect([deposit(target, 'fig', 1, 'a'), deposit(target, 'fig', 1, 'd')]).to.deep.equal([1, 2]);
    expect(() => deposit(target, 'fig', -2, 'b')).to.throw('fig has too little');
    expect(source.machine.tasks.results.bytesOf('fig')).to.equal(0);
  });

  it('moves keys between groups below and at cluster version 10', () => {
    const [old, raised] = [new Group(released1), new Group(released1)];
    const deposit = (group: Group, owner: string) => group.call('deposit', { owner, amount: 1 }, 'a');
    old.operate({ type: 'init' });
    deposit(old, 'fig');
    // The metadata lacks `keyClock`, as 0.4.0 has stored it below cluster version 10.
    old.machine.meta = { ...old.machine.meta, keyClock: undefined };
    deposit(raised, 'pear');
    const range = { from: '', to: 'm' };
    expect([old.piece(range)[2], old.piece({ from: 'q' })[2]]).to.deep.equal([2, 1]);
    raised.shard.importKeys(range, old.piece(range));
    expect(deposit(raised, 'fig')).to.equal(1);
    raised.shard.replica.entries.attach({ logTime: () => Date.now() + 3_600_000 } as AppHost);
    expect(deposit(raised, 'fig')).to.equal(2);
  });

  it('keeps a piece of a newer version out of the log, also if the leader has that code', () => {
    const old = new Group(released1);
    old.call('deposit', { owner: 'fig', amount: 1 });
    const { app } = version2();
    const source = new Group(asReleased(app));
    source.call('deposit', { owner: 'fig', amount: 1 });
    expect(() => upgrading(app, old).shard.checkImport(source.piece())).to.throw('wait until all members');
  });

  it('gives up an upgrade if keys arrive after the trial of its migration', () => {
    const source = new Group(released1);
    source.call('deposit', { owner: 'fig', amount: 13 });
    const { app } = version2((owner, balance) => {
      if (balance === 13) throw new Error('unlucky');
      return [owner, { cents: 100 * balance }];
    });
    const target = upgrading(app, source);
    const { manifest } = target.machine.latest;
    target.operate({ type: 'pause', target: manifest });
    target.machine.calls.tryMigration(target.machine.latest);
    target.shard.importKeys(ALL_KEYS, source.piece());
    target.operate({ type: 'upgrade', target: manifest });
    expect(target.machine.meta).to.include({ pausedFor: undefined });
    expect(target.machine.meta.manifest?.version).to.equal(1);
  });

  it('keeps a piece out of the log if its migration fails, or makes a key too large', () => {
    const source = new Group(released1);
    for (const owner of ['fig', 'kiwi', 'lime', 'pear']) source.call('deposit', { owner, amount: 1 });
    const { app } = version2((owner, cents) => {
      if (owner === 'lime') void Promise.reject(new Error('no limes'));
      if (owner === 'fig') throw new Error('no figs');
      return [owner, { cents, padding: owner === 'kiwi' ? 'x'.repeat(2 ** 20) : '' }];
    });
    const target = new Group(asReleased(app));
    target.call('deposit', { owner: 'apple', amount: 1 });
    const check = (from: string) => () => target.shard.checkImport(source.piece({ from }));
    expect(check('pear')).to.throw('wait for a new leader');
    target.lead();
    expect(check('fig')).to.throw('cannot migrate to version 2: no figs');
    expect(check('kiwi')).to.throw('the limit is 1 MiB');
    expect(check('lime')).to.throw('created a promise');
    expect(check('pear')).not.to.throw();
  });

  it('keeps a piece out of the log while its timers wait for a command that the new version lacks', () => {
    const source = new Group(released1);
    const timer = source.call('promise', { owner: 'fig', delay: 1_000 });
    const commands = { note: () => undefined };
    const target = new Group(asReleased(defineApp({ ...bank1, version: 2, previous: bank1, commands })));
    target.call('note', { owner: 'apple', id: 1, value: 1 });
    target.lead();
    expect(() => target.shard.checkImport(source.piece())).to.throw('timers wait for the command deposit');
    source.call('cancel', { owner: 'fig', timer });
    expect(() => target.shard.checkImport(source.piece())).not.to.throw();
  });

  it('passes the rows that arrive from an older version through migrateRows', () => {
    const source = new Group(released1);
    source.call('deposit', { owner: 'fig', amount: 3 });
    const target = new Group(
      asReleased(defineApp({ ...bank1, version: 2, previous: bank1, migrateRows: { balances: (n) => 100 * n } })),
    );
    target.call('deposit', { owner: 'apple', amount: 1 });
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect(target.machine.state.tables.get('balances')?.get('fig')?.text).to.equal('300');
  });

  it('fails a migration that gives a row another shard key', () => {
    const source = new Group(released1);
    source.call('deposit', { owner: 'fig', amount: 1 });
    const target = upgrading(version2((_, cents) => ['kiwi', { cents }]).app, source);
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect(() => target.machine.calls.tryMigration(target.machine.latest)).to.throw('rows must keep their shard key');
  });

  it('unpacks a key of a newer version that a restore of 0.4.0 has stored, with its tasks', () => {
    const { app } = version2();
    const newer = new Group(asReleased(app));
    newer.operate({ type: 'init' });
    newer.call('deposit', { owner: 'pear', amount: 5 }, 'first');
    const older = new Group(released1);
    older.call('deposit', { owner: 'fig', amount: 1 });
    const group = Group.withKeysOf(older, asReleased(app));
    const rows = [['accounts', 'pear', '{"cents":500}']];
    const text = JSON.stringify({ rows, records: newer.machine.tasks.byId.valuesArray() });
    group.machine.tasks.put({ kind: 'newer', id: 'newer', key: 'pear', version: 2, text });
    expect(group.shard.neededSplits()).to.deep.equal(['pear']);
    expect(group.machine.calls.mayEnd).to.equal(false);
    for (const type of ['pause', 'upgrade'] as const) group.operate({ type, target: group.machine.latest.manifest });
    expect(['fig', 'pear'].map((owner) => group.query('cents', owner))).to.deep.equal([100, 500]);
    expect(group.call('deposit', { owner: 'pear', amount: 5 }, 'first')).to.equal(5);
  });

  it('undoes a command that makes its key too large', () => {
    const group = new Group(released1);
    group.call('note', { owner: 'fig', id: 0, value: 'x'.repeat(600_000) });
    expect(() => group.call('note', { owner: 'fig', id: 1, value: 'x'.repeat(600_000) })).to.throw('limit is 1 MiB');
    expect(group.query('notes', 'fig')).to.have.length(1);
  });

  it('exchanges no keys with a group that logs changes', async () => {
    const [old, switched] = [new Group(released1), await Group.create(bank1)];
    for (const group of [old, switched]) {
      group.call('deposit', { owner: 'fig', amount: 1 });
      group.lead();
    }
    for (const [source, target] of [
      [old, switched],
      [switched, old],
    ] as const)
      expect(() => target.shard.checkImport(source.piece()))
        .to.throw()
        .with.property('appCode', 'SHARDS_DIFFER');
  });

  it('lets a caller wait for its version in each group', () => {
    const next = asReleased(defineApp({ ...bank1, version: 2, previous: bank1, waitForVersion: true }));
    const request = new Group(next).request('deposit', { owner: 'ann', amount: 1 }, 'ann');
    const [older, newer] = [new Group(released1), new Group(next)];
    expect(() => older.append(older.shard.app.prepareEntry!(request))).to.throw('waits for version 2');
    newer.append(newer.shard.app.prepareEntry!(request));
    expect([older, newer].map(({ machine }) => machine.state.tables.get('balances')?.size)).to.deep.equal([0, 1]);
  });
});
