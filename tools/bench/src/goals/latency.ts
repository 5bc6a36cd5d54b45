import { RaftClient } from '@lolraft/raft-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import { agreedLeader, type Cluster } from '../cluster/cluster.js';
import { fixedRate } from '../load/fixed-rate.js';
import { Latencies } from '../load/latencies.js';
import { type Load, type Pair, type Side, SNAPSHOT_GRACE_MS, warmUp, withCleanups } from '../load/pairs.js';
import type { BenchOptions } from '../options.js';

/** Calls a second. */
export const FIXED_RATE = 200;

/** Milliseconds over the calls of all rounds, and the snapshots that each leader has completed in them. */
type LatencyComparison = Readonly<Record<'p50' | 'p99' | 'snapshots', Pair>>;

/** The latencies of both sides at `FIXED_RATE`: with default settings, and with a snapshot of lol in each round. */
export function compareLatency(
  sides: readonly [Side, Side],
  options: BenchOptions,
): Promise<Record<'defaults' | 'forced snapshots', LatencyComparison>> {
  return withCleanups(async (defer) => {
    const [lol, other] = [await sides[0](options, defer), await sides[1](options, defer)];
    const endpoints = (lol.cluster as Cluster).nodes.map(({ address }) => address);
    const admin = new RaftClient({ transport: new WsClientTransport(), endpoints });
    defer(() => admin.close());
    // A requested snapshot is written without pauses, so a round makes one due instead.
    const snapshotIn = async (calls: number): Promise<void> => {
      for (const node of endpoints) {
        const { appliedIndex, snapshotIndex } = await admin.status(node);
        const entries = appliedIndex - snapshotIndex + calls;
        await admin.tune(new Map(Object.entries({ 'compaction.entries': entries, 'compaction.growth': 0 })), { node });
      }
    };
    // The first load fills the state.
    await warmUp([lol, other], { ...options, warmup: options.warmup / 4 }, 256);
    for (const node of endpoints) await admin.takeSnapshot(node);
    await warmUp([lol, other], options, 1);
    const calls = Math.ceil(options.duration * FIXED_RATE);
    const measure = async (isForced: boolean): Promise<LatencyComparison> => {
      const [own, others] = [new Latencies(), new Latencies()];
      const snapshots = { lol: 0, other: 0 };
      for (let round = 0; round < options.rounds; round++) {
        // Early enough to end within the round, and late enough that no second one becomes due.
        if (isForced) await snapshotIn(Math.ceil(calls / 4));
        snapshots.lol += await runRound(lol, calls, own);
        snapshots.other += await runRound(other, calls, others);
      }
      const at = (name: 'p50' | 'p99'): Pair => ({ lol: own.summary()[name], other: others.summary()[name] });
      return { p50: at('p50'), p99: at('p99'), snapshots };
    };
    return { defaults: await measure(false), 'forced snapshots': await measure(true) };
  });
}

/** @returns the snapshots that the leader has completed meanwhile. */
async function runRound(load: Load, calls: number, latencies: Latencies): Promise<number> {
  const cluster = load.cluster as Cluster;
  const { id } = await agreedLeader(cluster);
  const [snapshots] = await Promise.all([
    cluster.countSnapshots({ id, duration: (1_000 * calls) / FIXED_RATE, grace: SNAPSHOT_GRACE_MS }),
    fixedRate(load.call, FIXED_RATE, calls, latencies),
  ]);
  return snapshots;
}
