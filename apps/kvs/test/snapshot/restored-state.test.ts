import { EntryBatch, EntryKind, RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { KVS_BACKUP } from '../../src/node-app.js';
import { restoredState } from '../../src/machine/snapshot/restored-state.js';
import { runQuery, execute } from '../../src/machine/state/machine.js';
import { firstNewRevision, newRevisionsCommand, readNewRevisions } from '../../src/machine/state/new-revisions.js';
import type { Store } from '../../src/machine/state/store.js';
import { ShardedKvsApp } from '../../src/shards/sharded-app.js';
import { code, compact, listing, put, range, txn, when } from '../support/requests.js';
import { inPieces, stateBytes, stateOf, storeAfter } from '../support/states.js';

async function restored(bytes: Uint8Array): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  for await (const piece of KVS_BACKUP.restored!(inPieces(bytes), () => inPieces(bytes)))
    pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

/** The store of a cluster whose first leader was elected at `now`. */
async function begun(backup: Uint8Array, now: number, length: 'short' | 'long' = 'long'): Promise<Store> {
  const app = new KvsApp();
  const state = await restored(backup);
  await app.install({ index: 1, term: 1, time: 0, read: () => inPieces(state) });
  app.apply([{ index: 2, term: 2, time: 0, payload: newRevisionsCommand(now, length).payload }]);
  return app.store;
}

const NOW = Date.UTC(2027, 0);

describe('a cluster that is bootstrapped from a backup', () => {
  it('has the same keys, and reuses no revision of the old cluster', async () => {
    const old = storeAfter([put('a', '1'), put('b', '1')]);
    const backup = stateBytes(old);
    // A write after the backup, which a client may have read.
    execute(old, put('a', '2'));
    const { revision } = old;
    const store = await begun(backup, NOW, 'short');
    expect(listing(runQuery(store, range('a', 'c')))).to.deep.equal(['a=1@2', 'b=1@3']);
    execute(store, put('a', 'other'));
    expect(store.revision).to.be.above(2 ** 40);
    const swap = txn([when('a', '=', { field: 'modRevision', number: revision })], [put('a', 'lost')], []);
    expect(execute(store, swap).result).to.include({ type: 'txn', succeeded: false });
    expect(code(runQuery(store, range('a', '', { revision })))).to.equal('COMPACTED');
  });

  it('gets its values as a stream, whatever their sizes', async () => {
    const sizes = [0, 16, 17, 300, 5_000, 65_500, 200_000];
    const old = storeAfter(Array.from({ length: 200 }, (_, i) => put(`k${i % 195}`, 'v'.repeat(sizes[i % 7]!))));
    const backup = stateBytes(old);
    let ahead = 0;
    async function* reopen(): AsyncGenerator<Uint8Array> {
      for (let at = 0; at < backup.length; at += 50_000) {
        ahead += 50_000;
        yield* inPieces(backup.subarray(at, at + 50_000));
      }
    }
    const pieces: Buffer[] = [];
    for await (const piece of KVS_BACKUP.restored!(inPieces(backup), reopen)) {
      pieces.push(Buffer.from(piece));
      ahead -= piece.length;
      expect(ahead).to.be.within(0, 2 ** 20);
    }
    expect(Buffer.concat(pieces).equals(stateBytes(old.movedTo(old.revision)))).to.equal(true);
  });

  it('has later revisions with each restore, also of the backup of a restored store', async () => {
    const backup = stateBytes(storeAfter([put('a', '1')]));
    const first = await begun(backup, NOW);
    const second = await begun(stateBytes(first), NOW + 1_000);
    const third = await begun(backup, NOW + 2_000);
    expect([second.revision - first.revision, third.revision - second.revision]).to.deep.equal([1e6, 1e6]);
  });

  it('exceeds all short revisions of a lost cluster that wrote 35,000 times a second', async () => {
    const backup = stateBytes(storeAfter([put('a', '1')]));
    const lost = await begun(backup, NOW, 'short');
    for (const seconds of [1, 86_400, 80 * 365 * 86_400]) {
      const store = await begun(backup, NOW + seconds * 1_000 + 1, 'short');
      expect(store.revision).to.be.within(lost.revision + seconds * 35_000 + 1, 1e14 - 1);
    }
  });

  it('stays above its backup, whatever number the first leader writes', async () => {
    const { revision: number } = await begun(stateBytes(storeAfter([put('a', '1')])), NOW, 'short');
    for (const revision of [number - 1, number, number + 1, 1e14, NOW * 1_000]) {
      const backup = stateBytes(storeAfter([put('a', '1')]).movedTo(revision));
      for (const now of [0, NOW]) expect((await begun(backup, now, 'short')).revision).to.be.above(revision);
    }
  });

  it('never goes back, and has revisions left, if the clock is wrong', async () => {
    const first = await begun(stateBytes(storeAfter([put('a', '1')])), 0);
    expect(first.revision).to.be.above(2 ** 50);
    const ahead = await begun(stateBytes(first), Date.UTC(9999, 0));
    expect(ahead.revision).to.be.below(2 ** 52);
    const [one, other] = [await begun(stateBytes(ahead), NOW), await begun(stateBytes(ahead), NOW + 1_000)];
    expect(one.revision).to.be.above(ahead.revision + 2 ** 40);
    expect(other.revision).to.equal(one.revision + 1e6);
  });

  it('gives leases their full time after a recovery: a renewal may be lost', () => {
    const app = new KvsApp();
    app.store.grantLease(7, 60_000, 1);
    app.store.leases.checkpoints.set(7, 1_000);
    app.apply([{ index: 2, term: 2, time: 0, payload: app.commandAfterRestore().payload }]);
    expect([app.store.leases.has(7), app.store.leases.checkpoints.size]).to.deep.equal([true, 0]);
  });

  it('does not let a client advance the revision', () => {
    const { payload } = newRevisionsCommand(NOW, 'short');
    expect(() => new KvsApp().validate(payload)).to.throw(RaftError);
  });

  it('keeps guards and retention, and can be restored from again', async () => {
    const guarded = { type: 'guarded', guard: { name: 'lock', token: 7 }, change: put('a') } as const;
    const old = storeAfter([guarded, { type: 'setRetention', revisions: 5, bytes: 1000 }, put('b'), compact(3)]);
    const once = await restored(stateBytes(old));
    const store = await stateOf(await restored(once));
    expect([store.newestToken('lock'), store.retention]).to.deep.equal([7, { revisions: 5, bytes: 1000 }]);
    expect([store.size, store.bytes, store.history.size]).to.deep.equal([2, old.bytes, 0]);
    expect(await restored(stateBytes(old)), 'the same on each initial member').to.deep.equal(once);
  });
});

describe('the length of new revisions', () => {
  const numberAt = (now: number): number => readNewRevisions(newRevisionsCommand(now, 'short').payload) ?? NaN;
  const digitsOf = (app: KvsApp): number => String(readNewRevisions(app.commandAfterRestore().payload)).length;

  async function installed(revision: number, app = new KvsApp()): Promise<KvsApp> {
    const state = stateBytes(storeAfter([put('a', '1')]).movedTo(revision));
    await app.install({ index: 1, term: 1, time: 0, read: () => inPieces(state) });
    return app;
  }

  it('is at most 14 digits at any date, and allows for 35,000 writes a second', () => {
    expect(numberAt(NOW + 1_000) - numberAt(NOW)).to.equal(35_000);
    expect(numberAt(Date.UTC(2112, 0)) - numberAt(Date.UTC(2111, 11, 31))).to.equal(35_000 * 86_400);
    expect([numberAt(0), numberAt(Date.UTC(9999, 0))]).to.deep.equal([4e12, 98_983_840_000_000]);
  });

  it('is short below 10^14, and long from there on', async () => {
    expect(digitsOf(await installed(1e14 - 1))).to.be.at.most(14);
    expect(digitsOf(await installed(1e14))).to.equal(16);
  });

  it('is long by the option, with shards, and at a leader without its state', async () => {
    expect(digitsOf(await installed(2, new KvsApp({ longRevisions: true })))).to.equal(16);
    expect(digitsOf(await installed(2, new ShardedKvsApp({ onServing: () => undefined })))).to.equal(16);
    expect(digitsOf(new KvsApp())).to.equal(16);
  });

  it('is long at each member if the restore has found long revisions in the archive', async () => {
    const backup = stateBytes(storeAfter([put('a', '1')]));
    const app = new KvsApp();
    await app.install({ index: 1, term: 1, time: 0, read: () => restoredState(inPieces(backup), undefined, 1e14) });
    expect(digitsOf(app)).to.equal(16);
  });

  it('is long if an entry that is not applied yet makes it so', async () => {
    const app = await installed(2);
    const preview = (...lengths: ('short' | 'long')[]): void => {
      const command = { kind: EntryKind.Command, session: 0, sequence: 0 };
      const entries = lengths.map((length) => ({ ...command, payload: newRevisionsCommand(NOW, length).payload }));
      app.previewLog(EntryBatch.pack(2, 2, 0, entries));
    };
    preview('short');
    expect(digitsOf(app)).to.be.at.most(14);
    preview('long', 'short');
    expect(digitsOf(app)).to.equal(16);
  });

  it('does not change how a command is applied, which released builds share', () => {
    expect(Buffer.from(newRevisionsCommand(NOW, 'long').payload).toString('hex')).to.equal('01002034d2f6630600');
    expect(firstNewRevision(25, 1_798_884_283_456_000)).to.equal(1_798_884_283_456_000);
    expect(firstNewRevision(25, 5e12)).to.equal(5e12);
    expect(firstNewRevision(1.8e15, 5e12)).to.equal(1_801_701_465_116_672);
  });
});
