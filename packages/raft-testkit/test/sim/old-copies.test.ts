import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SimCluster } from '../../src/sim/index.js';
import { agreed, write } from './support.js';

describe('an old copy of a disk', () => {
  it('is refused after a failed start, also if it was made before its node had met a peer', async () => {
    const cluster = new SimCluster({ seed: 1 });
    const node = cluster.node(2);
    node.start();
    await cluster.until('it has started', () => node.host !== undefined);
    node.crash();
    cluster.startAll();
    await agreed(cluster);
    await write(cluster, 1, 5);
    await agreed(cluster);

    node.putBackDisk();
    node.disk.load();
    node.start();
    await cluster.until('it stops', () => node.group(0)?.failure !== undefined);
    expect(node.group(0)?.failure?.code).to.equal('STORE_REFUSED');
  });
});
