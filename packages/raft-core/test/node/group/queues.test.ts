import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ClosedError, LeadershipLostError, type RaftError } from '../../../src/model/errors.js';
import { Proposals } from '../../../src/node/group/proposals.js';
import { ReadQueue, type PendingRead } from '../../../src/node/group/read-queue.js';
import { command } from '../../support/net.js';

type Ending = 'open' | 'done' | RaftError['code'];

interface Call {
  ending: Ending;
}

/** Queues a write, and tracks its result. */
function queue(proposals: Proposals, text: string, acknowledge: 'apply' | 'commit' = 'apply'): Call {
  const call: Call = { ending: 'open' };
  const resolve = (): void => {
    call.ending = 'done';
  };
  const reject = (error: RaftError): void => {
    call.ending = error.code;
  };
  proposals.queue(command(text), { resolve, reject }, acknowledge, { clusterVersion: 1 });
  return call;
}

/** Marks the queued writes as appended from `firstIndex` on. */
function append(proposals: Proposals, firstIndex: number): void {
  proposals.appended(firstIndex, proposals.takeQueued());
  proposals.draft.clear();
}

/** Resolves the writes up to `index`, and returns their indexes. */
function respond(proposals: Proposals, index: number): number[] {
  const responded: number[] = [];
  proposals.takeUpTo(index, (caller, at) => {
    responded.push(at);
    caller.resolve({ index: at, value: new Uint8Array(0) });
  });
  return responded;
}

function read(deadline: number): { readonly it: PendingRead; ending: Ending } {
  const caller = {
    room: () => undefined,
    resolve: (): void => {
      record.ending = 'done';
    },
    reject: (error: RaftError): void => {
      record.ending = error.code;
    },
  };
  const record = {
    ending: 'open' as Ending,
    it: { payload: new Uint8Array(0), deadline, isLocal: false, position: 0, caller, settle: caller },
  };
  return record;
}

describe('pending proposals', () => {
  it('at a reused index are acknowledged as the new command requests', () => {
    const proposals = new Proposals();
    const lost = queue(proposals, 'lost', 'commit');
    append(proposals, 5);
    proposals.failAppendedAbove(4, () => new LeadershipLostError());
    const later = queue(proposals, 'later');
    append(proposals, 5);
    proposals.committed(5);
    expect([lost.ending, later.ending]).to.deep.equal(['LEADERSHIP_LOST', 'open']);
    expect(respond(proposals, 5)).to.deep.equal([5]);
    expect(later.ending).to.equal('done');
  });

  it('are counted until they are settled, queued or appended', () => {
    const proposals = new Proposals();
    const a = queue(proposals, 'a');
    const b = queue(proposals, 'bb');
    expect([proposals.count, proposals.bytes]).to.deep.equal([2, 2 * 52 + 3]);
    append(proposals, 10);
    expect(proposals.count).to.equal(2);
    expect(respond(proposals, 10)).to.deep.equal([10]);
    expect(a.ending).to.equal('done');
    expect(respond(proposals, 10)).to.deep.equal([]);
    expect(proposals.count).to.equal(1);
    proposals.failAppendedAbove(0, () => new LeadershipLostError());
    expect(b.ending).to.equal('LEADERSHIP_LOST');
    expect([proposals.count, proposals.bytes]).to.deep.equal([0, 0]);
  });

  it('that are committed survive a loss of leadership, because they will be applied here', () => {
    const proposals = new Proposals();
    const committed = queue(proposals, 'a');
    const lost = ['b', 'c'].map((text) => queue(proposals, text));
    append(proposals, 5);
    proposals.failAppendedAbove(5, () => new LeadershipLostError());
    expect([committed, ...lost].map(({ ending }) => ending)).to.deep.equal([
      'open',
      'LEADERSHIP_LOST',
      'LEADERSHIP_LOST',
    ]);
    // The node leads again, and appends at the indexes of the lost writes.
    const next = queue(proposals, 'd');
    append(proposals, 6);
    expect(respond(proposals, 6)).to.deep.equal([5, 6]);
    expect([committed.ending, next.ending]).to.deep.equal(['done', 'done']);
  });
});

describe('writes that are acknowledged on commit', () => {
  it('resolve in order on commit, and not again when they are applied', () => {
    const proposals = new Proposals();
    const kinds = ['commit', 'apply', 'commit', 'apply'] as const;
    const all = kinds.map((acknowledge, i) => queue(proposals, String(i), acknowledge));
    append(proposals, 5);
    proposals.committed(4);
    expect(all.map((one) => one.ending)).to.deep.equal(['open', 'open', 'open', 'open']);
    proposals.committed(7);
    expect(all.map((one) => one.ending)).to.deep.equal(['done', 'open', 'done', 'open']);
    expect(respond(proposals, 6)).to.deep.equal([6]);
    expect(proposals.count).to.equal(1);
  });

  it('fail if leadership is lost, and are not resolved by the entries of another leader', () => {
    const proposals = new Proposals();
    const lost = queue(proposals, 'a', 'commit');
    append(proposals, 5);
    proposals.failAppendedAbove(4, () => new LeadershipLostError());
    proposals.committed(5);
    expect(lost.ending).to.equal('LEADERSHIP_LOST');
    // The node leads again, and another write at the same index waits for the app.
    const other = queue(proposals, 'c');
    append(proposals, 5);
    proposals.committed(5);
    expect(other.ending).to.equal('open');
    expect(respond(proposals, 5)).to.deep.equal([5]);
    const next = queue(proposals, 'b', 'commit');
    append(proposals, 6);
    proposals.committed(6);
    expect(next.ending).to.equal('done');
    expect([proposals.count, proposals.bytes]).to.deep.equal([0, 0]);
  });
});

describe('pending reads', () => {
  it('go from queue to confirmation to waiting for their index', () => {
    const reads = new ReadQueue();
    const a = read(100);
    reads.queue(a.it, 'linearizable');
    const round = reads.startRounds()[0]?.id ?? NaN;
    expect(reads.takeReady(1e9)).to.deep.equal([]);
    reads.confirmed(round, 7);
    expect(reads.takeReady(6)).to.deep.equal([]);
    expect(reads.takeReady(7)).to.deep.equal([a.it]);
    expect(reads.count).to.equal(0);
  });

  it('form separate rounds for each level', () => {
    const reads = new ReadQueue();
    const [a, b, c] = [read(100), read(100), read(100)];
    reads.queue(a.it, 'lease');
    reads.queue(b.it, 'linearizable');
    reads.queue(c.it, 'lease');
    const rounds = reads.startRounds();
    expect(rounds.map(({ level }) => level)).to.deep.equal(['linearizable', 'lease']);
    expect([reads.hasQueued, reads.startRounds()]).to.deep.equal([false, []]);
    reads.confirmed(rounds[1]?.id ?? NaN, 3);
    expect(reads.takeReady(3)).to.deep.equal([a.it, c.it]);
    expect(reads.count).to.equal(1);
  });

  it('expire in every stage, and only at their deadline', () => {
    const reads = new ReadQueue();
    const [queued, confirming, waiting, longTimeout] = [read(10), read(10), read(10), read(99)];
    reads.queue(confirming.it, 'linearizable');
    const round = reads.startRounds()[0]?.id ?? NaN;
    reads.queue(queued.it, 'lease');
    reads.wait(waiting.it, 5);
    reads.wait(longTimeout.it, 5);
    expect(reads.deadline).to.equal(10);
    reads.expire(9);
    expect(reads.count).to.equal(4);
    reads.expire(10);
    expect([queued, confirming, waiting].map((r) => r.ending)).to.deep.equal(Array(3).fill('DEADLINE_EXCEEDED'));
    expect(reads.deadline).to.equal(99);
    reads.confirmed(round, 5);
    expect(reads.takeReady(5)).to.deep.equal([longTimeout.it]);
    expect(reads.deadline).to.equal(Infinity);
  });

  it('are tracked while their query runs, and settled once', () => {
    const reads = new ReadQueue();
    const [quick, late, last] = [read(10), read(10), read(99)];
    for (const { it: one } of [quick, late, last]) reads.addRunning(one);
    expect(reads.takeRunning(quick.it)).to.equal(true);
    reads.expire(10);
    expect([quick.ending, late.ending, last.ending]).to.deep.equal(['open', 'DEADLINE_EXCEEDED', 'open']);
    expect(reads.takeRunning(late.it), 'too late').to.equal(false);
    reads.failAll(() => new ClosedError('the node'));
    expect(last.ending).to.equal('CLOSED');
    expect(reads.takeRunning(last.it)).to.equal(false);
    expect(reads.count).to.equal(0);
  });

  it('all fail together when the group ends', () => {
    const reads = new ReadQueue();
    const all = [read(10), read(10), read(10)];
    reads.queue(all[0]?.it as PendingRead, 'linearizable');
    reads.startRounds();
    reads.queue(all[1]?.it as PendingRead, 'lease');
    reads.wait(all[2]?.it as PendingRead, 5);
    reads.failAll(() => new ClosedError('the node'));
    expect(all.map((r) => r.ending)).to.deep.equal(Array(3).fill('CLOSED'));
    expect(reads.count).to.equal(0);
  });
});
