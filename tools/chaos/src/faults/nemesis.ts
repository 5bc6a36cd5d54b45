import { setTimeout as sleep } from 'node:timers/promises';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { type Random, until } from '@lolraft/tool-process-kit';
import { type FaultMix, randomFault } from './fault.js';

/** How many of five faults target the leader, whose failures reveal more. */
const LEADER_SHARE = 3;
const FAULT_MS = { min: 200, max: 4_000 };
const QUIET_MS = { min: 100, max: 2_500 };

/**
 * How many of five faults are followed by a wait for recovery. After the others, the next fault may hit during
 * recovery.
 */
const AWAIT_RECOVERY_SHARE = 4;
/** Milliseconds without faults within which the cluster must serve all clients again. */
const RECOVERY_TIMEOUT = 600_000;

/**
 * Injects faults one after another, sometimes two at once, until `signal` fires. All faults have ended when this
 * returns, but the cluster may still be recovering.
 * @param counts The progress counters of clients that wait for every response.
 * @param mix Default: the faults for kvs.
 * @throws if one of these clients makes no progress although no fault is active.
 */
export async function runNemesis(
  cluster: ChaosCluster,
  random: Random,
  counts: () => readonly number[],
  signal: AbortSignal,
  log: (line: string) => void,
  mix?: FaultMix,
): Promise<number> {
  let faults = 0;
  while (!signal.aborted) {
    const [first = '', ...others] = cluster.groups;
    const group = others.length === 0 || random.below(2) === 0 ? first : random.pick(others);
    const leader = await cluster.leader(group);
    const count = random.below(4) === 0 ? 2 : 1;
    const chosen = Array.from({ length: count }, () => {
      const targetsLeader = random.below(5) < LEADER_SHARE;
      const any = random.pick(cluster.ids);
      return randomFault(cluster, random, targetsLeader && leader !== undefined ? leader : any, mix);
    });
    faults += chosen.length;
    log(
      `${chosen.map(({ what }) => what).join(', and ')}${leader === undefined ? '' : `; ${leader} led${others.length === 0 ? '' : ` ${group}`}`}`,
    );
    for (const fault of chosen) await fault.begin();
    await pauseFor(random.between(FAULT_MS.min, FAULT_MS.max), signal);
    for (const fault of chosen) await fault.end();
    cluster.check();
    await pauseFor(random.between(QUIET_MS.min, QUIET_MS.max), signal);
    if (random.below(5) >= AWAIT_RECOVERY_SHARE) continue;
    const startedAt = performance.now();
    await awaitProgress(counts, signal);
    log(`served again after ${((performance.now() - startedAt) / 1_000).toFixed(1)} s`);
  }
  return faults;
}

/** Resolves once each client has had two responses, because the first may already have been in flight. */
async function awaitProgress(counts: () => readonly number[], signal: AbortSignal): Promise<void> {
  const goals = counts().map((count) => count + 2);
  const hasProgressed = (): boolean => signal.aborted || counts().every((count, i) => count >= (goals[i] ?? 0));
  await until(hasProgressed, 'every client is served, and nothing is wrong', RECOVERY_TIMEOUT);
}

async function pauseFor(ms: number, signal: AbortSignal): Promise<void> {
  try {
    await sleep(ms, undefined, { signal });
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
