import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { readBackup } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { AgedArchive } from '../archive/aged-archive.js';
import { emptyBackup, hourlyRequests, writeRates } from '../archive/aged-cluster.js';
import type { BenchOptions } from '../options.js';
import { machine } from '../report/report.js';
import { pairText, ratioText } from '../report/comparison.js';
import { markdownTable, significant } from '../report/table.js';
import { logProgress, print, printTables } from './output.js';

/** Prints what an archive costs after this many days of steady writes, all of which it retains. */
export async function archiveDays(options: BenchOptions, days: number): Promise<void> {
  const folder = makeDataFolder(options.data, 'archive');
  using _ = { [Symbol.dispose]: () => folder.remove() };
  const at = (name: string): string => path.resolve(folder.path, name);
  const [snapshot, restore, retention] = [await emptyBackup(), at('empty.backup'), `${days}d`];
  await writeFile(restore, snapshot);
  logProgress(`writing the segments of ${days} days`);
  const aged = await AgedArchive.create(days, readBackup({ to: at('blocks'), retention }, logProgress), snapshot);
  logProgress('measuring the event loop');
  const longestBlock = await aged.longestBlock(new FsArchive(at('blocks')));
  const rates = await writeRates({ aged, restore, retention }, at('rates'), options);
  logProgress('counting requests');
  const hourly = await hourlyRequests({ aged, restore, retention });

  const on = machine(undefined);
  const { objects, restoreRequests } = aged;
  if (options.json) {
    print(JSON.stringify({ machine: on, objects, restoreRequests, longestBlock, rates, hourly }, undefined, 2));
    return;
  }
  const costs = [
    ['objects in the archive', significant(objects), 'under 5,000'],
    ['requests to restore the worst point', significant(restoreRequests), 'under 500'],
    ['longest block of the event loop, in ms of processor time', significant(longestBlock), 'under 20'],
    ...rates.flatMap((rate) => [
      [`write rate against no archive, concurrency ${rate.concurrency}`, ratioText(rate), 'at least 0.95'],
      ['p99 ms with / without the archive', pairText(rate.p99), ''],
      ['snapshots with / without the archive', pairText(rate.snapshots, String), ''],
    ]),
  ];
  const requests = Object.entries(hourly).map(([load, counts]) => [
    load,
    ...Object.values(counts).map((count) => (count === 0 ? '0' : significant(24 * days * count))),
  ]);
  const tables = [
    markdownTable([`after ${days} days of steady writes`, 'measured', 'goal'], costs),
    markdownTable([`requests of three nodes in ${days} days`, ...Object.keys(hourly.busy)], requests),
  ];
  printTables(tables, on);
}
