import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  checkLinearizability,
  locksModel,
  mapModel,
  perKey,
  registerModel,
  type Model,
  type Operation,
} from '../../src/history/index.js';
import { SimRandom } from '../../src/sim/index.js';
import { cas, get, lost, put, type RegisterOp } from './support/operations.js';
import { correctHistory, servedKey, servedLock, servedRegister } from './support/correct.js';

/** More for a soak: `LOL_HISTORY_KEYS=100`. */
const KEYS = Number(process.env['LOL_HISTORY_KEYS'] ?? 30);
const OPERATIONS = 1000;
const CLIENTS = 5;
/** Allowed steps per operation. A step takes well under a microsecond for a register, and one or two for a lock. */
const STEPS = 100;

type Keyed<Input> = Input & { readonly key: string };

function histories<Input, Output>(
  of: (random: SimRandom, key: string) => Operation<Input, Output>[],
): Operation<Keyed<Input>, Output>[] {
  const random = new SimRandom(9);
  return Array.from({ length: KEYS }, (_, i) => `k${i}`).flatMap((key) =>
    of(random, key).map((operation) => ({ ...operation, input: { ...operation.input, key } })),
  );
}

/** Tests the histories of all keys, unchanged and with one wrong output for the last key. */
function itDecides<State extends string | number, Input, Output>(
  name: string,
  model: Model<State, Keyed<Input>, Output>,
  of: (random: SimRandom, key: string) => Operation<Input, Output>[],
  falsify: (operation: Operation<Keyed<Input>, Output>) => Output | undefined,
): void {
  it(`decides valid and invalid histories of ${KEYS * OPERATIONS} operations on ${KEYS} ${name} within the step bound`, () => {
    const operations = histories(of);
    expect(operations).to.have.length(KEYS * OPERATIONS);
    const good = checkLinearizability(model, operations);
    expect(good.type).to.equal('linearizable');
    expect(good.steps).to.be.lessThan(STEPS * operations.length);

    const at = operations.findLastIndex((operation) => falsify(operation) !== undefined);
    const wrong = operations.map((operation, i) =>
      i === at ? { ...operation, output: falsify(operation) } : operation,
    );
    const bad = checkLinearizability(model, wrong);
    expect(bad).to.include({ type: 'violation', key: `k${KEYS - 1}` });
    expect(bad.steps).to.be.lessThan(STEPS * operations.length);
  }).timeout(300_000);
}

describe('the linearizability checker, under load', () => {
  itDecides(
    'registers',
    perKey(registerModel()),
    (random) => correctHistory(servedRegister, random, OPERATIONS, CLIENTS),
    ({ input, output }) => (input.type === 'get' && output !== undefined ? { value: -7 } : undefined),
  );
  itDecides(
    'keys of a map',
    mapModel(),
    (random, key) => correctHistory(servedKey(key), random, OPERATIONS, CLIENTS),
    ({ input, output }) => (input.type === 'get' && output !== undefined ? { value: 'none' } : undefined),
  );
  itDecides(
    'locks',
    locksModel(),
    (random) => correctHistory(servedLock, random, OPERATIONS, CLIENTS),
    ({ input, output }) => (input.type === 'owner' && output !== undefined ? { owner: 'nobody' } : undefined),
  );

  it('decides valid and invalid histories with thousands of writes of unknown outcome to one key', () => {
    const operations = correctHistory(servedRegister, new SimRandom(3), 6000, CLIENTS, 0.5);
    expect(operations.filter(({ output }) => output === undefined).length).to.be.greaterThan(2500);
    const expectResult = (history: readonly RegisterOp[], type: string): void => {
      const checkResult = checkLinearizability(registerModel(), history);
      expect(checkResult.type).to.equal(type);
      expect(checkResult.steps).to.be.lessThan(STEPS * history.length);
    };
    expectResult(operations, 'linearizable');
    const reads = operations.filter(({ input, output }) => input.type === 'get' && output !== undefined);
    const last = reads.at(-1);
    const old = reads[reads.length >> 1]?.output;
    for (const output of [{ value: -7 }, old])
      expectResult(
        operations.map((operation) => (operation === last ? { ...operation, output } : operation)),
        'violation',
      );
  }).timeout(300_000);

  describe('with thousands of unknown writes from before, each of which is read once', () => {
    const COUNT = 2000;
    const unknown = Array.from({ length: COUNT }, (_, i) => lost(put('a', i + 1, [i / COUNT, 1])));
    /** A cas fails between two reads, so another write took effect before it. The next read shows which. */
    const seen = Array.from({ length: COUNT }, (_, i) => ((i * 7) % COUNT) + 1).flatMap((value, i) => [
      get('b', value, [4 * i + 2, 4 * i + 3]),
      cas('b', [value, -1], false, [4 * i + 4, 4 * i + 5]),
    ]);
    const checkResult = (more: readonly RegisterOp[]): string =>
      checkLinearizability(registerModel(), [...unknown, ...more]).type;

    it('accepts them', () => {
      expect(checkResult(seen.slice(0, -1))).to.equal('linearizable');
    }).timeout(60_000);

    it('rejects one that shows up twice', () => {
      const end = 4 * COUNT + 2;
      expect(checkResult([...seen.slice(0, -1), get('b', 8, [end, end + 1])])).to.equal('violation');
    }).timeout(60_000);

    it('rejects a failed cas that no remaining write can explain', () => {
      expect(checkResult(seen)).to.equal('violation');
    }).timeout(60_000);
  });
});
