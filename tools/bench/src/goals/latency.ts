import { RaftClient } from '@lolraft/raft-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { Cluster } from '../cluster/cluster.js';
import { fixedRate } from '../load/fixed-rate.js';
import { Latencies, type LatencySummary } from '../load/latencies.js';
import { type Side, warmUp, withCleanups } from '../load/pairs.js';
import type { BenchOptions } from '../options.js';

/** Calls a second. */
export const FIXED_RATE = 200;
/** A round has this many parts of `--duration`, in which the sides alternate. */
const PARTS_PER_ROUND = 5;
/** At this rate, the default settings would give a snapshot only every few minutes. */
const SNAPSHOTS = 3;

interface LatencyComparison {
  readonly lol: LatencySummary;
  readonly other: LatencySummary;
  /** Those that lol's leader has taken meanwhile. */
  readonly snapshots: number;
}

/** The latencies of both sides at `FIXED_RATE`, over all rounds. */
export function compareLatency(sides: readonly [Side, Side], options: BenchOptions): Promise<LatencyComparison> {
  return withCleanups(async (defer) => {
    const [lol, other] = [await sides[0](options, defer), await sides[1](options, defer)];
    const endpoints = (lol.cluster as Cluster).nodes.map(({ address }) => address);
    const admin = new RaftClient({ transport: new WsClientTransport(), endpoints });
    defer(() => admin.close());
    const takeSnapshots = (): Promise<unknown> => Promise.all(endpoints.map((node) => admin.takeSnapshot(node)));
    const [parts, calls] = [options.rounds * PARTS_PER_ROUND, Math.ceil(options.duration * FIXED_RATE)];
    // The first load fills the state.
    for (const concurrency of [256, 1]) {
      await warmUp([lol, other], { ...options, warmup: options.warmup / (concurrency === 1 ? 1 : 4) }, concurrency);
      await takeSnapshots();
    }
    const entries = Math.ceil((parts * calls) / (SNAPSHOTS + 0.5));
    const settings = new Map(Object.entries({ 'compaction.entries': entries, 'compaction.growth': 0 }));
    for (const node of endpoints) await admin.tune(settings, { node });
    const indexes = new Set([(await admin.status()).snapshotIndex]);
    const [own, others] = [new Latencies(), new Latencies()];
    for (let part = 0; part < parts; part++) {
      await fixedRate(lol.call, FIXED_RATE, calls, own);
      await fixedRate(other.call, FIXED_RATE, calls, others);
      indexes.add((await admin.status()).snapshotIndex);
    }
    return { lol: own.summary(), other: others.summary(), snapshots: indexes.size - 1 };
  });
}
