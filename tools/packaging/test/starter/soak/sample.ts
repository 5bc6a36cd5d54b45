import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import type { Nodes } from '../support/nodes.js';

const MIB = 2 ** 20;

/** What one node uses. Sizes are MiB. */
export interface Usage {
  readonly heap: number;
  readonly buffers: number;
  readonly rss: number;
  readonly descriptors: number;
  readonly files: number;
  /** All files except SQLite's WAL, whose changes of size would hide their growth. */
  readonly disk: number;
  readonly sqliteWal: number;
}

export interface Sample {
  readonly id: string;
  readonly pid: number;
  readonly snapshotIndex: number;
  readonly usage: Usage;
}

/** Measures a node that runs with the memory probe. Its files are those below `folder`. */
export async function takeSample(nodes: Nodes, id: string, folder: string): Promise<Sample> {
  const server = nodes.node(id).process ?? expect.fail(`${id} has not started`);
  const from = nodes.log(id).length;
  server.kill('SIGUSR2');
  const line = await until(() => /^memory: (.*)\n/m.exec(nodes.log(id).slice(from))?.[1], `${id} reports its memory`);
  const { heapUsed, external, rss } = JSON.parse(line) as NodeJS.MemoryUsage;
  const stored = { files: 0, disk: 0, sqliteWal: 0 };
  for (const name of namesBelow(folder)) {
    stored.files++;
    const size = statSync(path.join(folder, name), { throwIfNoEntry: false })?.size ?? 0;
    stored[name.endsWith('/app.db-wal') ? 'sqliteWal' : 'disk'] += size / MIB;
  }
  const descriptors = readdirSync(`/proc/${server.pid}/fd`).length;
  return {
    id,
    pid: server.pid,
    snapshotIndex: Number(/^lol_raft_snapshot_index\S* (.*)/m.exec(await nodes.metrics(id))?.[1]),
    usage: { heap: heapUsed / MIB, buffers: external / MIB, rss: rss / MIB, descriptors, ...stored },
  };
}

function namesBelow(folder: string): string[] {
  try {
    return readdirSync(folder, { recursive: true, encoding: 'utf8' });
  } catch (error) {
    // The node may delete a subfolder during the listing.
    const { code, path: missing } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' && missing !== folder) return namesBelow(folder);
    throw error;
  }
}

export const rounded = (value: number): number => Math.round(10 * value) / 10;

export function formatSample({ id, snapshotIndex, usage }: Sample): string {
  const values = Object.entries<number>({ ...usage }).map(([name, value]) => `${name} ${rounded(value)}`);
  return `${id}: ${values.join(', ')}, snapshot ${snapshotIndex}`;
}
