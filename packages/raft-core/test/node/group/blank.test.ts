import { expect } from 'chai';
import { describe, it } from 'mocha';
import { storeId } from '../../../src/model/ids.js';
import { SnapshotCluster } from '../../support/snapshot-cluster.js';
import { TestStorage } from '../../support/test-storage.js';

describe('a replica whose disk is lost while its group is created', () => {
  it('is blank once it is refused, although the first leader has sent it entries', async () => {
    const cluster = new SnapshotCluster(['a', 'b', 'c']);
    try {
      // Without a commit, the leader cannot refuse a store.
      cluster.lose = (_from, _to, { type }) => type === 'appendReply';
      for (const id of 'abc') await cluster.start(id);
      const nodes = [...cluster.nodes.values()];
      await cluster.until('all have the first entry', () => nodes.every(({ group }) => group.log.lastIndex > 0), 10);
      const lost = nodes.find(({ group }) => group.status().role === 'follower')!;
      await cluster.stop(lost.id);
      Object.assign(lost, { storage: new TestStorage(storeId('f'.repeat(32))) });
      await cluster.start(lost.id);
      // The appends for the old disk arrive late.
      for (const { from, to, group, message } of [...cluster.sent])
        if (to === lost.id && message.type === 'append')
          lost.handlers!.onMessages(cluster.node(from).identity!, [{ group, message }]);
      await cluster.until('the new disk has entries', () => lost.group.log.lastIndex > 0, 10);
      expect(lost.group.isBlank).to.equal(false);

      cluster.lose = (_from, to, message) => to === lost.id && message.type === 'append' && message.commit > 0;
      await cluster.until('it is refused', () => lost.group.failure?.code === 'STORE_REFUSED', 10);
      expect(nodes.filter(({ group }) => group.isBlank).map(({ id }) => id)).to.deep.equal([lost.id]);
    } finally {
      await cluster.close();
    }
  });
});
