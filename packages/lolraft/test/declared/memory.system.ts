import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from '../../src/index.js';
import { BUILDS } from './support/growing.js';
import { launch, newCluster, untilRefused } from './support/small-heaps.js';

describe('an app that outgrows a small heap', () => {
  it('shows it in the log, the status and the metrics, and can delete', async () => {
    await using cluster = await newCluster('n1');
    await launch(cluster, 'n1', 'first', 96);
    await using app = connect(BUILDS.first, cluster.addresses, { timeout: 60_000 });
    const add = () => app.commands.add({ count: 10, text: 'x'.repeat(100_000) });
    const problems = async () => (await app.client.status()).problems?.filter(({ name }) => name === 'memory') ?? [];
    await untilRefused(add);
    await until(() => cluster.log('n1').includes('its memory limit of 12'), 'the log has the problem');
    expect((await problems())[0]).to.include({ kind: 'memory', severity: 'error' });
    const metrics = await fetch(`http://127.0.0.1:${cluster.node('n1').httpPort}/metrics`);
    expect(await metrics.text())
      .to.match(/^lol_app_memory_bytes 1[35]\d{6}$/m)
      .and.include(`lol_app_memory_limit_bytes ${12 * 2 ** 20}\n`);
    await app.commands.clear(undefined, { idempotencyKey: 'clear' });
    expect(await add()).to.equal(10);
    await until(async () => (await problems()).length === 0, 'the problem ends');
  });
});
