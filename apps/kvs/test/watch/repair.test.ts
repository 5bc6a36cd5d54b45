import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { StoreCluster } from '../support/cluster.js';

describe('a watch at a node whose repair begins', () => {
  it('goes on at another node', async () => {
    await using cluster = await StoreCluster.start();
    const leader = await cluster.leader();
    const odd = cluster.running.find((node) => node !== leader) ?? leader;
    const writer = cluster.clientOf(leader);
    const watch = cluster.client(odd.id).watch({ prefix: '' }, { fromRevision: 2 });
    await writer.put('a', '1');
    expect((await watch.next()).value).to.include({ revision: 2 });
    const failures: Error[] = [];
    const stream = { hasLeader: true, fail: (error: Error) => failures.push(error) };
    const { leave } = odd.watches.join(odd.host.group('main').id, stream);
    // The repair does not end before the test does.
    let endRepair = (): void => undefined;
    const install = odd.app.install.bind(odd.app);
    const mayInstall = new Promise<void>((resolve) => (endRepair = resolve));
    odd.app.install = (...args) => mayInstall.then(() => install(...args));
    Object.assign(odd.app.comparison, {
      state: () => ({
        async *read() {
          yield Uint8Array.of(1);
        },
      }),
    });
    await writer.put('b', '2');
    await until(() => odd.host.group('main').status().divergence?.repairing === true, 'the repair begins');
    leave();
    expect(failures).to.have.length(1);
    expect(failures[0]).to.include({ code: 'UNAVAILABLE' });
    expect(() => odd.watches.join(odd.host.group('main').id, stream)).to.throw('It serves no calls');
    await writer.put('c', '3');
    expect([(await watch.next()).value?.revision, (await watch.next()).value?.revision]).to.deep.equal([3, 4]);
    endRepair();
  });
});
