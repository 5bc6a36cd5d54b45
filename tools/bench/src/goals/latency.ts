import { RaftClient } from '@lolraft/raft-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { Cluster } from '../cluster/cluster.js';
import { fixedRate } from '../load/fixed-rate.js';
import { Latencies, type LatencySummary } from '../load/latencies.js';
import { type Side, warmUp, withCleanups } from '../load/pairs.js';
import type { BenchOptions } from '../options.js';

/** Calls a second. */
export const FIXED_RATE = 200;
/** A round takes this multiple of `--duration`, so that a snapshot ends before the other side's turn. */
const DURATION_FACTOR = 5;
/** At this rate, the default settings would give a snapshot only every few minutes. */
const ROUNDS_PER_SNAPSHOT = 3;

interface LatencyComparison {
  readonly lol: LatencySummary;
  readonly other: LatencySummary;
  /** The fewest that a node of lol has taken meanwhile. */
  readonly snapshots: number;
}

/** The latencies of both sides at `FIXED_RATE`, over all rounds. */
export function compareLatency(sides: readonly [Side, Side], options: BenchOptions): Promise<LatencyComparison> {
  return withCleanups(async (defer) => {
    const [lol, other] = [await sides[0](options, defer), await sides[1](options, defer)];
    const endpoints = (lol.cluster as Cluster).nodes.map(({ address }) => address);
    const admin = new RaftClient({ transport: new WsClientTransport(), endpoints });
    defer(() => admin.close());
    // A requested snapshot is written without pauses, so the rounds make one due instead.
    const snapshotAfter = async (entries: number): Promise<void> => {
      const settings = new Map(Object.entries({ 'compaction.entries': entries, 'compaction.growth': 0 }));
      for (const node of endpoints) await admin.tune(settings, { node });
    };
    const indexes = new Map(endpoints.map((node) => [node, new Set<unknown>()]));
    const noteSnapshots = async (): Promise<void> => {
      for (const [node, seen] of indexes) seen.add((await admin.status(node)).snapshotIndex);
    };
    // The first load fills the state.
    await warmUp([lol, other], { ...options, warmup: options.warmup / 4 }, 256);
    for (const node of endpoints) await admin.takeSnapshot(node);
    await warmUp([lol, other], options, 1);
    await noteSnapshots();
    const calls = Math.ceil(DURATION_FACTOR * options.duration * FIXED_RATE);
    const [own, others] = [new Latencies(), new Latencies()];
    for (let round = 1; round <= options.rounds; round++) {
      await snapshotAfter(round % ROUNDS_PER_SNAPSHOT === 0 ? 2 * calls : Infinity);
      await fixedRate(lol.call, FIXED_RATE, calls, own);
      await fixedRate(other.call, FIXED_RATE, calls, others);
      await noteSnapshots();
    }
    const snapshots = Math.min(...Array.from(indexes.values(), ({ size }) => size - 1));
    return { lol: own.summary(), other: others.summary(), snapshots };
  });
}
