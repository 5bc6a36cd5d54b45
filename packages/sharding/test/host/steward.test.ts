import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Hosts, until } from '../support/hosts.js';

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
    expect(await until('the duplicate is refused', () => refusal(hosts, 'h3'))).to.include('another h2 runs at mem:h2');
    expect(hosts.warnings.join()).to.include('another h2 runs at mem:h2');
    expect(refusal(hosts, 'h2')).to.equal(undefined);

    await hosts.stop('h2');
    const before = attempts;
    await until('the duplicate has read the map again', () => attempts > before + 5);
    expect((await hosts.admin.map()).epoch).to.equal(epoch);

    await hosts.stop('h3');
    await hosts.start(['h3'], { id: 'h2' });
    await hosts.untilMap('has the new address', (map) => map.hosts['h2']?.address === 'mem:h3');
  });

  it('is not taken over by a copy of its data directory', async () => {
    await using hosts = await started();
    const value = await hosts.storeOf('h2');
    await hosts.start(['h3'], { id: 'h2', prepare: (host) => void Object.defineProperty(host, 'storeId', { value }) });
    expect(await until('the copy is refused', () => refusal(hosts, 'h3'))).to.include('another h2 runs at mem:h2');
    expect((await hosts.admin.map()).hosts['h2']?.address).to.equal('mem:h2');
  });

  it('is gone after `forget`, and the host is not ready then', async () => {
    await using hosts = await started();
    await hosts.admin.forget('h2');
    expect(await until('h2 knows', () => refusal(hosts, 'h2'))).to.include('h2 was removed from the service');
  });
});
