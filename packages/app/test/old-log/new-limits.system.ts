import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { Incidents } from '../../src/guard/incidents.js';
import { defineApp, Table } from '../../src/index.js';
import { SwitchCluster } from './switch-cluster.js';

const MIB = 1024 * 1024;

/** Takes processor time, however busy the machine is. */
function spin(milliseconds: number): void {
  const start = process.cpuUsage();
  while (process.cpuUsage(start).user < 1_000 * milliseconds) for (let i = 0; i < 1e5; i++);
}

const files = defineApp({
  name: 'files',
  state: () => ({ rows: new Table<number, string>() }),
  timeLimits: { command: 50 },
  commands: {
    fill({ rows }, count: number) {
      for (let key = 0; key < count; key++) rows.set(key, 'x'.repeat(64 * 1024));
    },
    work: (_, milliseconds: number) => spin(milliseconds),
    workLater: (_, milliseconds: number, { after }) => void after(1, 'work', milliseconds),
    wait: (_, milliseconds: number) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds),
  },
  queries: { count: ({ rows }) => rows.size },
});

describe('the limits that keep a log of calls from ending', () => {
  let folder = '';
  beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'lol-limits-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  /** Starts a cluster of two nodes, and upgrades only n1. */
  async function upgrading(heapBytes?: () => number): Promise<SwitchCluster<typeof files>> {
    const cluster = new SwitchCluster(files, 2);
    cluster.replicaOptions = (id) => ({ incidents: new Incidents(path.join(folder, id)), heapBytes: heapBytes?.() });
    await cluster.start();
    await cluster.client.commands.fill(1);
    await cluster.deploy(files, ['n1']);
    return cluster;
  }

  /** Takes a snapshot on each node, so that no restart replays the earlier commands. */
  async function takeSnapshots(cluster: SwitchCluster<typeof files>): Promise<void> {
    await cluster.pass(5_000);
    for (const { group } of cluster.running) await group.takeSnapshot();
  }

  it('runs a large command, remembers it through restarts, and switches with a raised limit', async () => {
    await using cluster = await upgrading();
    await cluster.client.commands.fill(20);
    expect(cluster.node('n1').replica.switchObstacles()).to.deep.equal([]);
    await cluster.client.commands.fill(60);
    await takeSnapshots(cluster);
    await cluster.deploy();
    await cluster.waitsFor('n1: the command fill has changed 2.5 MiB');
    expect(cluster.node('n1').replica.switchObstacles().join()).to.include(`set limits: { maxEntryBytes: ${4 * MIB} }`);
    cluster.lines.length = 0;
    await cluster.deploy(files, ['n1']);
    await cluster.waitsFor('the command fill');
    expect(cluster.lines.filter((line) => line.includes('cannot end, because the command fill'))).to.have.length(1);
    cluster.hostOptions = { limits: { maxEntryBytes: 4 * MIB } };
    await cluster.deploy();
    await cluster.switched();
    await cluster.client.commands.fill(100);
  });

  it('names the command of a slow timer until it is edited, and none that has only waited', async () => {
    await using cluster = await upgrading();
    await cluster.client.commands.wait(120);
    expect(cluster.node('n1').replica.switchObstacles()).to.deep.equal([]);
    await cluster.client.commands.workLater(200);
    await cluster.until(() => cluster.node('n1').replica.switchObstacles().length > 0, 'the timer has run');
    await takeSnapshots(cluster);
    await cluster.deploy();
    await cluster.waitsFor('n1: the command work has taken');
    expect(cluster.node('n1').replica.switchObstacles().join()).to.match(
      /be 50 ms: set timeLimits: { command: \d+00 }/,
    );
    await cluster.deploy(defineApp({ ...files, commands: { ...files.commands, work: () => undefined } }));
    await cluster.switched();
  });

  it('waits while the state exceeds the memory limit, and switches with the heap that it names', async () => {
    let heapBytes = 16 * MIB;
    await using cluster = await upgrading(() => heapBytes);
    await cluster.client.commands.fill(25);
    await cluster.deploy();
    await cluster.waitsFor(
      'n1, n2: the state exceeds the memory limit of 1.0 MiB: start all nodes with --max-old-space-size=256',
    );
    heapBytes = 256 * MIB;
    await cluster.deploy();
    await cluster.switched();
  });
});
