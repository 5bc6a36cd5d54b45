import path from 'node:path';
import { freePort, makeDataFolder } from '@lolraft/tool-process-kit';
import { defineApp, start } from 'lolraft';
import { store } from '../app/store.js';
import { keyName } from '../load/workload.js';
import type { BenchOptions } from '../options.js';
import { median } from '../report/summary.js';
import { significant } from '../report/table.js';
import { print, printTable } from './output.js';

const FEW_ROWS = 1_000;
/** The most rows and bytes that one command inserts, because a command must keep the limits of time and size. */
const FILL_BATCH = { rows: 1_000, bytes: 2 ** 20 };
const OPEN_CALLS = 256;
const CALLS_IN_A_ROUND = 100;
const ROUNDS = 7;

/** Milliseconds of CPU that this process has used, with the threads of its garbage collector. */
function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** One node of a declared app in this process: what a command and a snapshot cost with few rows and with many. */
export async function appRows({ json, data, valueBytes }: BenchOptions, manyRows: number): Promise<void> {
  const value = 'x'.repeat(valueBytes);
  const app = defineApp({
    ...store,
    commands: {
      ...store.commands,
      fill(state, [from, to]: [number, number]) {
        for (let i = from; i < to; i++) state.rows.set(keyName(i), value);
      },
    },
  });
  const folder = makeDataFolder(data, 'app');
  const members = { n1: `ws://127.0.0.1:${await freePort()}` };
  const node = await start({ id: 'n1', members, app, folder: path.join(folder.path, 'n1'), endOnSignals: false });
  const results: { rows: number; command: number; longestTurn: number }[] = [];
  try {
    const batch = Math.min(FILL_BATCH.rows, Math.ceil(FILL_BATCH.bytes / valueBytes));
    let filled = 0;
    for (const rows of [FEW_ROWS, manyRows]) {
      for (; filled < rows; filled = Math.min(rows, filled + batch))
        await node.commands.fill([filled, Math.min(rows, filled + batch)]);
      const longestTurn = await longestTurnDuring(() => node.raft.takeSnapshot());
      const rounds: number[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        const before = cpuTime();
        const caller = async (): Promise<void> => {
          for (let i = 0; i < CALLS_IN_A_ROUND; i++)
            await node.commands.put({ key: keyName(Math.floor(Math.random() * rows)), value });
        };
        await Promise.all(Array.from({ length: OPEN_CALLS }, caller));
        rounds.push((1_000 * (cpuTime() - before)) / (OPEN_CALLS * CALLS_IN_A_ROUND));
      }
      results.push({ rows, command: median(rounds), longestTurn });
    }
  } finally {
    await node.close();
    folder.remove();
  }
  const lines = results.map(({ rows, command, longestTurn }) => [rows, command, longestTurn].map(significant));
  if (json) print(JSON.stringify(results, undefined, 2));
  else printTable(['rows', 'µs of CPU for a command', 'longest turn of a snapshot, ms of CPU'], lines);
}

/**
 * The CPU milliseconds of the longest event loop iteration. Capped at wall time, because other threads collect garbage
 * concurrently.
 */
async function longestTurnDuring(work: () => Promise<unknown>): Promise<number> {
  let last = { cpu: cpuTime(), wall: performance.now() };
  let longest = 0;
  const sample = (): void => {
    const now = { cpu: cpuTime(), wall: performance.now() };
    longest = Math.max(longest, Math.min(now.cpu - last.cpu, now.wall - last.wall));
    last = now;
  };
  const timer = setInterval(sample, 1);
  await work().finally(() => clearInterval(timer));
  sample();
  return longest;
}
