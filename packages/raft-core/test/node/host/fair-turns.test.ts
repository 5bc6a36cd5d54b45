import { expect } from 'chai';
import { describe, it } from 'mocha';
import { storeId } from '../../../src/model/ids.js';
import { RaftHost } from '../../../src/node/host/host.js';
import type { RaftApp } from '../../../src/ports/app.js';
import { ManualClock } from '../../support/manual-clock.js';
import { TestStorage } from '../../support/test-storage.js';
import { TestTransport } from '../../support/test-transport.js';

/** A clock that apps can advance, and that tracks the ends of turns. */
class WorkingClock extends ManualClock {
  #worked = 0;
  turns = 0;

  override now(): number {
    return super.now() + this.#worked;
  }

  override defer(callback: () => void): void {
    super.defer(() => {
      this.turns++;
      callback();
    });
  }

  work(milliseconds: number): void {
    this.#worked += milliseconds;
  }
}

/** An app whose every batch takes so many milliseconds. */
function slowApp(clock: WorkingClock, milliseconds: number, applied: (turn: number) => void): RaftApp {
  return {
    apply: (commands) => {
      clock.work(milliseconds);
      applied(clock.turns);
      return commands.map(() => new Uint8Array(0));
    },
    query: () => new Uint8Array(0),
    install: () => undefined,
  };
}

describe('the turns of a host', () => {
  it('block the event loop for one app at a time, and are fair to all groups', async () => {
    const clock = new WorkingClock();
    const names = Array.from({ length: 6 }, (_, i) => `g${i}`);
    const applied: { readonly group: string; readonly turn: number }[] = [];
    const appOf = (group: string): RaftApp =>
      slowApp(clock, 12, (turn) => {
        applied.push({ group, turn });
      });
    const host = await RaftHost.start({
      id: 'a',
      cluster: { name: 'test', token: '' },
      initial: 'new',
      members: [{ id: 'a', address: 'mem:a' }],
      groups: Object.fromEntries(names.map((group) => [group, { app: appOf(group) }])),
      transport: new TestTransport(),
      storage: new TestStorage(storeId('a'.repeat(32))).open(),
      clock,
      // Each command is a batch of its own.
      limits: { maxApplyBytes: 1 },
    });
    await clock.settle();
    await clock.advance(1);
    const writes = Array.from({ length: 5 }, () => names.map((group) => host.group(group).write(new Uint8Array([1]))));
    await clock.settle();
    await Promise.all(writes.flat());
    expect(applied).to.have.length(30);
    const turns = applied.map(({ turn }) => turn);
    expect(new Set(turns).size, 'no two of them in one turn').to.equal(30);
    for (let at = 0; at < 30; at += 6)
      expect(new Set(applied.slice(at, at + 6).map(({ group }) => group)).size, 'each once a round').to.equal(6);
    await host.close();
  });
});
