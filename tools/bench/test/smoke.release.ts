import { spawnSync } from 'node:child_process';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { startApp } from '../src/app/app-cluster.js';
import { agreedLeader, type Cluster } from '../src/cluster/cluster.js';
import { etcdVersion, startEtcd } from '../src/etcd/etcd-cluster.js';
import { handOver } from '../src/handover/hand-over.js';
import { startKvs, startLock } from '../src/kvs/kvs-cluster.js';
import type { Workload } from '../src/load/workload.js';
import { compileMutex } from '../src/lock/etcd-mutex.js';
import { measure } from '../src/measure.js';
import { failOver } from '../src/outage/fail-over.js';
import { killLeader, restartAll } from '../src/outage/outage.js';

const WORKLOAD: Workload = {
  concurrency: 16,
  valueBytes: 64,
  reads: 0.5,
  readLevel: 'linearizable',
  keys: 100,
  warmup: 100,
  duration: 500,
};

async function withCluster(start: Promise<Cluster>, use: (cluster: Cluster) => Promise<void>): Promise<void> {
  const cluster = await start;
  try {
    await use(cluster);
  } finally {
    await cluster.stop();
  }
}

/** Whether the process still runs. An exited process may remain as a zombie, but has no memory. */
function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

async function smoke(cluster: Cluster, workload = WORKLOAD): Promise<void> {
  const leader = await agreedLeader(cluster);
  expect(cluster.nodes).to.include(leader).and.to.have.length(3);
  const measurement = await measure(cluster, workload, undefined);
  expect(measurement.errors).to.deep.equal({});
  expect(measurement.operations).to.be.greaterThan(0);
  expect(measurement.latency.p50).to.be.greaterThan(0);
  expect(measurement.client.cpu).to.be.greaterThan(0);
  expect(measurement.followers).to.have.length(2);
}

async function smokeLocks(cluster: Cluster, etcdProgram?: string): Promise<void> {
  for (const part of ['free', 'waiters', 'sessions'] as const)
    await smoke(cluster, { ...WORKLOAD, duration: 1_000, lockLoad: { part, etcdProgram } });
}

describe('a short run', function () {
  it('measures kvs, and leaves no process behind', async () => {
    let pids: number[] = [];
    await withCluster(startKvs({ data: undefined, profile: undefined, storage: 'memory' }), async (cluster) => {
      pids = cluster.nodes.map(({ pid }) => pid);
      expect(pids.every(isAlive)).to.equal(true);
      await smoke(cluster);
    });
    expect(pids.some(isAlive)).to.equal(false);
  });

  it('measures a declared app', () => withCluster(startApp({ data: undefined, profile: undefined }), smoke));

  it('measures a leader that hands over, one that is ended or killed, and a restart of all', async () => {
    const cluster = await startKvs({ data: undefined, profile: undefined, storage: 'rocksdb', longTurns: 2 });
    try {
      const first = await agreedLeader(cluster);
      expect((await handOver(cluster, 'transfer')).served).to.be.above(0);
      const second = await agreedLeader(cluster);
      expect(second).not.to.equal(first);
      const { served, pause } = await handOver(cluster, 'SIGTERM');
      expect(Math.min(served, pause)).to.be.above(0);
      expect(await killLeader(cluster)).to.be.above(0);
      expect((await failOver(cluster, 'SIGSTOP')).terms).to.be.at.least(1);
      expect(await restartAll(cluster)).to.be.above(0);
      expect(cluster.nodes.every(({ pid }) => isAlive(pid))).to.equal(true);
    } finally {
      await cluster.stop();
    }
  });

  it('measures etcd, if it is installed', async function () {
    if (etcdVersion() === undefined) this.skip();
    await withCluster(startEtcd(undefined), smoke);
  });

  it('measures the lock service', () =>
    withCluster(startLock({ data: undefined, profile: undefined, storage: 'wal' }), smokeLocks));

  it("measures etcd's mutex, if etcd and Go are installed", async function () {
    if (etcdVersion() === undefined || spawnSync('go', ['version']).status !== 0) this.skip();
    this.timeout(600_000);
    const folder = makeDataFolder(undefined, 'mutex');
    try {
      const program = await compileMutex(folder.path);
      await withCluster(startEtcd(undefined), (cluster) => smokeLocks(cluster, program));
    } finally {
      folder.remove();
    }
  });
});
