import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Epochs, HistoryViolation } from '../src/load/epochs.js';
import { LeaseTracker } from '../src/load/lease-tracker.js';
import { checkLocalRead } from '../src/load/local-reads.js';
import { LastValues } from '../src/load/last-values.js';
import type { MapOperation } from '../src/load/map-operation.js';
import { ObservedChanges } from '../src/load/observed-changes.js';
import { checkWriteCount } from '../src/load/write-count.js';
import { checkOwners, checkMatchesMap, type OwnershipReport } from '../src/shards/owners.js';

const put = (value: string, called: number, returned: number): MapOperation => ({
  input: { type: 'put', key: 'k', value },
  output: {},
  called,
  returned,
});
const get = (value: string | null, called: number, returned: number): MapOperation => ({
  input: { type: 'get', key: 'k' },
  output: { value },
  called,
  returned,
});

function record(epochs: Epochs, epoch: number, ...operations: readonly MapOperation[]): void {
  for (const operation of operations) {
    epochs.begin(epoch);
    epochs.end(epoch, operation);
  }
}

describe('the checks of a run', () => {
  it('an epoch is checked, and forgotten, once it is over and its last call has returned', () => {
    const epochs = new Epochs();
    record(epochs, 0, put('a', 0, 1), get('a', 2, 3));
    epochs.begin(0);
    epochs.next();
    epochs.check();
    expect(epochs.checked, 'a call is open').to.equal(0);
    epochs.end(0, undefined);
    epochs.check();
    expect(epochs.checked).to.equal(2);
    expect(() => {
      epochs.end(0, undefined);
    }).to.throw(/over/);
  });

  it('the current epoch is not checked yet', () => {
    const epochs = new Epochs();
    record(epochs, 0, put('a', 0, 1), get(null, 2, 3));
    epochs.check();
    expect(epochs.checked).to.equal(0);
  });

  it('a stale read, and a write that took effect twice, are found and drawn', () => {
    for (const history of [
      [put('a', 0, 1), get(null, 2, 3)],
      [put('a', 0, 1), put('b', 2, 3), get('b', 4, 5), get('a', 6, 7)],
    ]) {
      const epochs = new Epochs();
      record(epochs, 0, ...history);
      epochs.next();
      expect(() => {
        epochs.check();
      })
        .to.throw(HistoryViolation, /no order/)
        .with.property('operations')
        .that.has.length(history.length);
    }
  });

  it('an acknowledged write that has vanished by the end is found', () => {
    const last = new LastValues();
    const swap = (value: string, done: boolean, called: number): MapOperation => ({
      input: { type: 'cas', key: 'swapped', expected: null, value },
      output: { done },
      called,
      returned: called + 1,
    });
    const lost: MapOperation = { ...put('unknown', 1, Infinity), output: undefined };
    last.learn([
      put('first', 0, 2),
      put('second', 3, 5),
      put('beside it', 4, 9),
      swap('a', true, 1),
      swap('b', false, 3),
    ]);
    expect(last.keys).to.have.members(['k', 'swapped']);
    for (const value of ['second', 'beside it']) last.check('k', value);
    last.check('swapped', 'a');
    expect(() => last.check('k', 'first')).to.throw(
      'k holds first at the end, and second or beside it was written last',
    );
    expect(() => last.check('k', null)).to.throw(/k holds nothing/);
    expect(() => last.check('swapped', 'b')).to.throw(/a was written last/);
    last.learn([put('first', 0, 2), lost, put('second', 3, 5)]);
    for (const value of ['second', 'unknown']) last.check('k', value);
    expect(() => last.check('k', 'first')).to.throw(/holds first/);
    last.learn([lost]);
    for (const value of [null, 'unknown']) last.check('k', value);
  });

  it('a write that was lost, or took effect twice, is found by the count of its key', () => {
    const count = { key: 'k', acknowledged: 5, unknown: 1 };
    for (const changes of [5, 6]) checkWriteCount(count, changes);
    for (const changes of [4, 7]) expect(() => checkWriteCount(count, changes)).to.throw(/k had 5 writes acknowledged/);
  });

  it('a key that two groups serve is found, but a key that is moving is accepted', () => {
    const [low, high, all] = [{ from: '', to: 'm' }, { from: 'm' }, { from: '' }];
    const has = (group: string, last: number, ...held: OwnershipReport['held']): OwnershipReport => ({
      group,
      last,
      held,
    });
    checkOwners([has('a', 1, low), has('b', 1, high)], [has('a', 1, low), has('b', 1, high)]);
    // The keys from m on moved from a to b between two reports.
    checkOwners([has('a', 2, all), has('b', 2, high)], [has('a', 2, low), has('b', 2, high)]);
    // They move back to a, and b knows of that next move.
    checkOwners([has('a', 2, low), has('b', 2, high)], [has('a', 3, all), has('b', 3)]);
    checkOwners([has('a', 2, all), has('b', 2, high)], [has('a', 2, all)]);
    const twice = [has('a', 2, all), has('b', 2, high)];
    expect(() => checkOwners(twice, twice)).to.throw('a and b both serve the keys from "m" to the end');
  });

  it('a key that no group or the wrong group serves at the end is found', () => {
    const map = {
      shards: [
        { from: '', group: 'a' },
        { from: 'm', group: 'b' },
      ],
    };
    const has = (group: string, ...held: OwnershipReport['held']): OwnershipReport => ({ group, last: 1, held });
    const a = has('a', { from: '', to: 'm' });
    checkMatchesMap(map, [a, has('b', { from: 'm' })]);
    for (const reports of [[a], [a, has('b', { from: 'n' })], [a, has('b'), has('c', { from: 'm' })]])
      expect(() => checkMatchesMap(map, reports)).to.throw('b does not serve the keys from "m" to the end');
    expect(() => checkMatchesMap(map, [a, has('b', { from: 'k' })])).to.throw(/both serve the keys from "k" to "m"/);
  });

  it('a local read older than its minIndex is found', () => {
    const found = (version: number) => ({
      key: new Uint8Array(),
      value: new Uint8Array(),
      createRevision: 1,
      modRevision: 1,
      version,
      lease: 0,
    });
    const own = { count: 3, index: 40 };
    checkLocalRead('c', own, 40, found(3));
    checkLocalRead('c', own, 99, found(5));
    for (const [index, kv] of [
      [39, found(3)],
      [40, found(2)],
      [40, undefined],
    ] as const)
      expect(() => {
        checkLocalRead('c', own, index, kv);
      }).to.throw(/local read/);
  });

  it('a key that vanishes before its lease has ended, or without the others, is found', () => {
    const tracker = new LeaseTracker(true);
    let isOver = false;
    tracker.attach('lease 1', ['a', 'b'], () => isOver);
    expect(() => tracker.deleted('a', 7)).to.throw(/lease 1 is alive/);
    isOver = true;
    tracker.deleted('a', 7);
    tracker.deleted('of no lease', 8);
    tracker.deleted('b', 7);
    expect(() => tracker.deleted('b', 8)).to.throw(/at revision 7, and b at 8/);
  });

  it('an acknowledged change that a watch does not deliver is found', () => {
    const observed = new ObservedChanges();
    observed.put(5, 'k', 'v');
    observed.watched({ name: 'w1', first: 4, last: 5, changes: [{ revision: 5, key: 'k', value: 'v' }] });
    observed.check();
    observed.watched({ name: 'w2', first: 4, last: 6, changes: [] });
    expect(() => observed.check()).to.throw(/w2 missed revision 5: k = v/);
  });
});
