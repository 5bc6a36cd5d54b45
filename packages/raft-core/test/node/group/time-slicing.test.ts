import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';
import { EntryBatch } from '../../../src/model/entry-batch.js';
import { EntryKind } from '../../../src/model/entry.js';
import { AppFailedError, type RaftError } from '../../../src/model/errors.js';
import { DEFAULT_GROUP_SETTINGS } from '../../../src/model/group-settings.js';
import { Applier } from '../../../src/node/group/applier.js';
import { GroupReads, type ReadDeps } from '../../../src/node/group/group-reads.js';
import { DEFAULT_HOST_LIMITS } from '../../../src/node/limits.js';
import type { ReadOptions } from '../../../src/node/calls/call-options.js';
import type { RaftApp, Steps } from '../../../src/ports/app.js';
import { SessionTable } from '../../../src/sessions/session-table.js';

/** A slice of a turn, in milliseconds. */
const SLICE = 10;
const payload = new Uint8Array([1]);

let now: number;
/** Steps that the app has done. */
let steps: number;
beforeEach(() => {
  now = 1_000;
  steps = 0;
});

/** Work of so many steps, each of a millisecond. */
function* work<T>(count: number, result: T): Steps<T> & Iterable<undefined> {
  for (let i = 1; i < count; i++) {
    now++;
    steps++;
    yield;
  }
  now++;
  steps++;
  return result;
}

const clock = {
  now: () => now,
  random: () => 0.5,
  setTimer: () => ({ cancel: () => undefined }),
  defer: () => undefined,
};

describe('time-sliced reads', () => {
  let awake: boolean;
  const applier = { applied: 0, busy: false };

  function readsOf(app: Partial<RaftApp>): GroupReads {
    awake = false;
    Object.assign(applier, { applied: 0, busy: false });
    const events = { isWatched: () => false, emit: () => undefined };
    const deps = {
      group: 'main',
      host: { now: () => now, clock, limits: DEFAULT_HOST_LIMITS, events },
      app,
      consensus: { state: { leader: undefined } },
      applier,
      comparison: { refusal: undefined, isVerifying: false },
      wake: () => (awake = true),
    };
    return new GroupReads(deps as unknown as ReadDeps);
  }

  /** Starts reads. Returns the list of their results, in order of completion. */
  function startReads(reads: GroupReads, names: readonly string[], options: ReadOptions = {}): string[] {
    const ended: string[] = [];
    for (const name of names) {
      const level = { type: 'local', minIndex: 1 } as const;
      reads.read(new TextEncoder().encode(name), { level, ...options }, undefined, {
        room: () => options.room?.(),
        resolve: () => void ended.push(name),
        reject: ({ code }) => void ended.push(`${name} ${code}`),
      });
    }
    return ended;
  }

  /** Runs one turn of the host, and returns the time that the reads took. */
  async function turn(reads: GroupReads): Promise<number> {
    const begun = now;
    awake = false;
    reads.answer();
    const taken = now - begun;
    await new Promise((resolve) => setImmediate(resolve));
    return taken;
  }

  const nameOf = (request: Uint8Array): string => new TextDecoder().decode(request);

  it('continue in order in later turns if too many are ready at once', async () => {
    const reads = readsOf({
      query: () => {
        now += 4;
        return payload;
      },
    });
    const names = Array.from({ length: 20 }, (_, i) => String(i));
    const ended = startReads(reads, names);
    applier.applied = 1;
    let turns = 0;
    do {
      expect(await turn(reads)).to.be.within(1, SLICE + 4);
      turns++;
    } while (awake);
    expect(ended).to.deep.equal(names);
    expect(turns).to.equal(Math.ceil(20 / 3));
  });

  it('run a slow query in steps while quick ones are served', async () => {
    const reads = readsOf({ queryInSteps: (request) => work(nameOf(request) === 'long' ? 100 : 1, payload) });
    const ended = startReads(reads, ['long', 'quick']);
    applier.applied = 1;
    expect(await turn(reads)).to.be.at.most(2 * SLICE);
    expect(ended).to.deep.equal(['quick']);
    // Applying between its steps does not block the query.
    applier.busy = true;
    for (let turns = 0; awake && turns < 20; turns++) expect(await turn(reads)).to.be.at.most(SLICE);
    expect(ended).to.deep.equal(['quick', 'long']);
    expect(steps).to.equal(101);
  });

  it('stop working on a read that has timed out', async () => {
    const reads = readsOf({ queryInSteps: () => work(100, payload) });
    const ended = startReads(reads, ['long'], { timeout: 20 });
    startReads(reads, ['patient'], { level: { type: 'local', minIndex: 99 } });
    applier.applied = 1;
    await turn(reads);
    const done = steps;
    now = 1_020;
    reads.expire(now);
    await turn(reads);
    expect(ended).to.deep.equal(['long DEADLINE_EXCEEDED']);
    expect(awake).to.equal(false);
    expect([steps, reads.count]).to.deep.equal([done, 1]);
  });

  for (const how of ['timed out', 'failed'])
    it(`let the app release the view of the only read, if that has ${how}`, async () => {
      let released = 0;
      const reads = readsOf({
        *queryInSteps() {
          try {
            return yield* work(100, payload);
          } finally {
            released++;
          }
        },
      });
      startReads(reads, ['long'], { timeout: 20 });
      applier.applied = 1;
      await turn(reads);
      if (how === 'timed out') reads.expire(1_020);
      else reads.failAll(() => new AppFailedError(1, 'stopped'));
      await turn(reads);
      expect(released).to.equal(1);
    });

  it('query the app only once there is no backpressure', async () => {
    let drain: (() => void) | undefined;
    let callCount = 0;
    const reads = readsOf({ query: () => (callCount++, payload) });
    const full = new Promise<void>((resolve) => (drain = resolve));
    let isFull = true;
    const ended = startReads(reads, ['one'], { room: () => (isFull ? full : undefined) });
    applier.applied = 1;
    await turn(reads);
    expect([callCount, reads.count]).to.deep.equal([0, 1]);
    isFull = false;
    drain?.();
    await new Promise((resolve) => setImmediate(resolve));
    expect(awake).to.equal(true);
    await turn(reads);
    expect([callCount, reads.count, ...ended]).to.deep.equal([1, 0, 'one']);
  });
});

describe('time-sliced applying', () => {
  const command = { kind: EntryKind.Command, session: 0, sequence: 0, payload };
  const batch = EntryBatch.pack(5, 1, 0, [command, command]);

  function applierOf(applyInSteps: NonNullable<RaftApp['applyInSteps']>) {
    const reported: { again: boolean; batches: number; failure: RaftError | undefined } = {
      again: false,
      batches: 0,
      failure: undefined,
    };
    const never = (): never => {
      throw new Error('unexpected unsliced call');
    };
    const applier = new Applier(
      {
        app: { apply: never, applyInSteps, query: () => payload, install: () => undefined },
        clock,
        maxApplyBytes: 1000,
        entries: () => batch,
        onApplied: () => undefined,
        onBatch: () => reported.batches++,
        again: () => (reported.again = true),
        onFailed: (error) => (reported.failure = error),
      },
      4,
      0,
      new SessionTable(DEFAULT_GROUP_SETTINGS),
    );
    applier.committed(6);
    return { applier, reported };
  }

  it('keeps the app busy until the last step of a long batch', async () => {
    const { applier, reported } = applierOf(() => work(35, [payload, payload]));
    let isIdle = false;
    for (let turn = 1; turn <= 4; turn++) {
      const begun = now;
      reported.again = false;
      applier.run();
      expect(now - begun).to.be.at.most(SLICE);
      expect([applier.busy, reported.batches, reported.again]).to.deep.equal(
        turn < 4 ? [true, 0, true] : [false, 1, false],
      );
      if (turn === 1) void applier.hold().then(() => (isIdle = true));
      await Promise.resolve();
      expect(isIdle).to.equal(turn === 4);
    }
    expect([applier.applied, steps]).to.deep.equal([6, 35]);
  });

  it('counts the slices as work, and not the pauses between them', () => {
    const { applier, reported } = applierOf(() => work(35, [payload, payload]));
    for (; reported.batches === 0; now += 1_000) applier.run();
    expect(applier.workTime).to.equal(35);
  });

  it('stops the group with the first command of the batch if a step fails', () => {
    const { applier, reported } = applierOf(function* () {
      yield* work(15, undefined);
      throw new Error('broken');
    });
    applier.run();
    expect(reported.failure).to.equal(undefined);
    applier.run();
    expect(reported.failure).to.be.instanceOf(AppFailedError).and.include({ index: 5 });
    applier.run();
    expect([applier.applied, reported.batches]).to.deep.equal([4, 0]);
  });
});
