import { readdirSync } from 'node:fs';
import path from 'node:path';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { startApp } from '../app/app-cluster.js';
import type { Cluster } from '../cluster/cluster.js';
import { peakRss } from '../cluster/usage.js';
import { logProgress } from '../modes/output.js';
import type { BenchOptions } from '../options.js';
import type { Row } from './rows.js';
import { fill, MB, rowCount, untilServed } from './sqlite-size.js';

const TIMEOUT_MS = 3_600_000;
/** The share of the rows that are only in the archived log. */
const IN_LOG = 0.05;

/** The memory and time of a restore of `sqliteMb` megabytes of values, from a backup and the log after it. */
export async function sqliteRestoreRows(options: BenchOptions): Promise<Row[]> {
  const count = rowCount(options);
  const archive = makeDataFolder(options.data, 'archive');
  const startWith = (startOptions: object): Promise<Cluster> =>
    startApp({ ...options, profile: undefined, startOptions }, 'sqlite');
  let cluster: Cluster | undefined;
  try {
    const startOptions = {};
    cluster = await startWith(startOptions);
    const inBackup = Math.ceil(count * (1 - IN_LOG));
    logProgress(`sqlite: inserts ${count} rows, and archives them`);
    await fill(cluster, 1, inBackup);
    // The first backup is taken at once.
    Object.assign(startOptions, { backup: { to: archive.path } });
    for (const { id } of cluster.nodes) await cluster.end(id, 'SIGTERM');
    for (const { id } of cluster.nodes) await cluster.restart(id);
    // The folder of a history exists before its first backup is complete.
    const hasBackup = (): boolean =>
      readdirSync(archive.path, { recursive: true, withFileTypes: true }).some(
        (entry) => entry.isFile() && entry.parentPath.startsWith(path.join(archive.path, 'backups')),
      );
    await until(hasBackup, 'the first backup', TIMEOUT_MS);
    await fill(cluster, inBackup + 1, count);
    // Nodes store their last entries when they stop.
    await cluster.stop();

    logProgress('sqlite: restores three nodes');
    const startedAt = performance.now();
    const restored = (cluster = await startWith({ restore: { from: archive.path } }));
    const hasLeader = async (): Promise<boolean> => (await restored.views()).every((view) => view?.leader);
    await until(hasLeader, 'the restore', TIMEOUT_MS);
    for (const node of restored.nodes) await untilServed(node, count);
    const row = (what: string, lol: number): Row => ({ what: `restore of ${options.sqliteMb} MB: ${what}`, lol });
    logProgress(restored.logTail?.('n1') ?? '');
    return [
      row('peak MB resident', Math.max(...restored.nodes.map(({ pid }) => peakRss(pid))) / MB),
      row('seconds until three nodes serve the last row', (performance.now() - startedAt) / 1_000),
    ];
  } finally {
    await cluster?.stop();
    archive.remove();
  }
}
