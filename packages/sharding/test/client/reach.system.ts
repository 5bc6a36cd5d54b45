import { RaftClient } from '@lolraft/raft-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { HostMaps } from '../../src/client/host-maps.js';
import { fetchMap } from '../../src/directory/map-service.js';
import { DirectoryClient, ShardAdmin, ShardClient, type ShardMap } from '../../src/index.js';
import { Hosts } from '../support/hosts.js';
import { mapCodec } from '../support/map-app.js';

const get = async (client: ShardClient, key: string): Promise<unknown> =>
  mapCodec.answer.decode((await client.read(key, mapCodec.query.encode({ key }))).value);

/** Resolves when a host gives a map of this epoch, or a newer one. */
async function knows(hosts: Hosts, id: string, { epoch }: ShardMap): Promise<void> {
  let known = 0;
  const maps = new HostMaps(hosts.connection(id), (map) => {
    known = map.epoch;
  });
  await hosts.until(async () => {
    await maps.poll({ ...(await hosts.admin.map()), hosts: {} });
    return known >= epoch;
  }, `${id} knows the map`);
}

describe('the route of a client to the shards', function () {
  this.timeout(60_000);

  it('leads through any host while the directory has no majority', async () => {
    await using hosts = new Hosts(['h1', 'h2']);
    await hosts.start(['h1', 'h2', 'h3']);
    const group = await hosts.split('m', ['h3']);
    await hosts.put('z', 'kept');
    for (const id of ['h2', 'h3']) await knows(hosts, id, await hosts.admin.map());
    await hosts.stop('h1');
    for (const endpoints of [['mem:h2'], ['mem:h3'], ['mem:h1', 'mem:h3']]) {
      await using client = new ShardClient({ ...hosts.connection(), endpoints });
      expect(await get(client, 'z')).to.equal('kept');
      expect(await client.inGroup(group, (raft) => raft.status())).to.include({ id: 'h3' });
    }
  });

  for (const hasOldMap of [false, true])
    it(`leads to healthy shards if the directory is down, and restarted hosts have ${hasOldMap ? 'an old' : 'no'} map`, async () => {
      await using hosts = new Hosts(['h1', 'h2', 'h3'], { policy: { automatic: false } });
      await hosts.start(['h1', 'h2', 'h3', 'h4', 'h5']);
      await knows(hosts, 'h1', (await hosts.untilHealthy(3, (health) => health.hosts.length === 5)).map);
      await hosts.stop('h1');
      await hosts.split('m', ['h4']);
      await hosts.split('t', ['h5']);
      for (const key of ['a', 'n', 'z']) await hosts.put(key, key);
      await hosts.stop('h2', 'h3', 'h4', 'h5');
      await hosts.start(hasOldMap ? ['h1', 'h4', 'h5'] : ['h4', 'h5']);

      const options = { ...hosts.connection('h4'), timeout: 30_000 };
      await using client = new ShardClient(options);
      expect([await get(client, 'n'), await get(client, 'z')]).to.deep.equal(['n', 'z']);
      await using admin = new ShardAdmin(options);
      expect((await admin.health()).unserved.map(({ from, to }) => [from, to])).to.deep.equal([['', 'm']]);
      // A released build would delete the groups that an inferred map lacks.
      await using released = new RaftClient(options);
      expect(await fetchMap(released, 'mem:h4')).not.to.have.property('isInferred');

      await hosts.start(['h2', 'h3']);
      expect(await get(client, 'a')).to.equal('a');
      expect(await client.map()).not.to.have.property('isInferred');
    });

  it('leads through the hosts of the last map once all endpoints are retired', async () => {
    await using hosts = new Hosts(['h1']);
    await hosts.start(['h1', 'h2', 'h3']);
    await hosts.untilMap('has all hosts', (map) => Object.keys(map.hosts).length === 3);
    await hosts.put('a', 'kept');
    const options = hosts.connection('h1');
    await using directory = new DirectoryClient(options);
    await using client = new ShardClient(options);
    // Neither has called a leader that could name the later members.
    directory.learn(await hosts.admin.map());
    await client.map();
    await hosts.place('main', ['h2']);
    await hosts.place('directory', ['h3']);
    await hosts.stop('h1');
    expect((await directory.read()).groups['directory']?.hosts).to.deep.equal(['h3']);
    expect(await get(client, 'a')).to.equal('kept');
  });

  it('leaves a group that is removed, though one of its addresses is dead', async () => {
    await using hosts = new Hosts(['h1']);
    await hosts.start(['h1', 'h2']);
    const group = await hosts.split('m', ['h2']);
    await hosts.put('z', 'kept');
    await using client = new ShardClient(hosts.connection('h1'));
    await client.map();
    await hosts.admin.merge('m');
    await hosts.untilMap('has lost the group', ({ groups }) => !(group in groups));
    await hosts.stop('h2');
    expect(await get(client, 'z')).to.equal('kept');
  });

  it('takes no map from another service at the address of a former host', async () => {
    await using hosts = new Hosts(['h1']);
    await hosts.start(['h1']);
    const map = await hosts.untilMap('has the store', (each) => each.hosts['h1']?.store !== undefined);
    await knows(hosts, 'h1', map);
    const received: ShardMap[] = [];
    const maps = new HostMaps(hosts.connection('gone'), (one) => received.push(one));
    await maps.poll({ ...map, hosts: { h1: { address: 'mem:h1', store: 'another' } } });
    expect(received).to.have.length(0);
    await maps.poll(map);
    expect(received).to.have.length(1);
  });
});
