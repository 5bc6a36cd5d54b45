import { expect } from 'chai';
import { describe, it } from 'mocha';
import { storeId } from '../../../src/model/ids.js';
import { RaftHost } from '../../../src/node/host/host.js';
import { LogMemory, type LogOwner } from '../../../src/node/disk/log-memory.js';
import type { RaftApp } from '../../../src/ports/app.js';
import { ManualClock } from '../../support/manual-clock.js';
import { TestStorage } from '../../support/test-storage.js';
import { TestTransport } from '../../support/test-transport.js';

const ENTRY_BYTES = 1_000;

/** A group with a simulated cache size, of which `kept` bytes cannot be evicted. */
class Owner implements LogOwner {
  cachedLogBytes = 0;
  callCount = 0;
  readonly #kept: number;

  constructor(kept = 0) {
    this.#kept = kept;
  }

  uncacheLog(): void {
    this.callCount++;
    this.cachedLogBytes = Math.min(this.cachedLogBytes, this.#kept);
  }
}

function countingApp(counts: Map<string, number>, name: string): RaftApp {
  return {
    apply: (commands) => {
      counts.set(name, (counts.get(name) ?? 0) + commands.length);
      return commands.map(() => new Uint8Array(0));
    },
    query: () => new Uint8Array(0),
    install: () => undefined,
  };
}

describe('the log cache', () => {
  it('evicts the groups that wrote least recently', () => {
    const memory = new LogMemory(() => 100);
    const [first, second, third] = [new Owner(), new Owner(), new Owner()] as const;
    for (const owner of [first, second, third]) {
      owner.cachedLogBytes = 30;
      memory.changed(owner);
    }
    first.cachedLogBytes = 60;
    memory.changed(first);
    expect([first, second, third].map(({ cachedLogBytes }) => cachedLogBytes)).to.deep.equal([60, 0, 30]);
  });

  it('leaves a single group to its own limit', () => {
    const memory = new LogMemory(() => 100);
    const owner = new Owner();
    owner.cachedLogBytes = 1_000;
    memory.changed(owner);
    expect(owner).to.include({ cachedLogBytes: 1_000, callCount: 0 });
  });

  it('evicts a cache of more than 1 MiB after a write, except the entries that are still needed', () => {
    const memory = new LogMemory(() => Infinity);
    const owner = new Owner(10);
    owner.cachedLogBytes = 2 ** 20;
    memory.written(owner);
    expect(owner.cachedLogBytes).to.equal(2 ** 20);
    owner.cachedLogBytes++;
    memory.written(owner);
    expect(owner.cachedLogBytes).to.equal(10);
  });

  it('no longer counts a stopped group', () => {
    const memory = new LogMemory(() => 100);
    const [ended, other, last] = [new Owner(), new Owner(), new Owner()] as const;
    for (const owner of [ended, other]) {
      owner.cachedLogBytes = 50;
      memory.changed(owner);
    }
    memory.delete(ended);
    last.cachedLogBytes = 50;
    memory.changed(last);
    expect([ended, other].map(({ callCount }) => callCount)).to.deep.equal([0, 0]);
  });

  it('has a constant cost per write, however many groups cannot evict', () => {
    const memory = new LogMemory(() => 0);
    const owners = Array.from({ length: 1_000 }, () => new Owner(10));
    for (const owner of owners) {
      owner.cachedLogBytes = 10;
      memory.changed(owner);
    }
    const callCount = owners.reduce((sum, owner) => sum + owner.callCount, 0);
    expect(callCount).to.be.within(1, 2 * owners.length);
  });

  it('holds nothing of a resting group, which still works', async () => {
    const clock = new ManualClock();
    const counts = new Map<string, number>();
    const host = await RaftHost.start({
      id: 'a',
      cluster: { name: 'test', token: '' },
      initial: 'new',
      members: [{ id: 'a', address: 'mem:a' }],
      groups: { g: { app: countingApp(counts, 'g') } },
      transport: new TestTransport(),
      storage: new TestStorage(storeId('a'.repeat(32))).open(),
      clock,
      consensus: { rest: true },
    });
    const group = host.group('g');
    await clock.settle();
    await clock.advance(1);
    for (const written of [1, 2]) {
      const write = group.write(new Uint8Array(ENTRY_BYTES));
      await clock.settle();
      await write;
      await clock.advance(10_000);
      const { cachedBytes, lastIndex, durableIndex } = group.consensusState.log;
      expect({ cachedBytes, durableIndex }).to.deep.equal({ cachedBytes: 0, durableIndex: lastIndex });
      expect(counts.get('g')).to.equal(written);
    }
    await host.close();
  });

  it('is bounded over all groups of a host, also during a restart', async () => {
    const names = Array.from({ length: 40 }, (_, i) => `g${i}`);
    const stored = new TestStorage(storeId('a'.repeat(32)));
    const limit = 10 * ENTRY_BYTES;
    const start = async (initial: 'new' | 'existing') => {
      const clock = new ManualClock();
      const counts = new Map<string, number>();
      const host = await RaftHost.start({
        id: 'a',
        cluster: { name: 'test', token: '' },
        initial,
        members: [{ id: 'a', address: 'mem:a' }],
        groups: Object.fromEntries(names.map((name) => [name, { app: countingApp(counts, name) }])),
        transport: new TestTransport(),
        storage: stored.open(),
        clock,
        limits: { maxCachedLogBytes: limit },
      });
      const cached = (): number =>
        names.reduce((sum, name) => sum + host.group(name).consensusState.log.cachedBytes, 0);
      const loaded = cached();
      await clock.settle();
      await clock.advance(1);
      return { host, clock, counts, cached, loaded };
    };
    const first = await start('new');
    for (const name of names) {
      const write = first.host.group(name).write(new Uint8Array(ENTRY_BYTES));
      await first.clock.settle();
      await write;
    }
    // The group that writes has its own bound.
    expect(first.cached()).to.be.within(5 * ENTRY_BYTES, limit + 2 * ENTRY_BYTES);
    await first.host.close();

    const second = await start('existing');
    expect(second.loaded).to.be.within(1, limit + 2 * ENTRY_BYTES);
    expect(
      names.map((name) => second.counts.get(name)),
      'what is not in memory comes from the disk',
    ).to.deep.equal(names.map(() => 1));
    await second.host.close();
  });
});
