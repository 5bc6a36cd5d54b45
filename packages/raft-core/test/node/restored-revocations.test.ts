import { expect } from 'chai';
import { describe, it } from 'mocha';
import { clusterId, groupId, nodeId } from '../../src/model/ids.js';
import { bootstrapConfiguration } from '../../src/node/bootstrap/bootstrap.js';
import { ALL_SHARDS, checkNotRevoked, withRevocations } from '../../src/node/bootstrap/restored-revocations.js';
import type { ResourceHeader } from '../../src/node/snapshots/format/resource.js';

describe('the revocations of a backup', () => {
  const initial = bootstrapConfiguration([{ id: 'n1', address: 'a' }]);
  // A recovery that keeps its members dates their removals with 0.
  const removals = [
    { id: nodeId('n1'), time: 5_000, generation: 2 },
    { id: nodeId('n2'), time: 0 },
  ];
  const backup: ResourceHeader = {
    ...{ cluster: clusterId('c'.repeat(32)), group: groupId('main'), index: 9, term: 1, time: 0 },
    ...{ configurationIndex: 5, configuration: { ...initial, removals } },
  };
  const kept = [{ id: 'n1', time: 5_000, returned: true }];

  it('are in the restored configuration, and keep no id out', () => {
    expect(withRevocations(initial, backup)).to.deep.equal({ ...initial, removals: kept });
  });

  it('refuse only a member whose certificate is older than its removal', () => {
    const check = (id: string, certificateDate?: number) => () => checkNotRevoked([{ id, certificateDate }], backup);
    expect(check('n1', 4_000)).to.throw(/n1 was removed/);
    for (const passes of [check('n1', 5_000), check('n1'), check('n2', 0)]) expect(passes).not.to.throw();
  });

  it('do not include the moved replicas in an older backup of shards', () => {
    for (const ofShards of [{ group: groupId(ALL_SHARDS) }, { splitKeys: [] }]) {
      expect(withRevocations(initial, { ...backup, ...ofShards })).to.equal(initial);
      expect(withRevocations(initial, { ...backup, ...ofShards, shardPolicy: {} }).removals).to.deep.equal(kept);
    }
  });
});
