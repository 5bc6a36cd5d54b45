import { readFileSync } from 'node:fs';
import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { changeMap, directoryApp, type MapChange, type ShardMap } from '../../src/index.js';
import { directoryCodec } from '../../src/directory/directory-app.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';

/**
 * The commands of a cluster version, and the map after them. Commit 9881a79 computed that of version 1. Each later
 * version goes on from the one before. Never change these files.
 */
function fixture(version: number): { readonly changes: readonly MapChange[]; readonly map: ShardMap } {
  const file = new URL(`../../../test/directory/fixtures/version-${version}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')) as ReturnType<typeof fixture>;
}

function refusal(change: unknown, clusterVersion: number): string | undefined {
  try {
    directoryApp().validate?.(directoryCodec.command.encode(change as MapChange), { clusterVersion });
    return undefined;
  } catch (error) {
    if (error instanceof RaftError) return error.code;
    throw error;
  }
}

describe('the formats of the map of shards', () => {
  it('give the recorded maps, byte for byte', () => {
    let map = EMPTY_MAP;
    for (const version of [1, 4, 5]) {
      const recorded = fixture(version);
      for (const change of recorded.changes) {
        expect(refusal(change, version)).to.equal(undefined);
        map = changeMap(map, change).map;
      }
      expect(JSON.stringify(map)).to.equal(JSON.stringify(recorded.map));
      map = recorded.map;
    }
  });

  it('have no command with a wrong or missing field, and a replica goes on after one that is in its log', async () => {
    const wrong = [undefined, null, 1.5, {}, [[]]];
    for (const change of [1, 4, 5].flatMap((version) => fixture(version).changes))
      for (const name of Object.keys(change))
        for (const value of wrong) {
          const damaged = { ...change, [name]: value };
          const payload = directoryCodec.command.encode(damaged);
          const apply = () => directoryApp(fixture(5).map).apply([{ payload, index: 1, time: 0 }] as never);
          const code = refusal(damaged, 5);
          expect(code, JSON.stringify(damaged)).to.be.oneOf([undefined, 'INVALID_ARGUMENT']);
          if (value === null && name !== 'store') expect(code, JSON.stringify(damaged)).to.equal('INVALID_ARGUMENT');
          // An unknown type may be of a newer build, and has to stop the replica.
          if (name !== 'type' && name !== 'change') expect(await apply()).to.have.length(1);
        }
    expect(refusal({ type: 'move', range: {}, to: ['h1'] }, 5)).to.equal('INVALID_ARGUMENT');
  });

  it('have no command with stores that a replica could not read', () => {
    const change = { type: 'host', id: 'h1', address: 'mem:h1' };
    const commands = [
      { stores: {} },
      { change },
      { change, stores: null },
      { change, stores: { h1: 1 } },
      { change: { type: 'other' }, stores: {} },
    ];
    for (const command of commands) expect(refusal({ type: 'withStores', ...command }, 4)).to.equal('INVALID_ARGUMENT');
  });
});
