import { EntryBatch, EntryKind, type GroupWrite, groupId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkTruncation } from '../../src/sim/checks/disk-checks.js';
import { Ledger } from '../../src/sim/checks/ledger.js';
import type { GroupImage } from '../../src/sim/storage/disk-image.js';
import { Kernel } from '../../src/sim/kernel/kernel.js';

/** Entry 1 is of term 4, and the leader of term 6 has committed it. A node in `term` removes it. */
function violationIn(term: number, refusedInTerm?: number, write: Partial<GroupWrite> = {}): string | undefined {
  const kernel = new Kernel(1);
  const ledger = new Ledger('main', kernel);
  ledger.commits(4, 6);
  const image = {
    lastIndex: 1,
    termAt: () => 4,
    refusedInTerm,
    state: { hardState: { term } },
  } as unknown as GroupImage;
  checkTruncation(ledger, 'n1', image, { group: groupId('main'), truncateFrom: 1, ...write });
  return kernel.violation?.rule;
}

describe('the check of truncations', () => {
  it('reports the removal of a committed entry, from the term of its commit on', () => {
    expect([violationIn(6), violationIn(7), violationIn(7, 6)]).to.deep.equal([
      'durability',
      'durability',
      'durability',
    ]);
  });

  it('lets a node in an earlier term follow a deposed leader that lacks the entry', () => {
    expect(violationIn(5)).to.equal(undefined);
    expect(violationIn(6, 5), 'a full disk has delayed the write').to.equal(undefined);
  });

  it('uses the term of the replacing entries if the write also stores a later term', () => {
    const by = (term: number) => ({
      hardState: { term: 7, votedFor: undefined },
      entries: [
        EntryBatch.pack(1, term, 0, [{ kind: EntryKind.Command, session: 0, sequence: 0, payload: new Uint8Array(1) }]),
      ],
    });
    expect([violationIn(4, undefined, by(5)), violationIn(4, undefined, by(7))]).to.deep.equal([
      undefined,
      'durability',
    ]);
  });
});
