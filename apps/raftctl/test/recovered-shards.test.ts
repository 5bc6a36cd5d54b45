import { expect } from 'chai';
import { describe, it } from 'mocha';
import { survivingShards } from '../src/offline/recovery/recovered-shards.js';

describe('the shards of a data directory', () => {
  it('do not include a replica that has just been created, or that its group has removed', async () => {
    const blank = { voters: [], outgoing: [], learners: [], clusterVersion: 1 };
    const on = (id: string) => ({ ...blank, voters: [{ id, address: `mem:${id}` }] });
    const groups = [
      { group: 'shard-2', configuration: on('n1') },
      { group: 'shard-3', configuration: blank },
      { group: 'shard-4', configuration: { ...on('n2'), removed: ['n1'] } },
    ];
    const found = await survivingShards({ identity: { node: 'n1' }, groups } as never, undefined);
    expect(found?.replicas.map(({ group }) => group)).to.deep.equal(['shard-2']);
  });
});
