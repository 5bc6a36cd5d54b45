import { rejects } from 'node:assert/strict';
import { AppError } from '@lolraft/raft-core';
import { encodeError } from '@lolraft/raft-core/internal';
import { NOT_HERE } from '@lolraft/sharding/client/internal';
import { expect } from 'chai';
import { KvsClient, NOT_ON_SHARDS, putKey } from '../src/index.js';
import { encodeCommand } from '../src/codec/command-codec.js';
import { encodeResponse } from '../src/codec/response-codec.js';
import { ScriptedStore } from './support/scripted-store.js';

const PUT = { type: 'put', prevKv: undefined } as const;

describe('routing', () => {
  let store: ScriptedStore;
  let client: KvsClient;

  beforeEach(() => {
    store = new ScriptedStore();
    client = new KvsClient({ transport: store, endpoints: ['a'], group: 'first' });
  });
  afterEach(() => client.close());

  it('stays with the first group while that serves the keys', async () => {
    store.respond = () => ({ result: PUT });
    const response = await client.calls.appendWithGroup(encodeCommand(putKey('a', '1')), {});
    expect(response).to.include({ index: 70, group: 'first' });
    expect(client.calls.hasShards).to.equal(false);
  });

  it('reroutes the calls in flight, and sends later calls straight to the shards', async () => {
    store.respond = () => {
      throw new AppError(NOT_HERE, 'the keys have moved');
    };
    const routed: number[][] = [];
    client.calls.shards().write = async (_keys, payload) => {
      routed.push([...payload]);
      return { index: 1, group: 'second', value: encodeResponse({ revision: 9, result: PUT }) };
    };
    await Promise.all([client.put('a', '1'), client.put('b', '1')]);
    expect(client.calls.hasShards).to.equal(true);
    const later = await Promise.all([client.put('c', '1'), client.put('d', '1')]);
    expect(later.map(({ revision }) => revision)).to.eql([9, 9]);
    expect(store.calls).to.have.length(2);
    expect(routed).to.eql(['a', 'b', 'c', 'd'].map((key) => [...encodeCommand(putKey(key, '1'))]));
  });

  it("keeps the code and the outcome of an error in a shard's response", async () => {
    store.respond = () => {
      throw new AppError(NOT_HERE, 'the keys have moved');
    };
    const value = encodeError(new AppError('RESPONSE_LOST', 'lost', { outcome: 'unknown' }));
    client.calls.shards().write = async () => ({ index: 1, value });
    await rejects(client.put('a', '1'), { appCode: 'RESPONSE_LOST', outcome: 'unknown' });
  });

  it('keeps the unknown outcome of a retry that the quota refuses', async () => {
    store.respond = () => {
      throw new AppError('QUOTA_EXCEEDED', 'full', { outcome: 'unknown' });
    };
    await rejects(client.put('a', '1'), { appCode: 'QUOTA_EXCEEDED', outcome: 'unknown' });
  });

  it('compacts and limits the history by shard if only the command shows that there are shards', async () => {
    const sizes = { compactRevision: 0, keys: 0, bytes: 0, historyChanges: 0, historyBytes: 0, leases: 0 };
    const result = { type: 'stats', ...sizes, retention: { revisions: 1, bytes: 1 } } as const;
    store.respond = ({ request }) => {
      if (request.type !== 'stats') throw new AppError(NOT_ON_SHARDS, 'no common revision');
      return { result };
    };
    const called: string[] = [];
    client.calls.compactPart = async () => void called.push('compact');
    client.calls.retainPart = async () => void called.push('retain');
    await client.compact();
    await client.setRetention({ bytes: 5 });
    expect(called).to.eql(['compact', 'retain']);
  });

  it('lists keys without a shard map while the first shard has them all', async () => {
    store.respond = ({ request }) => {
      if (request.type === 'stats') throw new AppError(NOT_ON_SHARDS, 'no common revision');
      return { result: { type: 'range', kvs: [], count: 0, more: false } };
    };
    const { revision, kvs } = await client.listAndWatch({ prefix: 'a' });
    expect(revision).to.equal(0);
    expect((await kvs.next()).done).to.equal(true);
    expect(client.calls.hasShards).to.equal(false);
  });
});
