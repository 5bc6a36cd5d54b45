import { EntryBatch, EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import { ReplayStart } from '../src/archive/replay-start.js';

/** The payload of the entry of `raftctl keep`. */
const KEEP = Uint8Array.of(4, 1, 0, 0, 0, 0, 0, 0, 0);

describe('the index from which the running code replays the log', () => {
  it('moves at keep and at an installed snapshot, but not at a command', () => {
    const start = new ReplayStart(3, 3);
    const after = (index: number, kind: EntryKind): number => {
      start.onApplied(EntryBatch.pack(index, 1, 0, [{ kind, session: 0, sequence: 0, payload: KEEP }]));
      return start.index;
    };
    expect([after(4, EntryKind.Command), after(5, EntryKind.Noop), after(20, EntryKind.Command)]).to.eql([3, 5, 19]);
  });
});
