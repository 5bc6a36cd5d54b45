import { expect } from 'chai';
import { describe, it } from 'mocha';
import { nodeId } from '@lolraft/raft-core';
import { put } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { Fleet } from './support/fleet.js';
import { withEnvironment } from './support/resources.js';

describe('kvs serve --join', function () {
  this.timeout(300_000);

  it('waits to be added, also across a restart, and as a member starts without the others', async () => {
    await using fleet = await Fleet.bootstrap(['n1']);
    const { address } = await fleet.join('n2', ['n1']);
    const waits = `waits to be added to the cluster: raftctl add n2 ${address} --endpoints ${fleet.node('n1').address}`;
    expect(fleet.log('n2')).to.include(waits);
    expect(await fleet.terminate('n2')).to.deep.equal({ code: 0, signal: null });
    await fleet.start('n2');
    expect(fleet.log('n2').split(waits), 'it says so at each start').to.have.lengthOf(3);

    const client = fleet.client('n1');
    await put(client, 'key', 'value');
    await client.changeMembership([{ type: 'add', id: nodeId('n2'), address, role: 'voter' }]);
    expect(fleet.log('n2')).to.match(
      /"voters":\["n1","n2"\],"learners":\[\],"clusterVersion":\d+,"msg":"configuration"/,
    );

    // Both nodes stop, so the first to restart has no member to contact.
    await Promise.all(['n1', 'n2'].map((id) => fleet.terminate(id)));
    await fleet.start('n2');
    expect(fleet.log('n2')).to.include('no member responds yet; using the stored cluster id');
    await fleet.start('n1');
    await put(client, 'key', 'again');
    expect(fleet.log('n2').split(waits), 'and no more, once it is a member').to.have.lengthOf(3);
  });

  it('refuses a directory of another cluster', async () => {
    await using one = await Fleet.bootstrap(['n1']);
    await using other = await Fleet.bootstrap(['o1']);
    await one.join('n2', ['n1']);
    await one.terminate('n2');
    const { dataDir } = one.node('n2');
    (await other.declare('n2', ['o1'])).dataDir = dataDir;
    // A node that knows its cluster starts anyway if no member responds within a second, as on a busy machine.
    await until(async () => {
      const from = other.log('n2').length;
      const started = await other.launch('n2');
      const hasGivenUp = (): boolean => other.log('n2').includes('no member responds yet', from);
      await until(() => !started.isRunning || hasGivenUp(), 'n2 ends or gives up');
      await other.kill('n2');
      return !hasGivenUp();
    }, 'a member responds in time');
    expect(other.node('n2').process?.exit).to.deep.equal({ code: 1, signal: null });
    expect(other.log('n2')).to.match(
      /kvs: the data directory \S+ belongs to cluster [0-9a-f]{32}, and ws:\S+ to cluster [0-9a-f]{32}: name members of the former, or join with a new directory/,
    );
  });

  it('exits if no member responds in time, or on a signal', async () => {
    await using fleet = await Fleet.bootstrap([]);
    await fleet.declare('n1', []);
    for (const id of ['n2', 'n3']) await fleet.declare(id, ['n1']);
    const restore = withEnvironment({ KVS_JOIN_TIMEOUT: '1000' });
    try {
      const failing = await fleet.launch('n2');
      expect(await failing.exited).to.deep.equal({ code: 1, signal: null });
      expect(fleet.log('n2')).to.match(/kvs: no member to join responded in 1000 ms: .*ECONNREFUSED/);
    } finally {
      restore();
    }
    const joining = await fleet.launch('n3');
    await until(() => fleet.log('n3').includes('looking up the cluster to join'), 'it asks');
    joining.kill('SIGTERM');
    expect(await joining.exited).to.deep.equal({ code: 0, signal: null });
  });
});
