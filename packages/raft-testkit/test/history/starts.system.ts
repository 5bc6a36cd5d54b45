import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { registerModel } from '../../src/history/index.js';
import { isOpen } from '../../src/history/model.js';
import { Search } from '../../src/history/search.js';
import { registerHistories } from './support/arbitraries.js';
import type { RegisterOp } from './support/operations.js';

const RUNS = 3000;

/** A state, and the operations that have taken effect, as bits. */
interface Configuration {
  readonly state: number;
  readonly done: number;
}

const nameOf = ({ state, done }: Configuration): string => `${state}/${done}`;
const bits = (operations: readonly number[]): number => operations.reduce((all, i) => all | (1 << i), 0);

/** All configurations reachable from `begin` by operations called up to `time`. */
function reachableFrom(
  operations: readonly RegisterOp[],
  time: number,
  begin: readonly Configuration[],
): Map<string, Configuration> {
  const model = registerModel();
  const found = new Map(begin.map((configuration) => [nameOf(configuration), configuration]));
  for (const { state, done } of found.values()) {
    const left = operations.flatMap((operation, i) => ((done & (1 << i)) === 0 ? [{ ...operation, i }] : []));
    const limit = Math.min(time, ...left.filter((operation) => !isOpen(operation)).map(({ returned }) => returned));
    for (const { i, input, output, called } of left) {
      if (called > limit) continue;
      const next = model.step(state, input, output);
      if (next === undefined) continue;
      const configuration = { state: next, done: done | (1 << i) };
      if (!found.has(nameOf(configuration))) found.set(nameOf(configuration), configuration);
    }
  }
  return found;
}

/** Normalizes `done` to the earliest of equivalent open operations, because the search only counts them. */
function withEarliest(operations: readonly RegisterOp[], done: number): number {
  const open = operations.flatMap((operation, i) => (isOpen(operation) ? [i] : []));
  const nameAt = (i: number): string => JSON.stringify(operations[i]!.input);
  let settled = done;
  for (const name of new Set(open.map(nameAt))) {
    const group = open.filter((i) => nameAt(i) === name).sort((a, b) => operations[a]!.called - operations[b]!.called);
    const spent = group.filter((i) => (done & (1 << i)) !== 0).length;
    settled = (settled & ~bits(group)) | bits(group.slice(0, spent));
  }
  return settled;
}

describe('a search that has failed', () => {
  it('reports exactly the possible configurations before each return', () => {
    let checked = 0;
    fc.assert(
      fc.property(registerHistories, (operations) => {
        const search = new Search(registerModel(), operations, { detail: 'exact' });
        if (search.run(Infinity) !== 'violation') return;
        const open = bits(operations.flatMap((operation, i) => (isOpen(operation) ? [i] : [])));
        const reads = bits(
          operations.flatMap(({ input, output }, i) =>
            output !== undefined && registerModel().isRead?.(input, output) === true ? [i] : [],
          ),
        );
        for (let position = 0; position <= search.passed; position++) {
          const time = operations[search.returns[position]!]!.returned;
          const returnedBefore = bits(search.returns.slice(0, position));
          const possible = [...reachableFrom(operations, time, [{ state: 0, done: 0 }]).values()].filter(
            ({ done }) => (done & returnedBefore) === returnedBefore,
          );
          const starts = search
            .startsAt(position)
            .map(({ state, done }) => ({ state, done: returnedBefore | bits(done) }));
          const known = reachableFrom(operations, time, starts);
          for (const configuration of known.values()) expect(possible).to.deep.include(configuration);
          for (const { state, done: all } of possible) {
            const done = withEarliest(operations, all);
            // Matches with the same operations done, with more reads, or with fewer open operations.
            const isKnown = [...known.values()].some(
              (configuration) =>
                configuration.state === state &&
                (withEarliest(operations, configuration.done) & ~done & ~reads) === 0 &&
                (done & ~configuration.done & ~open) === 0,
            );
            expect(isKnown, `${nameOf({ state, done })} before return ${position}`).to.equal(true);
          }
          checked++;
        }
      }),
      { numRuns: RUNS },
    );
    expect(checked).to.be.greaterThan(RUNS / 2);
  }).timeout(300_000);
});
