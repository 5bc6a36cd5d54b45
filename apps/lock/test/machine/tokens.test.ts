import { Readable } from 'node:stream';
import { aboveEarlierRestores } from '@lolraft/node/internal';
import { RESTORE_GAP } from '@lolraft/raft-core';
import { positionAt, termAfterRecovery } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { encodeCommand } from '../../src/machine/codec/command-codec.js';
import { LockApp } from '../../src/machine/lock-app.js';
import type { SessionId } from '../../src/machine/model/ids.js';
import { encodeState } from '../../src/machine/snapshot/encode-state.js';
import { restoredState } from '../../src/machine/snapshot/restored-state.js';
import { recoveryCommand } from '../../src/machine/state/recovery.js';

const START = Date.UTC(2027, 0);
const DAY = 86_400_000;
const SESSION = '1'.repeat(32) as SessionId;
const OPEN = encodeCommand({ type: 'openSession', session: SESSION, namespace: 'n', owner: 'o', ttlMs: 10_000 });

/** A backup, or a data directory. */
interface Copy {
  readonly index: number;
  readonly term: number;
  readonly state: readonly Uint8Array[];
}

/** The log of one cluster. Both kinds of recovery keep the index, and take their term from `termAfterRecovery`. */
class History {
  #last = 0;
  readonly #app = new LockApp({ onEvents: (token) => void (this.#last = token) });
  #index = 0;
  #term = 1;

  static async from(copy: Copy, way: 'restore' | 'recovery', now: number): Promise<History> {
    const history = new History();
    const change = aboveEarlierRestores(0, now);
    const isRestore = way === 'restore';
    const index = isRestore ? change.index(copy.index + RESTORE_GAP) : copy.index;
    const read = () => (isRestore ? restoredState(Readable.from(copy.state)) : Readable.from(copy.state));
    await history.#app.install({ index, term: copy.term, time: 0, read });
    history.#index = index;
    history.#term = isRestore ? copy.term : termAfterRecovery(copy.term, now);
    history.#apply(1, recoveryCommand(now).payload);
    return history;
  }

  /** The token of the last command that had events. */
  get last(): number {
    return this.#last;
  }

  /** The token by the fixed gaps alone. */
  get position(): number {
    return positionAt(this.#index, this.#term);
  }

  #apply(entries: number, payload: Uint8Array): void {
    this.#index += entries;
    this.#app.apply([{ index: this.#index, term: this.#term, time: 0, payload }]);
  }

  /** Advances the log, and returns the token of its last command. */
  work(entries: number): number {
    this.#apply(entries, OPEN);
    return this.#app.session(SESSION)!.epoch;
  }

  copy(): Copy {
    const state = Array.from(encodeState(this.#app.store.clone()), (piece) => Uint8Array.from(piece));
    return { index: this.#index, term: this.#term, state };
  }
}

const way = fc.constantFrom('restore', 'recovery');

describe('the tokens of the lock service', () => {
  it('rise with each restore or recovery, from any earlier copy', async () => {
    const ms = fc.oneof(fc.integer({ min: 1, max: 1_000 }), fc.integer({ min: 1, max: 1_000 * DAY }));
    const step = fc.record({ way, from: fc.nat(), ms, perMs: fc.integer({ min: 1, max: 999 }) });
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 2, maxLength: 25 }), async (steps) => {
        let [now, history] = [START, new History()];
        const copies = [history.copy()];
        for (const each of steps) {
          const highest = history.work(each.ms * each.perMs);
          copies.push(history.copy());
          now += each.ms;
          history = await History.from(copies[each.from % copies.length]!, each.way, now);
          expect(history.last).to.be.within(highest + 1, Number.MAX_SAFE_INTEGER);
          copies.push(history.copy());
        }
      }),
    );
  });

  it('rise above those of the cluster that the copy is from, and stay safe integers, with wrong clocks', async () => {
    // With these dates, clocks stand still, go back by days or decades, or are far ahead.
    const now = fc.constantFrom(0, START, START + DAY, START + 1_000 * DAY, 8e15);
    const step = fc.record({ way, now, lost: fc.integer({ min: 1, max: 1e9 }) });
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 2, maxLength: 25 }), async (steps) => {
        let history = new History();
        for (const each of steps) {
          const copy = history.copy();
          const highest = history.work(each.lost);
          history = await History.from(copy, each.way, each.now);
          expect(history.last).to.be.within(Math.max(highest + 1, history.position), 2 ** 53 - 2 ** 51);
        }
      }),
    );
  });

  it('are never below the index, which an operator may have set above the clock', async () => {
    const history = await History.from({ ...new History().copy(), index: 2 ** 52 }, 'restore', START);
    expect(history.last).to.equal(history.position);
  });
});
