import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from '../../src/index.js';
import { BUILDS } from './support/growing.js';
import { launch, newCluster, untilRefused } from './support/small-heaps.js';

const TIMEOUT = 120_000;
const HEAP = 192;
const ROWS = {
  'tiny rows': { count: 5_000, text: '' },
  'large rows': { count: 10, text: 'x'.repeat(100_000) },
  'two-byte text': { count: 500, text: `€${'x'.repeat(1_000)}` },
};

describe('a state at its memory limit', () => {
  for (const [kind, input] of Object.entries(ROWS))
    it(`fits a snapshot install, a restart and a migration, with ${kind}`, async () => {
      await using cluster = await newCluster('n1', 'n2', 'n3');
      const launchAll = (build: keyof typeof BUILDS) =>
        Promise.all(cluster.nodes.map(({ id }) => launch(cluster, id, build, HEAP)));
      await launchAll('first');
      await using app = connect(BUILDS.first, cluster.addresses, { timeout: TIMEOUT });
      const allApply = async () => {
        const { commitIndex } = await app.client.status(await app.client.upToDateNode());
        for (const { id, address } of cluster.nodes)
          await until(
            async () => (await app.client.status(address)).appliedIndex >= commitIndex,
            `${id} applies`,
            TIMEOUT,
          );
        cluster.check();
      };
      await untilRefused(() => app.commands.add(input));
      const size = await app.queries.size();
      await allApply();

      // n3 loads its own full state, and then gets the leader's beside it.
      await cluster.terminate('n3');
      for (let i = 0; i < 10; i++) await app.commands.add({ count: 0, text: '' });
      for (const address of cluster.addresses.slice(0, 2)) await app.client.takeSnapshot(address);
      await cluster.start('n3');
      await allApply();
      const metrics = cluster.nodes.map(async ({ httpPort }) =>
        (await fetch(`http://127.0.0.1:${httpPort}/metrics`)).text(),
      );
      expect((await Promise.all(metrics)).join()).to.match(/^lol_raft_snapshot_served_bytes_total\S*"n3"\S* [1-9]/m);

      for (const { id } of cluster.nodes) await cluster.kill(id);
      await launchAll('migrated');
      await using migrated = connect(BUILDS.migrated, cluster.addresses, { timeout: TIMEOUT });
      expect(await migrated.queries.size()).to.equal(size);
      await migrated.commands.clear();
      expect(await migrated.commands.add(input)).to.equal(input.count);
      await allApply();
    }).timeout(3 * TIMEOUT);
});
