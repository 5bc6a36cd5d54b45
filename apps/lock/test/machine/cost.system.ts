import { newTree } from '@lolraft/app/parts';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import type { LockApp, Want } from '../../src/index.js';
import { MAX_EXPIRY_BATCH } from '../../src/machine/index.js';
import { fill, WAITERS_OF_EACH } from './support/large.js';
import { expectType, sessionId, type World } from './support/world.js';

/** The number of sessions: large enough that one step per session or per waiter would show. */
const SESSIONS = 2_000;

const mutex: Want = { kind: 'mutex' };

/** Counts tree steps: each lookup, each change, and each entry iterated. */
let steps = 0;

type Method = (...values: unknown[]) => unknown;
const prototype = Object.getPrototypeOf(newTree(() => 0)) as Record<string, Method>;
const originals = new Map<string, Method>();

function count(): void {
  for (const name of ['get', 'has', 'set', 'delete', 'nextHigherPair', 'nextLowerPair', 'getRange']) {
    const original = prototype[name] as Method;
    originals.set(name, original);
    prototype[name] = function (this: unknown, ...values: unknown[]): unknown {
      const result = original.apply(this, values);
      steps += 1 + (Array.isArray(result) && name === 'getRange' ? result.length : 0);
      return result;
    };
  }
  // A full scan counts as one step per entry.
  const entries = prototype['entries'] as Method;
  originals.set('entries', entries);
  prototype['entries'] = function (this: { size: number }, ...values: unknown[]): unknown {
    steps += this.size;
    return entries.apply(this, values);
  };
}

function stepsOf(run: () => void): number {
  steps = 0;
  run();
  return steps;
}

describe('the lock machine with two thousand sessions and ten thousand waiters', function () {
  this.timeout(300_000);
  let world: World;

  beforeEach(function () {
    world ??= fill(SESSIONS);
    count();
  });

  afterEach(() => {
    for (const [name, original] of originals) prototype[name] = original;
  });

  it('holds them', () => {
    expect(world.query({ type: 'namespace', namespace: 'ns' })).to.include({
      sessions: SESSIONS + 1,
      waiters: SESSIONS * WAITERS_OF_EACH,
    });
  });

  it('takes a bounded number of steps for each command', () => {
    // A command takes as many steps as in an empty state, apart from tree depth, which is not counted.
    const few = 150;
    const last = SESSIONS;
    expect(stepsOf(() => expectType(world.open(last + 1), 'opened'))).to.be.below(few);
    expect(stepsOf(() => expectType(world.acquire(last + 1, 1, 'new', mutex), 'granted'))).to.be.below(few);
    expect(stepsOf(() => expectType(world.acquire(last + 1, 2, 'm0', mutex), 'queued'))).to.be.below(few);
    expect(stepsOf(() => expectType(world.acquire(last + 1, 2, 'm0', mutex), 'queued'))).to.be.below(few);
    expect(stepsOf(() => expectType(world.cancel(last + 1, 2), 'cancelled'))).to.be.below(few);
    expect(stepsOf(() => expectType(world.release(last + 1, 1), 'released'))).to.be.below(few);
    expect(stepsOf(() => world.check('m0', 5))).to.be.below(few);
    expect(stepsOf(() => world.query({ type: 'object', namespace: 'ns', name: 'm0', limit: 3 }))).to.be.below(few);
    expect(stepsOf(() => world.query({ type: 'objects', namespace: 'ns', after: '', limit: 3 }))).to.be.below(few);
  });

  it('ends sessions at a cost proportional to their holds and waiters', () => {
    const each = 40 * (WAITERS_OF_EACH + 2);
    expect(stepsOf(() => expectType(world.close(1_000), 'closed'))).to.be.below(each);
    const batch = Array.from({ length: MAX_EXPIRY_BATCH }, (_, i) => 1_100 + i);
    expect(stepsOf(() => expectType(world.expire(batch), 'expired'))).to.be.below(MAX_EXPIRY_BATCH * each);
    expect(world.app.session(sessionId(1_100))).to.equal(undefined);
  });

  it('takes a snapshot view without tree steps, and the view does not change', () => {
    const read = (view: ReturnType<LockApp['snapshot']>): Buffer =>
      Buffer.concat([...(view.read() as Iterable<Uint8Array>)]);
    const before = read(world.app.snapshot());
    let view = world.app.snapshot();
    expect(stepsOf(() => (view = world.app.snapshot()))).to.equal(0);
    for (let n = 1; n <= 100; n++) world.close(n);
    expect(read(view).equals(before)).to.equal(true);
    expect(read(world.app.snapshot()).equals(before)).to.equal(false);
  });
});
