import { closeSync, existsSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect } from 'chai';
import { Watchdog } from '../src/guard/watchdog.js';
import { CAUSES, CELL, runWatchdog, type Subject, type ThreadData } from '../src/guard/watchdog-thread.js';

/** Starts a call with a limit of 80 ms that stays in this state of Linux, and uses no processor time. */
function waitingCall(state: 'S' | 'R' | 'D' | 'T') {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-watchdog-'));
  writeFileSync(path.join(folder, 'stat'), `1 (node) ${state}${' 0'.repeat(20)}\nVmRSS: 1 kB`);
  const stat = openSync(path.join(folder, 'stat'), 'r');
  const cells = new Int32Array(new SharedArrayBuffer(4 * Object.keys(CELL).length));
  const limits = { grace: Infinity, maxGrowth: Infinity, canInspect: false };
  const workerData: ThreadData = {
    cells,
    entry: Float64Array.of(0, -1),
    cell: CELL,
    causes: CAUSES,
    statistics: { stat, status: stat },
    ...limits,
  };
  const thread = new Worker(`(${String(runWatchdog)})(() => {}, () => {})`, { eval: true, workerData });
  thread.postMessage({ id: 0, limit: 80 });
  Atomics.store(cells, CELL.running, 1);
  return {
    /** The milliseconds that count toward the call's limit. */
    spent: () => (Atomics.load(cells, CELL.measured) === 0 ? -1 : Atomics.load(cells, CELL.excess) + 80),
    notice: () => CAUSES[Atomics.load(cells, CELL.notice)],
    async [Symbol.asyncDispose]() {
      await thread.terminate();
      closeSync(stat);
      rmSync(folder, { recursive: true });
    },
  };
}

describe("the watchdog's thread", function () {
  this.timeout(60_000);

  it('counts sleep, but no wait for a processor or a disk', async () => {
    await using starved = waitingCall('R');
    await using stalled = waitingCall('D');
    await using stopped = waitingCall('T');
    const others = [starved, stalled, stopped];
    while (others.some((call) => call.spent() < 0)) await setTimeout(10);
    await using asleep = waitingCall('S');
    while (asleep.spent() < 80) await setTimeout(10);
    expect(asleep.notice()).to.equal('slow');
    for (const call of others) expect([call.spent(), call.notice()]).to.deep.equal([0, undefined]);
  });

  it('is replaced after a failure, and leaves no record of a call that has ended', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-watchdog-'));
    const file = path.join(folder, 'running-call.json');
    const watchdog = Watchdog.shared;
    const names = { node: 'n1', prefix: 'n1', group: 'main', what: 'the command a', code: 'a' };
    const subject: Subject = {
      ...names,
      id: watchdog.newId(),
      peers: 0,
      isQuery: false,
      limit: 1e6,
      file,
      earlier: [],
    };
    watchdog.post(subject);
    // The thread throws at a message that is no object. The next message replaces that one for the next thread.
    watchdog.post(1 as never);
    watchdog.post({ calls: [] } as never);
    // An idle thread sleeps, and reads no message until a call begins.
    watchdog.running = { subject, index: 0, input: 0 };
    while (Watchdog.failure === undefined) await setTimeout(10);
    watchdog.running = undefined;
    while (Watchdog.failure !== undefined) await setTimeout(10);
    watchdog.running = { subject, index: 0, input: 0 };
    while (!existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    watchdog.running = undefined;
    expect(existsSync(file)).to.equal(false);
    rmSync(folder, { recursive: true });
  });
});
