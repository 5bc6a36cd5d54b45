import { InvalidArgumentError, MethodNotFoundError } from '@lolraft/raft-core';
import { EMPTY_MAP } from '@lolraft/sharding/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { boundaryKey } from '../src/online/shards/boundary-key.js';

describe('a key of raftctl shards', () => {
  const admin = { map: async () => ({ ...EMPTY_MAP, shards: [{ from: '中', group: 'main' }] }) };
  const kvs = { addresses: ['a'], call: () => Promise.reject(new InvalidArgumentError('name a lease')) };
  const other = { addresses: ['a'], call: () => Promise.reject(new MethodNotFoundError('service', 'method')) };

  it('is encoded as UTF-8 for the key-value server if it has wide characters, and no shard begins there', async () => {
    const keys = await Promise.all(['日', 'é', '中'].map((key) => boundaryKey(key, admin, kvs)));
    expect(keys).to.deep.equal(['\xe6\x97\xa5', 'é', '中']);
  });

  it('stays unchanged for other services', async () => {
    expect(await boundaryKey('日', admin, other)).to.equal('日');
  });
});
