import { groupId, type RaftError } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardClient } from '../../src/index.js';
import { Hosts } from '../support/hosts.js';
import { mapCodec } from '../support/map-app.js';

/** Resolves when the host listens. `begin` lets it create its groups. */
async function listen(hosts: Hosts): Promise<{ begin: () => Promise<unknown> }> {
  let release = (): void => undefined;
  const started = hosts.start(['h1'], { beginsAfter: new Promise((resolve) => (release = resolve)) });
  await hosts.until(() => hosts.host('h1'), 'h1 listens');
  return {
    begin() {
      release();
      return started;
    },
  };
}

describe('a new host that listens, but has not created its groups yet', function () {
  this.timeout(30_000);

  it('lets a write wait for them', async () => {
    await using hosts = new Hosts(['h1'], { replicas: 1 });
    const { begin } = await listen(hosts);
    const client = hosts.use(new ShardClient({ ...hosts.connection('h1'), timeout: 30_000 }));
    const write = client.write('a', mapCodec.command.encode({ op: 'put', key: 'a', value: 'early' }));
    // The clock skips this time, in which the client gets several refusals.
    await Promise.all([write, waitFor(hosts.clock, 2_000).then(begin)]);
    expect(await hosts.get('a')).to.equal('early');
  });

  it('reports a missing group to calls and streams only once it has started', async () => {
    await using hosts = new Hosts(['h1'], { replicas: 1 });
    const { begin } = await listen(hosts);
    const connection = await hosts.network.client().connect(hosts.world.address('h1'));
    const group = groupId('unknown');
    const codes = async (): Promise<string[]> => {
      const stream = connection.stream({ type: 'watchStatus', group, interval: 1_000 });
      const calls = [connection.call({ type: 'status', group }), stream[Symbol.asyncIterator]().next()];
      return Promise.all(calls.map(async (call) => ((await hosts.fails(call)) as RaftError).code));
    };
    const whileStarting = await codes();
    await begin();
    expect(whileStarting).to.deep.equal(['UNAVAILABLE', 'UNAVAILABLE']);
    expect(await codes()).to.deep.equal(['GROUP_NOT_FOUND', 'GROUP_NOT_FOUND']);
    await connection.close();
  });
});
