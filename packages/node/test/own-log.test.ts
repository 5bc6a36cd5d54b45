import { EntryBatch, EntryKind, type RaftGroup } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { type EntryId, isSameEntry, tagOf } from '../src/archive/entry-id.js';
import { LogTail } from '../src/archive/log-tail.js';
import { OwnLog } from '../src/archive/own-log.js';

describe('the entry that binds an object of the archive to a log', () => {
  const { random } = Math;
  afterEach(() => void (Math.random = random));

  /** The entry that a clone commits. All clones have the same index, term and log time: only `drawn` differs. */
  function entryOfClone(drawn: number): Promise<EntryId> {
    Math.random = () => drawn;
    const tail = new LogTail();
    const session = (_operation: string, id: number): Promise<{ index: number }> => {
      const entry = { kind: EntryKind.Session, session: id, sequence: 0, payload: new Uint8Array() };
      tail.add(EntryBatch.pack(7, 2, 1_000, [entry]), 0);
      return Promise.resolve({ index: 7 });
    };
    return new OwnLog({ session } as unknown as RaftGroup, tail).newEntry(new AbortController().signal);
  }

  it('differs between clones that are alike in all else', async () => {
    const [first, second] = [await entryOfClone(0.25), await entryOfClone(0.75)];
    expect(isSameEntry(first, await entryOfClone(0.25))).to.equal(true);
    expect(isSameEntry(first, second)).to.equal(false);
    expect(tagOf(first)).not.to.equal(tagOf(second));
  });
});
