import { rm } from 'node:fs/promises';
import path from 'node:path';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { Random } from '@lolraft/tool-process-kit';
import type { ChaosCluster } from '../../src/cluster/chaos-cluster.js';
import { APP_FAULTS, type Fault, type FaultMix } from '../../src/faults/fault.js';
import { runNemesis } from '../../src/faults/nemesis.js';

/** Both are set by `npm run soak`. */
export const SECONDS = Number(process.env['LOL_CHAOS_SECONDS'] ?? 5);
export const SEED = Number(process.env['LOL_CHAOS_SEED'] ?? 1);
export const BOUND = 120_000;

export const log = (line: string): void => console.log(`      ${line}`);

/** Always the same node, so that a peer has the rows. */
function loseFile(cluster: ChaosCluster): Fault {
  return {
    what: 'n3 loses app.db',
    begin: async () => {
      await cluster.kill('n3');
      await rm(path.join(cluster.directoryOf('n3'), 'state', DEFAULT_GROUP, 'app.db'), { force: true });
    },
    end: () => cluster.launch('n3'),
  };
}

export const SQLITE_FAULTS: FaultMix = [...APP_FAULTS, [2, loseFile]];

/** Runs the loads for `SECONDS`. @param counts see `runNemesis`. */
export async function runUnderFaults(
  cluster: ChaosCluster,
  faults: FaultMix,
  counts: () => number[],
  loads: readonly ((signal: AbortSignal) => Promise<void>)[],
): Promise<void> {
  const end = new AbortController();
  const timer = setTimeout(() => end.abort(), SECONDS * 1_000);
  const tasks = [
    runNemesis(cluster, new Random(SEED), counts, end.signal, log, faults),
    ...loads.map((load) => load(end.signal)),
  ];
  try {
    await Promise.all(tasks);
  } finally {
    clearTimeout(timer);
    end.abort();
    // The end of a fault must not start a node after the cluster has stopped.
    await Promise.allSettled(tasks);
  }
}
