import { ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from '../../src/index.js';
import { before } from './support/rows.js';

const NODE = await quickProgram(new URL('support/rows-node.js', import.meta.url));
const ROWS = 1_000_000;
const TIMEOUT = 240_000;

describe('a named migration in memory', () => {
  it('changes a million rows on three processes without an election', async () => {
    await using cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
    const members = JSON.stringify(Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address])));
    const launch = (id: string, build: string) =>
      cluster.launch(id, [process.execPath, NODE, id, cluster.node(id).dataDir, members, build]);
    await Promise.all(cluster.nodes.map(({ id }) => launch(id, 'before')));
    await using app = connect(before, cluster.addresses, { timeout: TIMEOUT });
    for (let size = 0; size < ROWS; ) size = await app.commands.fill(5_000);
    await cluster.node('n1').process?.stop('SIGTERM');
    await launch('n1', 'after');
    await until(() => cluster.log('n1').includes('commands wait for the migration'), 'the migration begins', TIMEOUT);
    const { term } = await app.client.status(cluster.node('n1').address);
    expect(await app.commands.fill(1)).to.equal(ROWS + 1);
    for (const address of cluster.addresses) {
      await using one = connect(before, [address], { timeout: TIMEOUT });
      expect(await one.queries.cents([0, ROWS - 1, ROWS])).to.deep.equal([100, 100, 1]);
      expect((await app.client.status(address)).term).to.equal(term);
    }
  }).timeout(2 * TIMEOUT);
});
