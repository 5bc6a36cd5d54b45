import { LocalCluster } from '@lolraft/cli/local/internal';
import { LOCAL_KVS } from '@lolraft/tool-demo';
import { freePort, makeDataFolder } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';

describe('a local cluster of kvs', () => {
  it('makes one process of two concurrent starts of a node', async () => {
    const folder = makeDataFolder(undefined, 'local');
    const options = { data: undefined, nodes: 1, storage: undefined, demo: false, writes: 0, keep: false };
    const events = { onStatus: () => undefined, onExit: () => undefined };
    const cluster = await LocalCluster.open(LOCAL_KVS, folder.path, { ...options, basePort: await freePort() }, events);
    try {
      const start = () => cluster.startNode('n1').then(() => cluster.node('n1').process);
      const started = await Promise.all([start(), start()]);
      await cluster.whenLed();
      for (const each of started) expect(each).to.equal(cluster.node('n1').process).and.not.equal(undefined);
    } finally {
      await cluster.stop();
      folder.remove();
    }
  });
});
