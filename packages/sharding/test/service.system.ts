import { groupId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  CrossShardError,
  type MapChanged,
  type MapChange,
  placeNew,
  ShardAdmin,
  ShardClient,
  type ShardMap,
  UnfinishedPlanError,
} from '../src/index.js';
import { mapCodec } from './support/map-app.js';
import { MapService } from './support/service.js';

const KEYS = ['apple', 'fig', 'kiwi', 'melon', 'pear', 'quince'];

/**
 * Starts clients that append to their keys. The result stops them, and checks that each key has every append once, in
 * order.
 */
function appending(service: MapService): () => Promise<void> {
  let isOver = false;
  const writers = KEYS.map(async (key) => {
    let written = '';
    for (let i = 0; !isOver; i++) {
      await service.write({ op: 'append', key, value: `${i},` });
      written += `${i},`;
    }
    return [key, written] as const;
  });
  return async () => {
    isOver = true;
    for (const [key, written] of await Promise.all(writers)) expect(await service.get(key), key).to.equal(written);
  };
}

describe('a sharded service', function () {
  this.timeout(120_000);

  const settled = ({ epoch, moves, groups }: ShardMap): boolean =>
    epoch > 0 && moves.length === 0 && Object.values(groups).every(({ wanted }) => wanted === undefined);

  async function change(service: MapService, layout: MapChange): Promise<MapChanged> {
    await service.untilMap('nothing is under way', settled);
    const [host] = service.nodes.values();
    return host!.directory.change(layout);
  }

  it('splits its keys over groups while clients write, and merges them again', async () => {
    await using service = await new MapService().start();
    const check = appending(service);
    await service.untilMap('it is bootstrapped', settled);
    await change(service, { type: 'move', range: { from: 'k' }, to: placeNew(await service.client.map()) });
    const apart = await service.untilMap('it is split', settled);
    expect(apart.shards).to.have.length(2);
    const crossing = await service.client.write({ from: 'a' }, new Uint8Array()).catch((error: unknown) => error);
    expect(crossing).to.be.instanceOf(CrossShardError);
    const later = apart.shards[1]!.group;
    expect(String(crossing)).to.include('main').and.include(later);

    const seen: string[] = [];
    for await (const { range, value } of service.client.readRange({ from: 'b', to: 'q' }, (part) =>
      mapCodec.query.encode({ range: part }),
    )) {
      expect(range).to.deep.equal(seen.length === 0 ? { from: 'b', to: 'k' } : { from: 'k', to: 'q' });
      seen.push(...(mapCodec.answer.decode(value) as [string, string][]).map(([key]) => key));
    }
    expect(seen).to.deep.equal(['fig', 'kiwi', 'melon', 'pear']);

    await change(service, { type: 'move', range: { from: 'k' }, to: 'main' });
    await service.untilMap('the group without keys is gone', ({ groups }) => !Object.hasOwn(groups, later));
    await service.untilMap('no host has it', () =>
      service.running.every(({ host }) => !host.groups.has(groupId(later))),
    );
    await check();
  });

  it('is split and merged by several administrators at once, each against the current map', async () => {
    await using service = await new MapService().start();
    await using admin = new ShardAdmin(service.connection('h1'));
    // All read the map before the first split begins, and the source group makes one move at a time.
    const keys = ['p', 'b', 'k', 'f'];
    await Promise.all(keys.map((at) => admin.split(at)));
    const froms = ({ shards }: ShardMap): string[] => shards.map(({ from }) => from);
    expect(froms(await admin.map())).to.deep.equal(['', ...keys.toSorted()]);
    await Promise.all(['p', 'b', 'f'].map((at) => admin.merge(at)));
    const map = await service.untilMap('nothing moves', settled);
    expect(froms(map)).to.deep.equal(['', 'k']);
  });

  it('spreads its leaders, also if some of them have changed since that was planned', async () => {
    await using service = await new MapService().start();
    await using admin = new ShardAdmin(service.connection('h1'));
    await service.untilMap('it is bootstrapped', settled);
    const leaderOf = async (): Promise<string> => {
      let leader: string | undefined;
      await service.untilMap('it has a leader', () => {
        leader = service.running.find(({ host }) => host.group('main').consensusState.role === 'leader')?.id;
        return leader !== undefined;
      });
      return leader ?? '';
    };
    const first = await leaderOf();
    const [second = '', third = ''] = ['h1', 'h2', 'h3'].filter((id) => id !== first);
    const change = { group: 'main', from: first, to: second };
    await admin.applyLeaders([{ group: 'shard-99', from: first, to: second }, change]);
    expect(await leaderOf()).to.equal(second);
    await admin.applyLeaders([change, { ...change, to: 'h4' }]);
    expect(await leaderOf()).to.equal(second);
    await admin.applyLeaders([{ ...change, from: second, to: third }]);
    expect(await leaderOf()).to.equal(third);
  });

  it('makes the possible leadership transfers, even if one has no available target', async () => {
    await using service = await new MapService().start();
    await using admin = new ShardAdmin({
      ...service.connection('h1', 'h2', 'h3'),
    });
    const { shards } = await admin.split('m');
    const leaders = async (): Promise<(string | undefined)[]> => {
      let found: (string | undefined)[] = [];
      await service.untilMap('all groups have leaders', () => {
        found = shards.map(
          ({ group }) =>
            service.running.find(({ host }) => host.groups.get(groupId(group))?.consensusState.role === 'leader')?.id,
        );
        return !found.includes(undefined);
      });
      return found;
    };
    const [first = '', second = ''] = await leaders();
    const stopped = ['h1', 'h2', 'h3'].find((id) => id !== first && id !== second) ?? '';
    const free = ['h1', 'h2', 'h3'].find((id) => id !== second && id !== stopped) ?? '';
    const [one = '', other = ''] = shards.map(({ group }) => group);
    await service.stop(stopped);
    const lost = { group: one, from: first, to: stopped };
    const failure = await admin.applyLeaders([lost, { group: other, from: second, to: free }]).then(
      () => undefined,
      (error: unknown) => error,
    );
    expect(failure).to.be.instanceOf(UnfinishedPlanError);
    expect((failure as UnfinishedPlanError).left.map(({ change }) => change)).to.deep.equal([lost]);
    expect(await leaders()).to.deep.equal([first, free]);
  });

  it('starts with many shards, and is reachable through any of its hosts', async () => {
    const cuts = ['b', 'f', 'k', 'l', 'p', 'q'];
    await using service = await new MapService().start(['h1', 'h2', 'h3'], { cuts: () => cuts });
    const check = appending(service);
    const { shards } = await service.untilMap('it is cut', (map) => settled(map) && map.cuts?.length === 0);
    expect(shards.map(({ from }) => from)).to.deep.equal(['', ...cuts]);
    expect(new Set(shards.map(({ group }) => group)).size).to.equal(7);
    await service.start(['h4']);
    await service.untilMap('the host is known', ({ hosts }) => Object.hasOwn(hosts, 'h4'));
    await using stranger = new ShardClient(service.connection('h4'));
    expect((await stranger.map()).shards).to.deep.equal(shards);
    await check();
  });

  it('goes to another host while clients write, and leaves nothing behind', async () => {
    await using service = await new MapService().start();
    const check = appending(service);
    await service.start(['h4']);
    await service.untilMap('the host is known', (map) => settled(map) && Object.hasOwn(map.hosts, 'h4'));
    await change(service, { type: 'place', group: 'main', hosts: ['h1', 'h2', 'h4'] });
    const map = await service.untilMap('the group is there', settled);
    expect(map.groups['main']).to.deep.include({ hosts: ['h1', 'h2', 'h4'], left: ['h3'] });
    await service.untilMap(
      'the former host has deleted it',
      () => !service.nodes.get('h3')!.host.groups.has(groupId('main')),
    );
    await check();
  });

  it('has its directory on other hosts too, and a host that left it starts again', async () => {
    await using service = await new MapService().start();
    await service.start(['h4']);
    await service.untilMap('the host is known', (map) => settled(map) && Object.hasOwn(map.hosts, 'h4'));
    await change(service, { type: 'place', group: 'directory', hosts: ['h2', 'h3', 'h4'] });
    await service.untilMap(
      'the directory is there',
      (map) => settled(map) && map.groups['directory']!.left[0] === 'h1',
    );
    await service.untilMap(
      'the former host has deleted it',
      () => !service.nodes.get('h1')!.host.groups.has(groupId('directory')),
    );
    await service.stop('h1');
    await service.start(['h1']);
    await change(service, { type: 'move', range: { from: 'k' }, to: ['h1', 'h2', 'h4'] });
    expect((await service.untilMap('it is split', settled)).shards).to.have.length(2);
  });

  it('continues a move whose coordinator is gone', async () => {
    await using service = await new MapService().start();
    const check = appending(service);
    await service.untilMap('it is bootstrapped', settled);
    await change(service, { type: 'move', range: { from: 'k' }, to: ['h1', 'h2', 'h3'] });
    await service.untilMap('it is split', settled);
    await change(service, { type: 'move', range: { from: 'p' }, to: 'main' });
    const leader = service.running.find(({ host }) => host.group('directory').consensusState.role === 'leader');
    await service.stop(leader!.id);
    expect((await service.untilMap('the move is over', settled)).shards).to.have.length(3);
    await check();
  });
});
