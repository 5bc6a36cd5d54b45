import { closeSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect } from 'chai';
import { CAUSES, CELL, runWatchdog, type ThreadData } from '../src/guard/watchdog-thread.js';

/** The notice of a call that waits in this state of Linux, once it has exceeded a limit of 80 ms by that. */
async function noticeOfWait(state: 'S' | 'D'): Promise<string | undefined> {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-watchdog-'));
  writeFileSync(path.join(folder, 'stat'), `1 (node) ${state}${' 0'.repeat(20)}`);
  const statistics = openSync(path.join(folder, 'stat'), 'r');
  const cells = new Int32Array(new SharedArrayBuffer(4 * Object.keys(CELL).length));
  const limits = { grace: Infinity, maxGrowth: Infinity, canInspect: false };
  const workerData: ThreadData = {
    cells,
    entry: Float64Array.of(0, -1),
    cell: CELL,
    causes: CAUSES,
    statistics,
    ...limits,
  };
  const thread = new Worker(`(${String(runWatchdog)})(() => {}, () => {})`, { eval: true, workerData });
  thread.postMessage({ id: 0, limit: 80 });
  Atomics.store(cells, CELL.running, 1);
  while (Atomics.load(cells, CELL.measured) === 0 || Atomics.load(cells, CELL.excess) < 0) await setTimeout(10);
  await thread.terminate();
  closeSync(statistics);
  rmSync(folder, { recursive: true });
  return CAUSES[cells[CELL.notice]!];
}

describe("the watchdog's thread", () => {
  it('announces a call that sleeps, but none that waits for its disk', async () => {
    expect(await Promise.all([noticeOfWait('S'), noticeOfWait('D')])).to.deep.equal(['slow', undefined]);
  });
});
