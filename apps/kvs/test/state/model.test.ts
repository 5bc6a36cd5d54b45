import type { Command, Query } from '@lolraft/kvs-client';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { findFault } from '../../src/machine/state/check.js';
import { digest } from '../../src/machine/state/digest.js';
import { runQuery, runKeyQuery, execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import * as arbitrary from '../support/arbitraries.js';
import { runs } from '../support/load.js';
import { comparable, Model } from '../support/model.js';

type Step = { readonly command: Command } | { readonly query: Query } | { readonly clone: true };

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 5, arbitrary: fc.record({ command: arbitrary.command }) },
  { weight: 4, arbitrary: fc.record({ query: arbitrary.query }) },
  { weight: 1, arbitrary: fc.constant({ clone: true as const }) },
);

describe('the store, against a model of it', function () {
  this.timeout(300_000);

  it('responds to commands and queries as the model does, and leaves clones unchanged', () => {
    const seen = new Map<string, number>();
    const count = (what: string) => seen.set(what, (seen.get(what) ?? 0) + 1);
    const histories = fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
      const store = Store.empty();
      const model = new Model();
      const clones: { readonly clone: Store; readonly digest: string }[] = [];
      for (const [at, one] of steps.entries()) {
        const position = { index: at + 2, term: 1 };
        if ('clone' in one) {
          const clone = store.clone();
          clones.push({ clone, digest: digest(clone) });
        } else if ('query' in one) {
          const response = comparable(runQuery(store, one.query));
          expect(response).to.deep.equal(model.query(one.query));
          count(`query ${outcome(response)}`);
          const quick = runKeyQuery(store, one.query);
          if (quick !== undefined) {
            expect(comparable(quick)).to.deep.equal(response);
            count('query of one key');
          }
        } else if (findFault(one.command) !== undefined) {
          const before = digest(store);
          expect(execute(store, one.command).result).to.include({ type: 'failure', code: 'INVALID' });
          expect(digest(store)).to.equal(before);
          count('conflict');
        } else {
          const command = withEpochs(one.command, model);
          const response = comparable(execute(store, command, position));
          expect(response).to.deep.equal(model.execute(command, position));
          count(`${one.command.type} ${outcome(response)}`);
        }
      }
      for (const { clone, digest: then } of clones) expect(digest(clone)).to.equal(then);
    });
    const wanted = [
      ...['query range', 'query txn', 'query COMPACTED', 'query FUTURE_REVISION', 'put put', 'conflict'],
      ...['deleteRange deleteRange', 'txn txn', 'txn COMPACTED', 'txn FUTURE_REVISION', 'setRetention setRetention'],
      ...['guarded put', 'guarded STALE_TOKEN', 'compact compact', 'compact COMPACTED', 'compact FUTURE_REVISION'],
      ...['put LEASE_NOT_FOUND', 'put KEY_NOT_FOUND', 'txn LEASE_NOT_FOUND', 'query lease', 'query leases'],
      'query of one key',
      ...['leaseGrant leaseGrant', 'leaseGrant LEASE_EXISTS', 'leaseRevoke leaseRevoke', 'leaseExpire leaseExpire'],
    ];
    const untried = () => wanted.filter((what) => (seen.get(what) ?? 0) <= 5);
    // Some outcomes are rare, so the test continues until each has occurred.
    fc.assert(histories, runs(200));
    const { seed = 0 } = fc.readConfigureGlobal();
    for (let more = 1; more <= 50 && untried().length > 0; more++)
      fc.assert(histories, { numRuns: 100, seed: seed + more });
    expect(untried()).to.deep.equal([]);
  });
});

function withEpochs(command: Command, model: Model): Command {
  if (command.type !== 'leaseExpire') return command;
  const leases = command.leases.map(({ id, epoch }) => ({ id, epoch: epoch === 1 ? model.epochOf(id) : epoch }));
  return { ...command, leases };
}

function outcome(response: unknown): string {
  const { result } = response as { result: { type: string; code?: string } };
  return result.code ?? result.type;
}
