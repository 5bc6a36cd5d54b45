import { type NewGroupOptions, RaftGroup } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { HostNote } from '../../src/host/host-note.js';
import { LocalReplicas } from '../../src/host/local-replicas.js';
import type { KeyRange, ShardMap } from '../../src/index.js';
import { ALL_KEYS } from '../../src/keys/key-range.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { mapApp } from '../support/map-app.js';

const STORE = 'a'.repeat(32);
const founders = ['h1', 'h2'].map((id) => ({ id, address: `mem:${id}` }));
const group = (hosts: readonly string[], left: readonly string[] = []) => ({ founders, hosts, left });

interface Replica {
  readonly replica?: number;
  readonly lastIndex?: number;
  readonly snapshotIndex?: number;
  readonly hasRecord?: boolean;
  readonly failure?: string;
  readonly held?: readonly KeyRange[];
  readonly loading?: boolean;
}

interface Leaders {
  /** The last move that each group has begun. */
  readonly last?: number;
  readonly held?: readonly KeyRange[];
  readonly members?: readonly { readonly id: string; readonly store?: string }[];
}

/** A group whose other getters read these fields. */
const groupWith = (fields: object): RaftGroup => Object.setPrototypeOf(fields, RaftGroup.prototype);

/** The actions of host h1 with these replicas, if the leaders of all groups respond like this. */
async function done(map: ShardMap, present: Record<string, Replica>, leaders: Leaders = {}): Promise<string[]> {
  const { last = 0, held = [], members = [] } = leaders;
  const actions: string[] = [];
  const entries = Object.entries(present);
  const groups = entries.map(([id, { lastIndex = 9, snapshotIndex = 0, hasRecord = true, failure, loading }]) => [
    id,
    groupWith({
      failure: failure && { code: failure },
      consensusState: {
        log: { lastIndex },
        snapshot: { index: snapshotIndex },
        configurations: { current: { agreed: hasRecord } },
        loading,
      },
    }),
  ]);
  const host = {
    ...{ id: 'h1', storeId: STORE, groups: new Map(groups as never) },
    listGroups: () => entries.map(([id, { replica }]) => ({ id, state: 'running', replica })),
    createGroup: async (id: string, { initial, replica }: NewGroupOptions) =>
      actions.push(`create ${id} ${initial}${replica ? ` ${replica}` : ''}`),
    startGroup: async (id: string) => actions.push(`start ${id}`),
    removeGroup: async (id: string) => actions.push(`remove ${id}`),
  };
  const replicas = new LocalReplicas({
    ...{ host: host as never, groupOptions: () => ({ app: mapApp() }) },
    ownStanding: (id) => ({ last: 0, isUnswept: false, held: present[id]?.held ?? [] }),
    standing: async () => ({ last, held, isUnswept: false }),
    members: async () => members as never,
    recentMembers: async () => members as never,
    clusterVersion: async () => 10,
    onTrouble: (what, error) => actions.push(`${what}: ${String(error)}`),
  });
  replicas.follow(map);
  await replicas.close();
  return actions.sort();
}

const map: ShardMap = {
  ...{ ...EMPTY_MAP, epoch: 10, first: 'main', directory: 'directory', shards: [{ from: '', group: 'shard-6' }] },
  hosts: { h1: { address: 'mem:h1' }, h2: { address: 'mem:h2' } },
  groups: {
    ...{ main: group(['h2'], ['h1']), directory: group(['h1', 'h2']) },
    'shard-4': group(['h1', 'h2']),
    'shard-5': { ...group(['h2']), founders: [founders[1]!], wanted: ['h1', 'h2'] },
    'shard-6': group(['h2']),
  },
  moves: [{ id: 4, range: { from: 'm' }, source: 'shard-6', target: 'shard-4', phase: 'copy' }],
};

describe('the replicas of a host', () => {
  const PLACED = { directory: {}, 'shard-4': {}, 'shard-5': {} };
  const removals = async (...args: Parameters<typeof done>): Promise<string[]> =>
    (await done(...args)).filter((line) => !line.startsWith('create'));

  it('are those that the map places here, bootstrapped or blank', async () => {
    expect(await done(map, { directory: {} })).to.deep.equal([
      ...['create main existing', 'create shard-4 new', 'create shard-5 existing', 'remove main'],
    ]);
  });

  it('bootstrap no group that has had a leader', async () => {
    const joins = 'create shard-4 existing';
    expect(await done(map, {}, { last: 4 }), 'its source has begun the move').to.include(joins);
    expect(await done({ ...map, moves: [] }, {}), 'its move is over').to.include(joins);
    const merge = { ...map.moves[0]!, id: 9 };
    expect(await done({ ...map, moves: [merge] }, {}), 'it is the target of a later move').to.include(joins);
    const grown = { ...map.groups, 'shard-4': group(['h1', 'h2', 'h3']) };
    expect(await done({ ...map, groups: grown }, {}), 'it has changed its members').to.include(joins);
  });

  it('are deleted if they have left this host or are gone, but not if the map does not know them', async () => {
    const present = { ...PLACED, main: {}, 'shard-2': {}, 'shard-99': {}, 'of somebody else': {} };
    expect(await done(map, present)).to.deep.equal(['remove main', 'remove shard-2']);
  });

  it('are not deleted on a tombstone while their group has them as members', async () => {
    const members = [{ id: 'h1' }];
    expect(await removals(map, { ...PLACED, main: {} }, { members })).to.deep.equal([]);
    for (const main of [{ failure: 'REMOVED' }, { lastIndex: 0 }])
      expect(await removals(map, { ...PLACED, main }, { members })).to.deep.equal(['remove main']);
  });

  it('are not deleted while they serve keys that no other group has', async () => {
    const present = { ...PLACED, main: {}, 'shard-2': { held: [{ from: 'm' }] } };
    const isDeleted = async (...args: [Record<string, Replica>, Leaders]): Promise<boolean> =>
      (await done(map, ...args)).includes('remove shard-2');
    expect(await isDeleted(present, { held: [{ from: '', to: 'x' }] })).to.equal(false);
    expect(await isDeleted(present, { held: [ALL_KEYS] })).to.equal(true);
    expect(await isDeleted({ 'shard-2': { loading: true } }, {}), 'its state is not known yet').to.equal(false);
  });

  it('give way to a later replica of their group, and never to an earlier tombstone', async () => {
    const back = { ...map, groups: { ...map.groups, main: { ...group(['h1', 'h2']), replicaNumbers: { h1: 8 } } } };
    expect(await done(back, { ...PLACED, main: {} })).to.deep.equal(['remove main']);
    expect(await done(back, PLACED)).to.deep.equal(['create main existing 8']);
    expect(await done(map, { ...PLACED, main: { replica: 12, lastIndex: 0 } })).to.deep.equal([]);
  });

  it('wait after a lost disk until their members are renewed', async () => {
    const rest = { ...map, moves: [], groups: { 'shard-4': group(['h1', 'h2']) } };
    const [bound, renewed] = [{ members: [{ id: 'h1', store: 'b'.repeat(32) }] }, { members: [{ id: 'h1' }] }];
    expect(await done(rest, {}, bound)).to.deep.equal([]);
    expect(await done(rest, {}, renewed)).to.deep.equal(['create shard-4 existing']);
    const refused = { 'shard-4': { failure: 'STORE_REFUSED', lastIndex: 0 } };
    expect(await done(rest, refused, bound)).to.deep.equal([]);
    expect(await done(rest, refused, renewed)).to.deep.equal(['start shard-4']);
    expect(await done(rest, { 'shard-4': { failure: 'STORE_REFUSED' } }, renewed), 'an old copy').to.deep.equal([]);
    const restored = { failure: 'STORE_REFUSED', lastIndex: 9, snapshotIndex: 9, hasRecord: false };
    expect(await done(rest, { 'shard-4': restored }, bound)).to.deep.equal([]);
    expect(await done(rest, { 'shard-4': restored }, renewed), 'only a backup').to.deep.equal(['start shard-4']);
    for (const fromLeader of [{ lastIndex: 10 }, { hasRecord: true }])
      expect(await done(rest, { 'shard-4': { ...restored, ...fromLeader } }, renewed)).to.deep.equal([]);
  });
});

describe('the note of a host', () => {
  function noting(id: string, groups: readonly string[], running = new Map()) {
    const host = {
      ...{ id, storeId: STORE, note: undefined as string | undefined, groups: running },
      listGroups: () => groups.map((each) => ({ id: each })),
      writeNote: async (note: string) => void (host.note = note),
    };
    return () => new HostNote(host as never);
  }

  it('binds it to the first map with an id, also after a restart', async () => {
    const start = noting('h1', ['shard-4']);
    await start().record(map);
    expect(start().conflictWith({ ...map, id: 'one' })).to.equal(undefined);
    await start().record({ ...map, id: 'one' });
    expect(start().conflictWith({ ...map, id: 'one' })).to.equal(undefined);
    for (const other of [{ ...map, id: 'two' }, map, EMPTY_MAP])
      expect(start().conflictWith(other)).to.include('belongs to another map');
  });

  it('without an id, refuses a map that does not know a host with shards', () => {
    expect(noting('h9', ['shard-4'])().conflictWith(map)).to.include('belongs to another map');
    expect(noting('h9', ['main'])().conflictWith(map)).to.equal(undefined);
    const forgotten = { ...map, groups: { main: group(['h2'], ['h9']) } };
    expect(noting('h9', ['shard-4'])().conflictWith(forgotten)).to.equal(undefined);
  });

  it('without an id, refuses a map with an id that knows another store of a host with data', async () => {
    const start = noting('h1', ['main'], new Map([['main', { isSeated: true }]]));
    await start().record(map);
    const withStore = (store: string): ShardMap => ({ ...map, id: 'one', hosts: { h1: { address: 'mem:h1', store } } });
    expect(start().conflictWith(withStore(STORE))).to.equal(undefined);
    for (const other of [withStore('b'.repeat(32)), { ...map, id: 'one', hosts: {} }])
      expect(start().conflictWith(other)).to.include('belongs to another map');
  });

  it('has the addresses of other hosts, as many as fit', async () => {
    const start = noting('h1', []);
    const many = Array.from({ length: 1_000 }, (_, i) => [`x${i}`, { address: `mem:x${i}` }] as const);
    await start().record({ ...map, hosts: { ...Object.fromEntries(many), ...map.hosts } });
    expect(start().addresses.slice(0, 2), 'those of the directory').to.deep.equal(['mem:h1', 'mem:h2']);
    expect(start().addresses.length).to.be.within(10, 200);
  });
});
