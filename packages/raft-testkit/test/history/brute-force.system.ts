import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import {
  checkLinearizability,
  lockModel,
  mapModel,
  registerModel,
  violationWindow,
  type Model,
  type Operation,
} from '../../src/history/index.js';
import { SimRandom } from '../../src/sim/index.js';
import { lockHistories, mapHistories, registerHistories } from './support/arbitraries.js';
import { everyKeyHasAnOrder, explainedReturns, someOrderExplains, type Item } from './support/brute-force.js';
import { randomLockHistory, randomRegisterHistory } from './support/random-history.js';

const RUNS = 2000;
/** Override for a soak run: `LOL_HISTORY_SEED=7`. */
const SEED = Number(process.env['LOL_HISTORY_SEED'] ?? 1);

function agrees<State extends string | number, Input, Output>(
  name: string,
  model: Model<State, Input, Output>,
  histories: fc.Arbitrary<Operation<Input, Output>[]>,
): void {
  it(`agrees with trying every order, on ${RUNS} histories of a ${name}`, () => {
    const seen = { linearizable: 0, violation: 0 };
    fc.assert(
      fc.property(histories, (operations) => {
        const expected = everyKeyHasAnOrder(model, operations) ? 'linearizable' : 'violation';
        seen[expected]++;
        expect(checkLinearizability(model, operations).type).to.equal(expected);
        // `isRead` is only an optimization.
        const { isRead: _, ...plain } = model;
        expect(checkLinearizability(plain, operations).type).to.equal(expected);
      }),
      { numRuns: RUNS },
    );
    expect(seen.linearizable).to.be.greaterThan(RUNS / 10);
    expect(seen.violation).to.be.greaterThan(RUNS / 10);
  }).timeout(300_000);
}

describe('the linearizability checker', () => {
  agrees('register', registerModel(), registerHistories);
  agrees('map', mapModel(), mapHistories);
  agrees('lock', lockModel(), lockHistories);

  function agreesOnUnknown<State extends string | number, Input, Output>(
    name: string,
    model: Model<State, Input, Output>,
    historyOf: (random: SimRandom) => Operation<Input, Output>[],
    runs: number,
  ): void {
    it(`agrees on ${runs} histories of a ${name} with many unknown outcomes, and on how far they can be explained`, () => {
      const random = new SimRandom(SEED);
      const seen = { linearizable: 0, violation: 0 };
      for (let run = 0; run < runs; run++) {
        const operations = historyOf(random);
        const { explained, returns } = explainedReturns(model, operations);
        const type = explained === returns ? 'linearizable' : 'violation';
        seen[type]++;
        const checkResult = checkLinearizability(model, operations);
        const expected = type === 'linearizable' ? { type } : { type, stuck: explained };
        expect(checkResult, `run ${run} of seed ${SEED}: ${JSON.stringify(operations)}`).to.include(expected);
      }
      expect(seen.linearizable).to.be.greaterThan(runs / 10);
      expect(seen.violation).to.be.greaterThan(runs / 10);
    }).timeout(300_000);
  }
  agreesOnUnknown('register', registerModel(), randomRegisterHistory, 6000);
  agreesOnUnknown('lock', lockModel(), randomLockHistory, 2000);
});

describe('the window of a violation', () => {
  /** Describes states literally, so that the test can replay the window. */
  const model = { ...registerModel(), describeState: String };

  it('has no order from any of its starts, and has one from some start once any needed operation is relaxed', () => {
    let windows = 0;
    const sizes = new Map<number, number>();
    fc.assert(
      fc.property(registerHistories, (operations) => {
        const window = violationWindow(model, operations);
        expect(window === undefined).to.equal(everyKeyHasAnOrder(model, operations));
        if (window === undefined) return;
        windows++;
        const itemsBut = (relaxed: number, done: readonly number[]): Item<any, any>[] =>
          window.operations.flatMap(({ index, needed }, position) =>
            done.includes(position) ? [] : [{ operation: operations[index]!, open: !needed || position === relaxed }],
          );
        const isExplained = (relaxed: number): boolean =>
          window.starts.some(({ state, done }) => someOrderExplains(model, itemsBut(relaxed, done), Number(state)));
        expect(window.starts).to.not.be.empty;
        expect(isExplained(-1)).to.equal(false);
        window.operations.forEach(({ needed }, position) => {
          if (needed) expect(isExplained(position)).to.equal(true);
        });
        const needed = window.operations.filter((operation) => operation.needed).length;
        sizes.set(needed, (sizes.get(needed) ?? 0) + 1);
      }),
      { numRuns: RUNS },
    );
    expect(windows).to.be.greaterThan(RUNS / 10);
    expect(sizes.get(1)).to.be.greaterThan(0);
    expect(sizes.get(2)).to.be.greaterThan(0);
  }).timeout(300_000);
});
