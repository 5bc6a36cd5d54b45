import { RaftClient } from '@lolraft/raft-client';
import { AppError, EntryTooLargeError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { STALE } from '../../src/directory/change-map.js';
import { checkChange } from '../../src/directory/check-change.js';
import { directoryApp, type ShardGroup, type ShardMap } from '../../src/index.js';
import { directoryCodec } from '../../src/directory/directory-app.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { amendMap } from '../../src/recovery/amend-map.js';
import { refusalOf, started, THREE } from '../support/recovery.js';

const IDS = Array.from({ length: 40 }, (_, i) => `shard-${10 + i}`);
const groupsOn = (ids: readonly string[], host: string): Record<string, ShardGroup> =>
  Object.fromEntries(ids.map((id) => [id, { founders: [], hosts: [host], left: [] }]));
const BEFORE: ShardMap = {
  ...{ ...EMPTY_MAP, epoch: 60, id: 'map', first: 'main', directory: 'directory' },
  ...{ hosts: { h1: { address: 'a' }, h2: { address: 'b' } }, groups: groupsOn(['main', ...IDS], 'h2') },
  shards: [{ from: '', group: 'main' }, ...IDS.map((group) => ({ from: group, group }))],
};
const AFTER: ShardMap = {
  ...{ ...BEFORE, epoch: 100, hosts: { h1: { address: 'a' } }, groups: groupsOn([...IDS, 'shard-70'], 'h1') },
  lostMembers: Object.fromEntries(IDS.map((id) => [id, ['h2']])),
  shards: [{ from: '', group: 'shard-70' }, ...BEFORE.shards.slice(2)],
};

/** A directory with entries of at most 1,000 bytes. `maps` gets its map after each entry. */
function directoryWith(beginning: ShardMap, maps: unknown[]): Parameters<typeof amendMap>[0] {
  const app = directoryApp(beginning);
  return {
    write: async (payload) => {
      if (payload.length > 1_000) throw new EntryTooLargeError(payload.length, 1_000);
      checkChange(directoryCodec.command.decode(payload));
      const [value = new Uint8Array()] = await app.apply([{ index: 1, term: 1, time: 0, payload }]);
      maps.push(directoryCodec.answer.decode(await app.query(directoryCodec.query.encode({}))));
      return { value, index: 1 };
    },
  };
}

describe('amendMap', function () {
  this.timeout(120_000);

  it('writes many edits in pieces, and the first one has all shards and groups', async () => {
    const maps: ShardMap[] = [];
    const map = await amendMap(directoryWith(BEFORE, maps), BEFORE, AFTER);
    expect(maps.length).to.be.above(2);
    expect([map, maps.at(-1)]).to.deep.equal([{ ...AFTER, epoch: 99 + maps.length }, map]);
    expect(maps[0]?.shards).to.deep.equal(AFTER.shards);
    expect(maps[0]?.groups).to.have.all.keys(Object.keys(AFTER.groups));
  });

  it('fails if the directory has another map', async () => {
    const failure = await amendMap(directoryWith({ ...BEFORE, epoch: 61 }, []), BEFORE, AFTER).catch((e: unknown) => e);
    expect(failure).to.be.instanceOf(AppError).with.property('appCode', STALE);
  });

  it('lets a recovery end if the map changes meanwhile, and is larger than an entry', async () => {
    const [service, group] = await started(['h3', 'h4', 'h5'], undefined, { maxEntryBytes: 2_048 });
    await using hosts = service;
    for (const key of 'bcdef') await hosts.split(key, THREE);
    await hosts.stop('h4', 'h5');
    await refusalOf(hosts.admin.move({ from: 'x' }, 'main', { timeout: 1 }));
    let isChanged = false;
    const calls: { write(command: Uint8Array, options?: object): Promise<unknown> } = RaftClient.prototype;
    // eslint-disable-next-line @typescript-eslint/unbound-method -- it is called with its `this` below
    const { write } = calls;
    calls.write = async function (command, options) {
      if (!isChanged && Buffer.from(command).includes('"type":"amend"')) {
        isChanged = true;
        await hosts.admin.drain('h5');
      }
      return write.call(this, command, options);
    };
    const { map } = await hosts.admin.recover({ hosts: ['h4', 'h5'] }).finally(() => {
      calls.write = write;
    });
    expect(isChanged).to.equal(true);
    expect(JSON.stringify(map).length).to.be.above(2_048);
    expect(await hosts.admin.map()).to.deep.include({ moves: [], lostMembers: { [group]: ['h4', 'h5'] } });
    expect(await hosts.get('z')).to.equal('second');
  });
});

describe('a change of the map from a newer build', () => {
  it('is refused with a reason, so that its sender can use an older change', () => {
    expect(() => checkChange({ type: 'newer' }))
      .to.throw()
      .with.property('reason', 'UNKNOWN_CHANGE');
  });
});
