// Real nodes whose history in the archive is old.
import { buffer } from 'node:stream/consumers';
import { MemorySnapshots } from '@lolraft/memory-kit';
import { listBackups } from '@lolraft/node/internal';
import { type Archive, systemClock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { start } from 'lolraft';
import { store } from '../app/store.js';
import { BenchError } from '../errors.js';
import { compare, type LoadComparison, type Side, targetSide } from '../load/pairs.js';
import type { BenchOptions } from '../options.js';
import type { AgedArchive } from './aged-archive.js';
import { CountingArchive, type Requests } from './counting-archive.js';
import { HOUR } from './steady-writes.js';
import { inVirtualTime } from './virtual-time.js';

/** Milliseconds in which the nodes adapt to a new load. */
const SETTLE = 300_000;
/** Milliseconds between writes: few enough that each upload finds a new entry. */
const WRITE_PAUSE = 2_000;
/** Heartbeats are rare, because they cause no request to the archive, and would take most of the run's time. */
const consensus = { heartbeatInterval: 2_000, electionTimeoutMin: 10_000, electionTimeoutMax: 20_000 };

export interface AgedSetup {
  readonly aged: AgedArchive;
  /** The file of `emptyBackup`. */
  readonly restore: string;
  readonly retention: string;
}

const firstBackup = (archive: Archive) => until(async () => (await listBackups(archive))[0], 'the first backup');

export async function emptyBackup(): Promise<Buffer> {
  await using cluster = new LocalCluster();
  const to = new CountingArchive();
  cluster.adopt(await start({ ...cluster.options('n1'), app: store, backup: { to } }));
  return await buffer(to.get((await firstBackup(to)).name));
}

/** The requests of three nodes in one hour of each load. */
export async function hourlyRequests({
  aged,
  restore,
  retention,
}: AgedSetup): Promise<Record<'busy' | 'idle with a session' | 'idle', Requests>> {
  const members = Object.fromEntries((await freePorts(3)).map((port, i) => [`n${i + 1}`, `ws://127.0.0.1:${port}`]));
  const to = new CountingArchive();
  const clock = systemClock();
  return await inVirtualTime(async () => {
    await using cluster = new LocalCluster();
    const startNode = async (id: string) => {
      const stores = { storage: new MemoryStorage(), snapshots: new MemorySnapshots() };
      const { log } = cluster.options(id);
      const backup = { to, retention };
      return cluster.adopt(
        await start({ id, members, log, endOnSignals: false, ...stores, app: store, restore, backup, consensus }),
      );
    };
    const nodes = await Promise.all([startNode('n1'), startNode('n2'), startNode('n3')]);
    const wait = (milliseconds: number): Promise<void> => waitFor(clock, milliseconds);
    const write = async (milliseconds: number): Promise<void> => {
      for (const end = clock.now() + milliseconds; clock.now() < end; )
        await Promise.all([nodes[0].commands.put({ key: 'key', value: 'value' }), wait(WRITE_PAUSE)]);
    };
    const count = async (load: typeof wait): Promise<Requests> => {
      await load(SETTLE);
      const requests = await to.count(() => load(HOUR));
      const [problem] = nodes.flatMap((node) => node.health().problems);
      if (problem !== undefined) throw new BenchError('LOAD_FAILED', `a node has a problem: ${problem}`);
      return requests;
    };
    await wait(SETTLE);
    await aged.copyTo(to, (await firstBackup(to)).history);
    // From its first write on, a client keeps a session alive, with entries in the log.
    const idle = await count(wait);
    return { busy: await count(write), 'idle with a session': await count(wait), idle };
  });
}

/** Three processes with the aged archive in `folder`, and three without any, under load at the same time. */
export function writeRates(
  { aged, restore, retention }: AgedSetup,
  folder: string,
  options: BenchOptions,
): Promise<LoadComparison[]> {
  const side = targetSide('app');
  const plain: Side = (each, defer) => side({ ...each, startOptions: { restore } }, defer);
  const archiving: Side = async (each, defer) => {
    const load = await side({ ...each, startOptions: { restore, backup: { to: folder, retention } } }, defer);
    const archive = new FsArchive(folder);
    await aged.copyTo(archive, (await firstBackup(archive)).history);
    return load;
  };
  return compare([archiving, plain], options, 'rate', true);
}
