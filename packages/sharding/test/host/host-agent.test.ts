import { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Hosts } from '../support/hosts.js';

describe('the record of a host in the map', function () {
  this.timeout(120_000);

  async function started(): Promise<Hosts> {
    const hosts = new Hosts(['h1'], { replicas: 1, policy: { automatic: false } });
    await hosts.start(['h1', 'h2']);
    await hosts.untilHealthy(1, ({ map }) => map.hosts['h2']?.store !== undefined);
    return hosts;
  }
  const refusal = (hosts: Hosts, id: string): string | undefined => hosts.duties(id)?.monitor().placement.problem();

  it('is not taken over by a second process with its id, unless the original has stopped before', async () => {
    await using hosts = await started();
    const { epoch } = await hosts.admin.map();
    let attempts = 0;
    await hosts.start(['h3'], { id: 'h2', onTrouble: () => attempts++ });
    expect(await hosts.until(() => refusal(hosts, 'h3'), 'the duplicate is refused')).to.include(
      'another h2 runs at mem:h2',
    );
    expect(hosts.warnings.join()).to.include('another h2 runs at mem:h2');
    expect(refusal(hosts, 'h2')).to.equal(undefined);

    await hosts.stop('h2');
    const before = attempts;
    await hosts.until(() => attempts > before + 5, 'the duplicate has read the map again');
    expect((await hosts.admin.map()).epoch).to.equal(epoch);

    await hosts.stop('h3');
    await hosts.start(['h3'], { id: 'h2' });
    await hosts.untilMap('has the new address', (map) => map.hosts['h2']?.address === 'mem:h3');
  });

  it('does not show a host as down that has moved without a majority', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3'], { policy: { automatic: false } });
    await hosts.start();
    await hosts.untilHealthy();
    await hosts.stopAll();
    Object.assign(hosts.world, { transport: hosts.world.transport.bind(hosts.world, 'h4') });
    await hosts.start(['h1']);
    const health = await hosts.done(hosts.node('h1').runtime.health());
    expect(health.hosts.filter(({ problem }) => problem !== undefined).map(({ id }) => id)).to.eql(['h2', 'h3']);
  });

  it('follows a host that returns empty at another address, which gets its votes and its learner back', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3'], { policy: { automatic: false } });
    await hosts.start(['h1', 'h2', 'h3', 'h4']);
    await hosts.untilHealthy();
    await hosts.wipe('h3');
    await hosts.start(['h5'], { id: 'h3' });
    await hosts.untilMap('has the new address', (map) => map.hosts['h3']?.address === 'mem:h5');
    await hosts.admin.renew('h3', { timeout: 30_000 });
    await hosts.untilHealthy();

    const createMain = (): Promise<unknown> =>
      hosts.host('h4')!.createGroup('main', { ...hosts.duties('h4')!.storedGroups('main'), initial: 'existing' });
    await using main = new RaftClient(hosts.connection('h1'));
    const learner = async () => (await main.status()).membership.members.find(({ id }) => id === 'h4');
    await createMain();
    await main.changeMembership([{ type: 'add', id: nodeId('h4'), address: 'mem:h4', role: 'learner' }]);
    await hosts.until(async () => (await learner())?.store, 'the learner is bound');
    await hosts.wipe('h4');
    await hosts.start(['h4']);
    await createMain();
    const store = await hosts.storeOf('h4');
    await hosts.untilMap('has the new store', (map) => map.hosts['h4']?.store === store);
    await hosts.admin.renew('h4', { timeout: 30_000 });
    await hosts.until(async () => (await learner())?.store === store, 'the learner has its new store');
    expect(await learner()).to.include({ role: 'learner' });

    await hosts.wipe('h4');
    const renewed = hosts.admin.renew('h4', { timeout: 30_000 });
    await hosts.until(async () => (await learner())?.store === undefined, 'the learner has no store while it is down');
    await hosts.start(['h4']);
    expect(await renewed).to.equal(true);
  });

  it('is not confused with that of a second map by a host that keeps running', async () => {
    await using hosts = new Hosts(['h1']);
    await hosts.start(['h1', 'h2'], { policy: { automatic: false } });
    await hosts.split('m', ['h2']);
    await hosts.until(() => hosts.directory('h2').known.id, 'h2 has the id of the map');
    await hosts.wipe('h1');
    await hosts.start(['h1'], { withoutRecovery: true });
    expect(await hosts.until(() => hosts.duties('h2')?.problem, 'h2 sees the second map')).to.include('another map');
  });

  it('is not taken over by a copy of its data directory', async () => {
    await using hosts = await started();
    const value = await hosts.storeOf('h2');
    await hosts.start(['h3'], { id: 'h2', prepare: (host) => void Object.defineProperty(host, 'storeId', { value }) });
    expect(await hosts.until(() => refusal(hosts, 'h3'), 'the copy is refused')).to.include(
      'another h2 runs at mem:h2',
    );
    expect((await hosts.admin.map()).hosts['h2']?.address).to.equal('mem:h2');
  });

  it('is gone after `forget`, and the host is not ready then', async () => {
    await using hosts = await started();
    await hosts.admin.forget('h2');
    expect(await hosts.until(() => refusal(hosts, 'h2'), 'h2 knows')).to.include('h2 was removed from the service');
  });
});
