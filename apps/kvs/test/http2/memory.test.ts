import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { mock } from 'node:test';
import { Backpressure } from '../../src/api/http2/backpressure.js';
import { DRAIN_MS, MemoryAccount, MemoryBudget } from '../../src/api/memory/memory-budget.js';

const MIB = 2 ** 20;

function fill(account: MemoryAccount): MemoryAccount {
  while (account.allows(MIB)) account.add(MIB);
  return account;
}

describe('the memory budget', () => {
  beforeEach(() => mock.timers.enable({ apis: ['setTimeout'] }));
  afterEach(() => mock.timers.reset());

  it('reserves memory for requests that responses cannot use, and for the native port that neither can use', () => {
    const budget = new MemoryBudget(128 * MIB);
    for (let i = 0; i < 200; i++) fill(new MemoryAccount(budget, 'responses'));
    expect(fill(new MemoryAccount(budget, 'requests')).bytes).to.be.at.least(4 * MIB);
    for (let i = 0; i < 200; i++) fill(new MemoryAccount(budget, 'requests'));
    expect(fill(new MemoryAccount(budget, 'nativeRequests')).bytes).to.be.at.least(4 * MIB);
  });

  it('closes the largest stalled connection under sustained pressure, but none that is being read', () => {
    const budget = new MemoryBudget(128 * MIB);
    const evicted: number[] = [];
    const accounts = Array.from({ length: 14 }, (_, i) => {
      const account = new MemoryAccount(budget, 'responses', () => {
        evicted.push(i);
        account.add(-account.bytes);
      });
      return fill(account);
    });
    accounts[0]!.add(-8 * MIB);
    accounts[0]!.add(8 * MIB);
    mock.timers.tick(DRAIN_MS);
    expect(evicted).to.deep.equal([1]);
    expect(fill(new MemoryAccount(budget, 'responses')).bytes).to.be.at.least(8 * MIB);
  });

  it('closes no connection that holds little, if those that hold most cannot be closed', () => {
    const budget = new MemoryBudget(128 * MIB);
    const evict = mock.fn();
    new MemoryAccount(budget, 'responses', evict).add(200_000);
    for (let i = 0; i < 14; i++) fill(new MemoryAccount(budget, 'responses'));
    mock.timers.tick(DRAIN_MS);
    expect(evict.mock.callCount()).to.equal(0);
  });

  it('closes no stalled connection while there is memory for others', () => {
    const budget = new MemoryBudget(128 * MIB);
    const evict = mock.fn();
    for (const kind of ['requests', 'responses'] as const) fill(new MemoryAccount(budget, kind, evict));
    mock.timers.tick(10 * DRAIN_MS);
    expect(evict.mock.callCount()).to.equal(0);
  });
});

describe('the backpressure of a connection', () => {
  it('resumes a response that has begun, although reservations wait', async () => {
    const ignore = () => undefined;
    const memory = new MemoryBudget(128 * MIB);
    const deps = { memory, writer: { capacity: 0 }, evict: ignore, drained: ignore, resumeInput: ignore };
    const backpressure = new Backpressure(deps);
    const stream = (id: number) => ({ id, isWaiting: false, resume: () => true });
    for (const id of [1, 3]) backpressure.reserve(stream(id), memory.share, ignore);
    backpressure.queued(memory.share);
    const woken = new Promise<string>((resolve) => backpressure.defer(stream(5), 0, () => resolve('woken')));
    backpressure.queued(-memory.share);
    const turns = new Promise((resolve) => setImmediate(() => setImmediate(resolve, 'stuck')));
    expect(await Promise.race([woken, turns])).to.equal('woken');
  });
});
