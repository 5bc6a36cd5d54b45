import { AppError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { BUSY } from '../../src/directory/change-map.js';
import { changeMap, type MapChange, type ShardMap } from '../../src/index.js';
import { EMPTY_MAP, isRetired, shardsOf } from '../../src/directory/shard-map.js';

const hostList = ['h1', 'h2', 'h3', 'h4'].map((id) => ({ id, address: `mem:${id}` }));

function made(...changes: MapChange[]): ShardMap {
  let map = changeMap(EMPTY_MAP, { type: 'found', group: 'main', hosts: hostList.slice(0, 3), replicas: 3 }).map;
  for (const change of changes) map = changeMap(map, change).map;
  return map;
}

function codeOf(map: ShardMap, change: MapChange): string {
  try {
    changeMap(map, change);
    return 'none';
  } catch (error) {
    return error instanceof AppError ? error.appCode : String(error);
  }
}

const split = { type: 'move', range: { from: 'm' }, to: ['h1', 'h2', 'h3'] } as const;
const step = (move: number, phase: 'switch' | 'clean' | 'cancel' | 'done'): MapChange => ({
  type: 'step',
  move,
  phase,
});

describe('the map of shards', () => {
  it('gives a new group a record only if the stores of all its hosts are known', () => {
    const register = (i: number): MapChange => ({
      type: 'withStores',
      change: { type: 'host', ...hostList[i]! },
      stores: { [hostList[i]!.id]: String(i).repeat(32) },
    });
    const storesOf = ({ groups, moves }: ShardMap) =>
      groups[moves[0]!.target]!.founders.map(({ initialStore }) => initialStore);
    expect(storesOf(made(register(0), register(1), split))).to.deep.equal([undefined, undefined, undefined]);
    expect(storesOf(made(register(0), register(1), register(2), split))).to.deep.equal(
      ['0', '1', '2'].map((digit) => digit.repeat(32)),
    );
    expect(made(register(0), register(0)).epoch).to.equal(2);
    const change = { type: 'host', ...hostList[0]! } as const;
    for (const stores of [{ h1: 'no store' }, { h9: '9'.repeat(32) }])
      expect(codeOf(made(), { type: 'withStores', change, stores })).to.equal('SHARD_CHANGE_REFUSED');
  });

  it('begins with one group that has all keys', () => {
    const map = made();
    expect(map.epoch).to.equal(1);
    expect(shardsOf(map, { from: '' })).to.deep.equal([{ from: '', to: undefined, group: 'main' }]);
  });

  it('sends callers to the new group from the switch on', () => {
    const copying = made(split);
    const [{ id, target }] = copying.moves as [ShardMap['moves'][0]];
    expect(copying.shards).to.have.length(1);
    const after = made(split, step(id, 'switch'));
    expect(after.shards).to.deep.equal([
      { from: '', group: 'main' },
      { from: 'm', group: target },
    ]);
    expect(made(split, step(id, 'switch'), step(id, 'clean'), step(id, 'done')).moves).to.deep.equal([]);
  });

  it('either switches or cancels a move, and ignores the second request', () => {
    expect(made(split, step(2, 'switch'), step(2, 'cancel')).moves[0]!.phase).to.equal('switch');
    expect(made(split, step(2, 'cancel'), step(2, 'switch')).moves[0]!.phase).to.equal('cancel');
    expect(made(split, step(2, 'done')).moves, 'not before its end').to.have.length(1);
  });

  it('has one move at a time for each group', () => {
    const map = made(split);
    expect(codeOf(map, { type: 'move', range: { from: 'a', to: 'b' }, to: ['h1'] })).to.equal('SHARD_BUSY');
    expect(changeMap(map, split).result, 'the same wish again').to.deep.equal({ epoch: 2, move: 2 });
  });

  it('merges neighbours that are in one group', () => {
    const apart = made(split, step(2, 'switch'), step(2, 'clean'), step(2, 'done'));
    const back: MapChange = { type: 'move', range: { from: 'm' }, to: 'main' };
    const { map, result } = changeMap(apart, back);
    const full = changeMap(map, step(result.move!, 'switch')).map;
    expect(full.shards).to.deep.equal([{ from: '', group: 'main' }]);
  });

  it('removes a group only once it has neither keys nor a move, and knows that it was there', () => {
    const moving = made(split);
    expect(changeMap(moving, { type: 'remove', group: 'shard-2' }).map).to.equal(moving);
    const cancelled = made(split, step(2, 'cancel'), step(2, 'done'), { type: 'remove', group: 'shard-2' });
    expect(Object.keys(cancelled.groups)).to.deep.equal(['main']);
    expect(isRetired(cancelled, 'shard-2')).to.equal(true);
    expect(isRetired(cancelled, 'main')).to.equal(false);
    expect(isRetired(cancelled, 'shard-99'), 'one that is newer than this map').to.equal(false);
    expect(isRetired(EMPTY_MAP, 'main')).to.equal(false);
  });

  it('never takes a group back to a host that it has left', () => {
    const host: MapChange = { type: 'host', ...hostList[3]! };
    const away: MapChange = { type: 'place', group: 'main', hosts: ['h1', 'h2', 'h4'] };
    const placed: MapChange = { type: 'placed', group: 'main', hosts: ['h1', 'h2', 'h4'] };
    const map = made(host, away, placed);
    expect(map.groups['main']).to.deep.include({ hosts: ['h1', 'h2', 'h4'], left: ['h3'] });
    expect(codeOf(map, { type: 'place', group: 'main', hosts: ['h1', 'h3'] })).to.equal('SHARD_CHANGE_REFUSED');
    expect(codeOf(made(host, away), { type: 'place', group: 'main', hosts: ['h1'] }), 'on its way').to.equal(
      'SHARD_BUSY',
    );
    expect(codeOf(map, { type: 'forget', id: 'h4' }), 'in use').to.equal('SHARD_CHANGE_REFUSED');
    expect(Object.keys(changeMap(map, { type: 'forget', id: 'h3' }).map.hosts)).to.not.include('h3');
  });

  it('rejects invalid changes, and changes that expect another epoch', () => {
    const map = made();
    const refused: MapChange[] = [
      { type: 'move', range: { from: 'b', to: 'a' }, to: ['h1'] },
      { type: 'move', range: { from: 'x'.repeat(257) }, to: ['h1'] },
      { type: 'move', range: { from: 'a' }, to: 'nobody' },
      { type: 'move', range: { from: 'a' }, to: [] },
      { type: 'move', range: { from: 'a' }, to: ['h1', 'h1'] },
      { type: 'move', range: { from: 'a' }, to: ['h9'] },
      { type: 'place', group: '__proto__', hosts: ['h1'] },
      { type: 'host', id: 'a/b', address: 'x' },
      { type: 'host', id: 'h9', address: '' },
      { type: 'host', id: 'h9', address: 'x', zone: '' },
      { type: 'drain', id: 'h9', isLeaving: true },
    ];
    for (const change of refused) expect(codeOf(map, change), JSON.stringify(change)).to.equal('SHARD_CHANGE_REFUSED');
    expect(codeOf(EMPTY_MAP, split)).to.equal('SHARD_BUSY');
    expect(codeOf(map, { ...split, expected: 9 })).to.equal('SHARD_MAP_CHANGED');
    expect(codeOf(map, { ...split, expected: 1 })).to.equal('none');
  });

  it('stays the same if a change is already in effect', () => {
    const map = made();
    const requests: MapChange[] = [
      { type: 'found', group: 'other', hosts: hostList, replicas: 1 },
      { type: 'host', ...hostList[0]! },
      { type: 'drain', id: 'h1', isLeaving: false },
      { type: 'forget', id: 'h9' },
      { type: 'place', group: 'main', hosts: ['h3', 'h2', 'h1'] },
      { type: 'move', range: { from: 'a' }, to: 'main' },
    ];
    for (const layout of requests) expect(changeMap(map, layout).map, layout.type).to.equal(map);
  });

  it('refuses a range over several shards, and names them', () => {
    const map = made(split, step(2, 'switch'), step(2, 'clean'), step(2, 'done'));
    expect(() => changeMap(map, { type: 'move', range: { from: 'a' }, to: ['h1'] })).to.throw('main and shard-2');
  });
});

describe('the map of a service that restores a backup', () => {
  const restore = { ...split, type: 'restore' } as const;
  const restoring = (): ShardMap => ({ ...made(), isRestoring: true });

  it('refuses other moves from the first group', () => {
    expect([codeOf(restoring(), split), codeOf(restoring(), restore)]).to.deep.equal([BUSY, 'none']);
  });

  it('ignores a late request for a shard that has arrived', () => {
    let { map } = changeMap(restoring(), restore);
    const { id } = map.moves[0]!;
    for (const phase of ['switch', 'clean', 'done'] as const) ({ map } = changeMap(map, step(id, phase)));
    expect(changeMap(map, restore).map).to.deep.equal(map);
  });
});
