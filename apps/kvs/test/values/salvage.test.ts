import { rejects } from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { encodeQuery } from '@lolraft/kvs-client';
import { AppFailedError, CorruptionError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import type { WatchedChange } from '../../src/service/watch/watched-change.js';
import { encodeKeys, selectKeys } from '../../src/shards/moved-keys.js';
import { until } from '../process/support/processes.js';
import { put, range } from '../support/requests.js';
import { bytesOf, Replica } from './support.js';

const ALL = { from: '', to: undefined };

async function salvaging(size = 2000): Promise<Replica> {
  const replica = await Replica.start();
  replica.apply(put('bad', 'v'.repeat(size)), put('good', 'v'));
  const checkpoint = await replica.checkpoint();
  for (const file of replica.files) writeFileSync(file, 'x', { flag: 'r+' });
  writeFileSync(path.join(replica.folder, 'salvage'), '');
  await replica.restart(checkpoint);
  return replica;
}

describe('a damaged value, with the file "salvage"', function () {
  this.timeout(60_000);

  it('fails only its reads, until the file is deleted', async () => {
    using replica = await salvaging();
    const read = (): unknown => replica.app.query(encodeQuery(range('bad')));
    expect(read).to.throw(CorruptionError);
    expect(() => encodeKeys(replica.app.store, ALL, 1)).to.throw(CorruptionError);
    expect(selectKeys(replica.app.store, ALL, 1).next).to.equal('good');
    await rejects(bytesOf(replica.app.snapshot()), CorruptionError);
    expect(replica.damage).to.have.length(0);
    rmSync(path.join(replica.folder, 'salvage'));
    expect(read).to.throw(CorruptionError);
    expect(replica.damage).to.have.length(1);
  });

  it('still stops the group at a command that reads it, because peers may apply that', async () => {
    using replica = await salvaging();
    expect(() => replica.apply(put('bad', 'v', true))).to.throw(AppFailedError);
  });

  for (const size of [2000, 200_000])
    it(`ends only the watches that read its ${size} bytes`, async () => {
      using replica = await salvaging(size);
      const hub = new WatchHub(() => replica.app.store);
      const encoder = ({ kv }: WatchedChange): unknown => kv;
      const seen = ['', '', 'good'].map((from) => {
        const events: unknown[] = [];
        hub.begin(
          { bounds: { from, to: undefined }, from: 2 },
          {
            encoder,
            take({ changes, revision }) {
              changes.forEach(encoder);
              events.push(revision);
              return changes.length;
            },
            compacted: () => expect.fail(),
            failed: ({ name }) => void events.push(name),
          },
        );
        return events;
      });
      await until(() => seen.every(({ length }) => length > 0), 'each watch has a result');
      expect(seen).to.deep.equal([['CorruptionError'], ['CorruptionError'], [3]]);
    });
});
