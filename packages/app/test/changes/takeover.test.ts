import { expect } from 'chai';
import { versionOf } from '../../src/define-app.js';
import { defineApp } from '../../src/index.js';
import { AppCluster, MINUTE } from '../support/cluster.js';

const common = { name: 'builds', state: () => ({}) };
const first = defineApp({ ...common, commands: { build: (): string => 'first' } });
const second = defineApp({ ...common, commands: { build: (): string => 'second' } });
type Cluster = AppCluster<typeof first>;

const isReady = (cluster: Cluster, id: string) => cluster.node(id).replica.report().buildProblem === undefined;

async function started(): Promise<Cluster> {
  const cluster = await new AppCluster(first, 3).start();
  await cluster.makeLeader('n1');
  await cluster.client.commands.build();
  return cluster;
}

/** Returns the build that runs a command as soon as the node is ready. */
async function deploy(cluster: Cluster, id: string, app: typeof first): Promise<string> {
  await cluster.replace(id, app);
  await cluster.until(() => isReady(cluster, id), `${id} is ready`);
  return cluster.client.commands.build(undefined, { timeout: 30_000 });
}

describe('a voter with newer commands', () => {
  it('leads before it is ready, and asks only once', async () => {
    await using cluster = await started();
    expect(await deploy(cluster, 'n2', second)).to.equal('second');
    expect(await deploy(cluster, 'n3', second)).to.equal('second');
    expect((await cluster.leader()).id).to.equal('n2');
    await cluster.makeLeader('n1');
    await cluster.pass(MINUTE);
    expect((await cluster.leader()).id).to.equal('n1');
  });

  it('also leads in the upgrade that records the baseline of nested fields', async () => {
    const state = () => ({ settings: { tax: 1 } });
    const old = defineApp({ name: 'builds', state, commands: { build: (): string => 'first' } });
    // This build records no baseline, like one with 0.4.0.
    Object.assign(versionOf(old).manifest, { builds: undefined, fields: ['gone (Table)'] });
    await using cluster = await new AppCluster(old, 3).start();
    await cluster.makeLeader('n1');
    await cluster.client.commands.build();
    const edited = defineApp({ name: 'builds', state, commands: { build: (): string => 'second' } });
    expect(await deploy(cluster as never, 'n2', edited)).to.equal('second');
  });

  it('keeps leading when an old node restarts in the middle of the deploy', async () => {
    await using cluster = await started();
    await deploy(cluster, 'n2', second);
    expect(await deploy(cluster, 'n3', first)).to.equal('second');
    await cluster.pass(MINUTE);
    expect((await cluster.leader()).id).to.equal('n2');
  });

  it('can be rolled back, and deployed again', async () => {
    await using cluster = await started();
    for (const id of ['n2', 'n3', 'n1']) await deploy(cluster, id, second);
    const builds: string[] = [];
    for (const id of ['n1', 'n3', 'n2']) builds.push(await deploy(cluster, id, first));
    expect(builds).to.deep.equal(['second', 'second', 'first']);
    expect(await deploy(cluster, 'n3', second)).to.equal('second');
  });

  it('is ready after 30 seconds if it cannot lead', async () => {
    await using cluster = await started();
    cluster.skews.set('n2', 60 * MINUTE);
    await cluster.replace('n2', second);
    await cluster.pass(20_000);
    const callHold = () => cluster.node('n2').replica.modes.changes.deploy?.callHold(false);
    expect([isReady(cluster, 'n2'), callHold()]).to.deep.equal([false, 'asking']);
    await cluster.pass(10_000);
    expect(callHold()).to.equal(undefined);
    expect(isReady(cluster, 'n2')).to.equal(true);
  });
});
