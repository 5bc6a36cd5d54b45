import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KVS_BACKUP } from '../../src/node-app.js';
import { answer, execute } from '../../src/state/machine.js';
import { code, compact, listing, put, range, txn, when } from '../support/requests.js';
import { inPieces, stateBytes, stateOf, storeAfter } from '../support/states.js';

async function restored(bytes: Uint8Array, token = '', indexGap?: number): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  for await (const piece of KVS_BACKUP.restored!(inPieces(bytes), { token, indexGap })) pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

describe('a cluster that is founded from a backup', () => {
  it('has the same keys, and gives no revision that the old cluster may have given', async () => {
    const old = storeAfter([put('a', '1'), put('b', '1')]);
    const backup = stateBytes(old);
    // What the backup does not know, and some client has read.
    execute(old, put('a', '2'));
    const { revision } = old;
    const store = await stateOf(await restored(backup));
    expect(listing(answer(store, range('a', 'c')))).to.deep.equal(['a=1@2', 'b=1@3']);
    execute(store, put('a', 'other'));
    expect(store.revision).to.be.above(2 ** 40);
    const swap = txn([when('a', '=', { field: 'modRevision', number: revision })], [put('a', 'lost')], []);
    expect(execute(store, swap).result).to.include({ type: 'txn', succeeded: false });
    expect(code(answer(store, range('a', '', { revision })))).to.equal('COMPACTED');
  });

  it('has other revisions with another token, and later ones with a later restore index', async () => {
    const backup = stateBytes(storeAfter([put('a', '1')]));
    const begin = async (token: string, indexGap?: number): Promise<number> =>
      (await stateOf(await restored(backup, token, indexGap))).revision;
    const [first, second] = [await begin('first'), await begin('second')];
    expect(Math.min(first, second)).to.be.above(2 ** 40);
    expect(Math.abs(first - second)).to.be.above(2 ** 32);
    expect(await begin('first'), 'each initial member computes the same').to.equal(first);
    // These clusters have written 1,000 entries each.
    expect(await begin('third', 2 ** 40 + 1_001)).to.be.above(Math.max(first, second) + 1_000);
    expect(await begin('third', 1_001)).to.be.above((await begin('third', 0)) + 1_000);
  });

  it('keeps guards and retention, and can be restored from again', async () => {
    const guarded = { type: 'guarded', guard: { name: 'lock', token: 7 }, change: put('a') } as const;
    const old = storeAfter([guarded, { type: 'setRetention', revisions: 5, bytes: 1000 }, put('b'), compact(3)]);
    const once = await restored(stateBytes(old));
    const store = await stateOf(await restored(once));
    expect([store.newestToken('lock'), store.retention]).to.deep.equal([7, { revisions: 5, bytes: 1000 }]);
    expect([store.size, store.bytes, store.history.size]).to.deep.equal([2, old.bytes, 0]);
    expect(store.revision).to.equal(old.revision + 2 ** 41);
    expect(await restored(stateBytes(old)), 'each founder makes the same').to.deep.equal(once);
  });
});
