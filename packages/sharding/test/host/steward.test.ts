import type { HostedGroup, NewGroupOptions } from '@lolraft/raft-core';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EMPTY_MAP, type MapChange, type ShardMap } from '../../src/index.js';
import { Steward } from '../../src/host/steward.js';
import { mapApp } from '../support/map-app.js';

const members = ['h1', 'h2'].map((id) => ({ id, address: `mem:${id}` }));
const group = (hosts: readonly string[], left: readonly string[] = []) => ({ founders: members, hosts, left });

/**
 * What a steward does on host h1, which has these groups.
 * @param last The last move that each group has begun.
 */
async function done(map: ShardMap, present: readonly string[], last = 0) {
  const clock = new VirtualClock();
  const told: string[] = [];
  const host = {
    ...{ id: 'h1' as never, address: 'mem:h1', storeId: 'a'.repeat(32), groups: new Map() },
    listGroups: () => present.map((id) => ({ id, state: 'running' }) as HostedGroup),
    createGroup: async (id: string, { initial }: NewGroupOptions) => void told.push(`create ${id} ${initial}`) as never,
    removeGroup: async (id: string) => void told.push(`remove ${id}`),
  };
  const steward = new Steward({
    ...{ host, clock, times: {}, groupOptions: () => ({ app: mapApp() }) },
    directory: { read: async () => map, change: async (change: MapChange) => void told.push(change.type) } as never,
    standing: async () => ({ last }) as never,
    founding: { group: 'main', directory: 'directory', replicas: 3 },
  });
  steward.start();
  await clock.settle();
  await steward.close();
  return told;
}

describe('the steward of a host', () => {
  const map: ShardMap = {
    ...{ ...EMPTY_MAP, epoch: 10, first: 'main', directory: 'directory' },
    hosts: { h1: { address: 'mem:h1' }, h2: { address: 'mem:h2' } },
    groups: {
      ...{ main: group(['h2'], ['h1']), directory: group(['h1', 'h2']) },
      'shard-4': group(['h1', 'h2']),
      'shard-5': { ...group(['h2']), founders: [members[1]!], wanted: ['h1', 'h2'] },
      'shard-6': group(['h2']),
    },
    moves: [{ id: 4, range: { from: 'm' }, source: 'shard-6', target: 'shard-4', phase: 'copy' }],
  };

  it('begins what the map places here, as a founder or as one that joins', async () => {
    expect(await done(map, ['directory'])).to.deep.equal([
      ...['create main existing', 'remove main'],
      ...['create shard-4 new', 'create shard-5 existing'],
    ]);
  });

  it('bootstraps no group that has had a leader', async () => {
    const joins = 'create shard-4 existing';
    expect(await done(map, [], 4), 'its source has begun the move').to.include(joins);
    expect(await done({ ...map, moves: [] }, []), 'its move is over').to.include(joins);
    const merge = { ...map.moves[0]!, id: 9 };
    expect(await done({ ...map, moves: [merge] }, []), 'it is the target of a later move').to.include(joins);
    const grown = { ...map.groups, 'shard-4': group(['h1', 'h2', 'h3']) };
    expect(await done({ ...map, groups: grown }, []), 'it has changed its members').to.include(joins);
  });

  it('deletes what has left this host or is gone, and nothing that the map does not know', async () => {
    const present = ['directory', 'shard-4', 'shard-5', 'main', 'shard-2', 'shard-99', 'of somebody else'];
    expect(await done(map, present)).to.deep.equal(['remove main', 'remove shard-2']);
  });

  it('leaves the map to the leader of the directory, and tells it of this host', async () => {
    expect(await done(EMPTY_MAP, ['main'])).to.deep.equal([]);
    const unknown = { ...map, hosts: {}, groups: {} };
    expect(await done(unknown, ['directory'])).to.include('host');
  });
});
