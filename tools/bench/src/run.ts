import { startApp } from './app/app-cluster.js';
import type { Cluster } from './cluster/cluster.js';
import { startEtcd } from './etcd/etcd-cluster.js';
import { startKvs, startKvsApi, startLock } from './kvs/kvs-cluster.js';
import type { Workload } from './load/workload.js';
import { measure, type Measurement } from './measure.js';
import type { BenchOptions, TargetName } from './options.js';

export function startTarget(target: TargetName, options: BenchOptions): Promise<Cluster> {
  if (target === 'etcd') return startEtcd(options.data);
  const unprofiled = { ...options, profile: undefined };
  if (target === 'app' || target === 'sqlite' || target === 'baseline') return startApp(unprofiled, target);
  if (target === 'lock') return startLock(unprofiled);
  return target === 'kvs' ? startKvs(unprofiled) : startKvsApi(unprofiled);
}

export function workloadOf(options: BenchOptions, concurrency: number): Workload {
  return {
    concurrency,
    valueBytes: options.valueBytes,
    reads: options.reads,
    readLevel: options.readLevel,
    keys: options.keys,
    warmup: options.warmup * 1000,
    duration: options.duration * 1000,
    lockLoad: options.lockLoad,
  };
}

/**
 * Alternates between the targets, each time on a fresh cluster. So no state carries over, and noise that outlasts a
 * window affects all targets alike.
 */
export async function run(
  targets: readonly TargetName[],
  options: BenchOptions,
  onMeasured: (measurement: Measurement) => void,
): Promise<Measurement[]> {
  const measurements: Measurement[] = [];
  for (const concurrency of options.concurrency) {
    for (let round = 0; round < options.rounds; round++) {
      for (const target of targets) {
        const cluster = await startTarget(target, options);
        try {
          const measurement = await measure(cluster, workloadOf(options, concurrency), options.clients);
          measurements.push(measurement);
          onMeasured(measurement);
        } finally {
          await cluster.stop();
        }
      }
    }
  }
  return measurements;
}
