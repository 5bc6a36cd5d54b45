import { expect } from 'chai';
import { checkHistories } from '../../src/sim/checks/check-histories.js';
import { checkLiveness } from '../../src/sim/checks/liveness.js';
import { DurableRun } from '../../src/sim/durable/durable-run.js';
import { type Scenario, SimCluster, steadyScenario } from '../../src/sim/index.js';
import { Workload } from '../../src/sim/workload/workload.js';
import type { Kind } from './fixture.js';

/** The soak tries every step. */
const STRIDE = process.env['LOL_EVERY_STEP'] === undefined ? 41 : 1;
/** Simulated milliseconds after the first election. */
const AT = { followerReturns: 130, backup: 175, end: 210 };

const steady = steadyScenario(3);
const SCENARIO: Scenario = {
  ...steady,
  consensus: {
    ...steady.consensus,
    heartbeatInterval: 20,
    electionTimeoutMin: 100,
    electionTimeoutMax: 200,
    checkInterval: 40,
    // Otherwise queued and retained entries would bring the follower up to date.
    maxInflightMessages: 1,
    maxAppendBytes: 150,
  },
  network: { ...steady.network, dialMin: 1, dialMax: 5 },
  compaction: { entries: 4, growth: 0, trailingEntries: 0, trailingBytes: 0, keep: 1 },
  sessions: { share: 0.9, attempts: 10, impatience: 50, leave: 0 },
  clients: 2,
  thinkMax: 10,
  burst: 1,
  stray: 0,
};

/** Begins the scenario: clients write, a follower returns after the log was compacted, and a backup is read. */
async function begin(kind: Kind, kills: number, lines?: string[]) {
  const cluster = new SimCluster({ ...SCENARIO, seed: 1, ...(lines && { onLine: (line) => lines.push(line) }) });
  const never = { fileFaultEvery: Infinity, backupEvery: Infinity };
  const run = new DurableRun(cluster, { kind, kills, syncMax: 4, syncFailures: 0, ...never });
  cluster.startAll();
  await checkLiveness(cluster);
  const leader = cluster.leader()!;
  const follower = cluster.node((leader.index + 1) % 3);
  const workload = new Workload(cluster, SCENARIO);
  follower.crash();
  cluster.kernel.after(AT.followerReturns, () => follower.start());
  cluster.kernel.after(AT.backup, () => run.backups.begin(leader, 0, true));
  const victims = { 'the leader': [leader], 'the follower': [follower], 'all nodes': cluster.nodes };
  return { cluster, run, workload, follower, victims, end: cluster.now + AT.end };
}

for (const kind of ['inPlace', 'appendOnly'] as const) {
  describe(`a short scenario with durable state, ${kind}`, function () {
    this.timeout(1_800_000);

    it('has checkpoints, an install, a checkpoint after it, and a backup', async () => {
      const lines: string[] = [];
      const { cluster, run, follower } = await begin(kind, 0, lines);
      await cluster.pass(AT.followerReturns);
      const { lastIndex } = follower.disk.group(cluster.leader()!.group(0)!.id)!;
      await cluster.pass(AT.end - AT.followerReturns);
      const own = lines.filter((line) => line.includes(follower.id) && line.includes('##')).join('\n');
      const [, installed] = /.*state of the snapshot at (\d+).*has a snapshot/s.exec(own) ?? [];
      expect(Number(installed), own).to.be.above(lastIndex);
      expect(run.backups.completed).to.equal(1);
    });

    const faults = [
      ['a power loss', 'the leader'],
      ['a power loss', 'the follower'],
      ['a power loss', 'all nodes'],
      ['a kill', 'all nodes'],
    ] as const;
    for (const [i, [fault, victim]] of faults.entries()) {
      it(`survives ${fault} of ${victim} at any step`, async () => {
        for (let step = (7 * i) % STRIDE; ; step += STRIDE) {
          const { cluster, workload, victims, end } = await begin(kind, fault === 'a kill' ? 1 : 0);
          const { kernel } = cluster;
          const at = kernel.steps + step;
          const isReached = await kernel.run(() => kernel.steps >= at, end);
          for (const node of victims[victim]) node.crash();
          workload.stop();
          cluster.startAll();
          await checkLiveness(cluster);
          checkHistories(cluster);
          expect(kernel.violation && JSON.stringify(kernel.violation), `step ${step}`).to.equal(undefined);
          if (!isReached) return;
        }
      });
    }
  });
}
