import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ProtocolError } from '../../../src/model/errors.js';
import { Outcomes, type Run } from '../../../src/node/feed/outcomes.js';
import { decodeFeedRequest } from '../../../src/node/feed/protocol.js';
import { isStoredOutcomes, loadOutcomes, storeOutcomes } from '../../../src/node/feed/stored-outcomes.js';

const ORIGIN = { index: 0, term: 0, time: 0 };

describe('the stored outcomes of commands', () => {
  it('have the format of cluster version 11', () => {
    const refusal = { appCode: 'FULL', outcome: 'not_applied' } as const;
    const stored = { start: [4, 1, 10], runs: [1, 3, 0, 5, 0, 0, 1, 2, 7, 1], refusals: [refusal] };
    const outcomes = loadOutcomes(stored, { index: 12, term: 3, time: 30 });
    expect(outcomes.runs).to.deep.equal([
      { first: 6, index: 8, term: 1, time: 15, refusal: undefined },
      { first: 9, index: 9, term: 3, time: 22, refusal },
    ]);
    expect(storeOutcomes(outcomes)).to.deep.equal(stored);
    expect([stored, { ...stored, refusals: [] }, null].map(isStoredOutcomes)).to.deep.equal([true, false, false]);
  });

  it('are bounded, and claim nothing about the commands that they leave out', () => {
    const runs = Array.from({ length: 30_000 }, (_, i): Run => {
      const refusal = { appCode: `${'A'.repeat(50)}${i}`, outcome: 'unknown' } as const;
      return { first: i + 1, index: i + 1, term: 1, time: i, refusal };
    });
    const stored = storeOutcomes(new Outcomes(ORIGIN, runs));
    expect(JSON.stringify(stored).length).to.be.below(300_000);
    const loaded = loadOutcomes(stored, ORIGIN);
    expect(loaded.start.index).to.be.above(0);
    expect(loaded.runs).to.deep.equal(runs.slice(loaded.start.index));
  });
});

describe('the request for a feed', () => {
  it('is refused if it is malformed', () => {
    const withHead = (head: string): Uint8Array => Uint8Array.of(head.length, 0, 0, 0, ...Buffer.from(head));
    for (const bytes of [new Uint8Array(), ...['{', '[]', '[null]', '[{"group":"main","length":9}]'].map(withHead)])
      expect(() => decodeFeedRequest(bytes)).to.throw(ProtocolError);
  });
});
