import { readFileSync } from 'node:fs';
import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { changeMap, directoryApp, directoryCodec, EMPTY_MAP, type MapChange, type ShardMap } from '../../src/index.js';

/**
 * The commands of a cluster version, and the map after them. Commit 9881a79 computed that of version 1. Version 4 goes
 * on from it. Never change these files.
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
    for (const version of [1, 4]) {
      const recorded = fixture(version);
      for (const change of recorded.changes) {
        expect(refusal(change, version)).to.equal(undefined);
        map = changeMap(map, change).map;
      }
      expect(JSON.stringify(map)).to.equal(JSON.stringify(recorded.map));
      map = recorded.map;
    }
  });

  it('have no stores before cluster version 4', () => {
    expect(refusal(fixture(4).changes[0], 3)).to.equal('CLUSTER_VERSION');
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
