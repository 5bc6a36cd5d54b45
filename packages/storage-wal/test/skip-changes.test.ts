import { mock } from 'node:test';
import { groupId } from '@lolraft/raft-core';
import { ByteReader, ByteWriter } from '@lolraft/storage-kit';
import { A, bootstrapWrite, entries, N1, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { WalStorage } from '../src/index.js';
import { encodeChange, type GroupChange, skipToGroup } from '../src/log/group-change.js';
import { QUIET } from './support/damaged-store.js';

/** `Required` makes a new field of a change fail here until it can be skipped. */
const FIELDS: Required<Omit<GroupChange, 'group'>> = {
  isRemoved: true,
  snapshot: new Uint8Array(5),
  bounds: { firstIndex: 1, lastIndex: 9, terms: [1, 1, 4, 2] },
  hardState: { term: 2, votedFor: N1 },
  cut: 7,
  entries: { firstIndex: 8, lastIndex: 9, byteLength: 11, terms: [8, 2], isMoved: true },
  firstIndex: 3,
  notes: new Uint8Array(3),
  commitIndex: 6,
};

describe('the changes of other groups in a record', () => {
  afterEach(() => mock.restoreAll());

  it('are skipped with any combination of fields, and with similar names', () => {
    const fields = Object.entries(FIELDS);
    const group = groupId('ab');
    for (let mask = 0; mask < 2 ** fields.length; mask++) {
      const present: Partial<GroupChange> = Object.fromEntries(fields.filter((_, bit) => (mask >> bit) % 2 === 1));
      const writer = new ByteWriter();
      for (const other of ['a', 'abc', 'aa', 'bb']) {
        encodeChange(writer, { ...present, group: groupId(other) });
        writer.raw(new Uint8Array(present.entries?.byteLength ?? 0));
      }
      const start = writer.length;
      encodeChange(writer, { group });
      const reader = new ByteReader(writer.view());
      skipToGroup(reader, group);
      expect(reader.offset).to.equal(start);
      skipToGroup(reader, groupId('absent'));
      expect(reader.isAtEnd).to.equal(true);
      expect(() => skipToGroup(new ByteReader(writer.view(0, start - 1)), group)).to.throw(RangeError);
    }
  });

  it('are not decoded by a read', async function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
    const folder = await temporaryFolder();
    const storage = await WalStorage.open(folder.path, QUIET);
    try {
      const groups = Array.from({ length: 100 }, (_, i) => groupId(`other-${i}`)).toSpliced(50, 0, A);
      await storage.write(groups.map((group) => bootstrapWrite(group)));
      await storage.write(groups.map((group) => ({ group, entries: [entries(1, 2)] })));
      // Each change that is decoded has one name.
      const names = mock.method(ByteReader.prototype, 'name').mock;
      expect((await storage.read(A, 1, 2, Infinity)).count).to.equal(2);
      expect(names.callCount()).to.equal(1);
    } finally {
      await storage.close();
      await folder.remove();
    }
  });
});
