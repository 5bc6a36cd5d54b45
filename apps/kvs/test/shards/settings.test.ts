import { checkSettings } from '@lolraft/cli/node';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KVS } from '../../src/node-app.js';
import { initialSplitKeys } from '../../src/shards/initial-split-keys.js';
import { put } from '../support/requests.js';
import { storeAfter } from '../support/states.js';

const base = { id: 'n1', members: 'n1=ws://127.0.0.1:7001', shards: '4' };

describe('the settings of a node with shards', () => {
  it('round-trip through their printed form', () => {
    const settings = checkSettings(KVS, base);
    expect(settings).to.deep.include({ shards: 4, groups: ['directory'] });
    const { shards, groups, members } = settings;
    expect(checkSettings(KVS, { id: 'n1', members, shards, groups })).to.deep.equal(settings);
  });

  it('are rejected with features that shards do not support', () => {
    const others = { etcdListen: '2379', groups: 'a,b', shards: '0' };
    for (const [key, value] of Object.entries(others))
      expect(() => checkSettings(KVS, { ...base, [key]: value }), key).to.throw(key);
  });
});

describe('the initial split keys', () => {
  it('divide the key space evenly if there are few keys, and otherwise the existing keys', () => {
    const few = storeAfter([put('user/1')]);
    expect(initialSplitKeys(few, 4)).to.deep.equal(['9', 'i', 'r']);
    expect(initialSplitKeys(few, 1)).to.deep.equal([]);
    const cuts = initialSplitKeys(few, 4_095);
    expect(cuts).to.have.length(4_094);
    expect([...cuts].sort()).to.deep.equal(cuts);
    const many = storeAfter(Array.from({ length: 100 }, (_, i) => put(`user/${String(i).padStart(3, '0')}`)));
    expect(initialSplitKeys(many, 4)).to.deep.equal(['user/025', 'user/050', 'user/075']);
  });
});
