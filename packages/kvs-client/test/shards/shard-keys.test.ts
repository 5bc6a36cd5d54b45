import { keyOfBytes } from '@lolraft/sharding';
import { holdsKey } from '@lolraft/sharding/internal';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { compareKey, deleteKeys, getRange, putKey } from '../../src/index.js';
import { firstKeyFrom, keysOf } from '../../src/shards/shard-keys.js';
import { rangeOf } from '../../src/client/keys.js';

describe('the routing keys of a request', () => {
  it('are the keys that it touches, and none for a store-wide request', () => {
    const put = putKey('b', 'v');
    expect(keysOf(put)).to.deep.equal([{ from: 'b', to: 'b\0' }]);
    expect(keysOf(getRange({ prefix: 'a/' }))).to.deep.equal([{ from: 'a/', to: 'a0' }]);
    expect(keysOf(getRange({ from: 'a', to: 'a' }))).to.deep.equal([]);
    expect(keysOf(deleteKeys({ from: 'x' }))).to.deep.equal([{ from: 'x', to: undefined }]);
    const compare = [compareKey('a', '=', { field: 'version', number: 0 })];
    const txn = { type: 'txn', compare, success: [put], failure: [getRange({ from: 'c', to: 'd' })] } as const;
    expect(keysOf(txn).map(({ from }) => from)).to.deep.equal(['a', 'b', 'c']);
    expect(keysOf({ type: 'guarded', guard: { name: 'lock', token: 1 }, change: txn })).to.deep.equal(keysOf(txn));
    expect(keysOf({ type: 'stats' })).to.deep.equal([]);
    const leases = { type: 'leases', after: 0, limit: 0 } as const;
    expect(keysOf(leases)).to.deep.equal([{ from: '' }]);
    expect(keysOf({ ...leases, part: rangeOf({ prefix: 'a/' }) })).to.deep.equal([{ from: 'a/', to: 'a0' }]);
  });

  it('are divided by any boundary string as by the next byte key', () => {
    const letters = fc.constantFrom('\0', 'a', 'b', '\xfe', '\xff');
    const key = fc.array(letters, { maxLength: 4 }).map((all) => all.join(''));
    const boundary = fc.array(fc.oneof(letters, fc.constantFrom('\u0100', '\uffff')), { maxLength: 4 });
    fc.assert(
      fc.property(boundary, key, (characters, name) => {
        const at = characters.join('');
        const first = firstKeyFrom(at);
        expect(holdsKey({ from: at }, name)).to.equal(first !== undefined && name >= keyOfBytes(first));
      }),
    );
  });
});
