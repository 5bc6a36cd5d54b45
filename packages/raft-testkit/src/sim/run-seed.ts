import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { Administrator } from './actors/administrator.js';
import { AppRun, type AppUnderTest } from './app/app-run.js';
import { SimulationError } from './base-sim-cluster.js';
import { checkHistories } from './checks/check-histories.js';
import { checkReserve } from './checks/reserve-checks.js';
import { DiskFiller } from './actors/disk-filler.js';
import { DiskLosses } from './actors/disk-losses.js';
import { drawAppScenario } from './scenarios/app-scenario.js';
import { drawScenario } from './scenarios/draw-scenario.js';
import { Duplicates } from './actors/duplicates.js';
import { DurableRun } from './durable/durable-run.js';
import { startOnEmptyDisks } from './actors/empty-starts.js';
import { ForcedRecoveryCheck } from './checks/forced-recovery.js';
import { Growth } from './actors/growth.js';
import { checkBootstrap, checkFailover, checkLiveness } from './checks/liveness.js';
import { Nemesis } from './actors/nemesis.js';
import { bootstrapRecordOf, NewGroups } from './actors/new-groups.js';
import { SimRandom } from './kernel/random.js';
import type { Scenario } from './scenarios/scenario.js';
import type { Replay } from './scenarios/scenario-json.js';
import { SimCluster } from './sim-cluster.js';
import type { SimNode } from './sim-node.js';
import { Upgrader } from './actors/upgrader.js';
import type { Violation } from './kernel/kernel.js';
import { Workload } from './workload/workload.js';

export interface SeedResult {
  readonly seed: number;
  readonly violation: Violation | undefined;
  readonly scenario: Scenario;
  /** A 64-bit hash of the trace, in hexadecimal. */
  readonly hash: string;
  /** Messages, timers, completed writes and client calls that reached a host. */
  readonly inputs: number;
  readonly simulatedMs: number;
  readonly committed: number;
  readonly calls: { readonly ok: number; readonly notApplied: number; readonly unknown: number };
  /** Keys whose linearizability check exceeded its bound. The invariant checks still cover them. */
  readonly undecided: number;
}

export interface RunOptions {
  /** Gets one line for each event. */
  readonly onLine?: (line: string) => void;
  /** Overrides the drawn number of nodes. */
  readonly nodes?: number;
  /** Called with the cluster before the run starts. */
  readonly onCluster?: (cluster: SimCluster) => void;
}

/** With `app` and `clients`, a run has your state machine and your load in place of the simulator's own. */
export type SeedOptions = RunOptions & (AppUnderTest | { readonly app?: undefined; readonly clients?: undefined });

const RUN_OPTIONS = { onLine: true, nodes: true, onCluster: true } as const;

/** Whether either option is given. `AppRun` refuses one without the other. */
function hasApp(options: Partial<Record<keyof AppUnderTest, unknown>>): options is AppUnderTest {
  return options.app !== undefined || options.clients !== undefined;
}

/**
 * One run: a cluster, load and faults, all drawn from the seed; then all faults end, and the cluster must recover; then
 * the clients' histories are checked. The same seed gives the same run.
 * @throws {SimulationError} if a run with `app` fails, so that no test can overlook it. Other runs return their
 *   `violation`.
 */
export async function runSeed(seed: number, options: SeedOptions = {}): Promise<SeedResult> {
  warnOfUnknownOptions('runSeed', options, { ...RUN_OPTIONS, app: true, clients: true });
  const random = new SimRandom(seed);
  if (!hasApp(options)) return run({ seed, scenario: drawScenario(random, options.nodes) }, options);
  const appRun = new AppRun(options);
  const scenario = drawAppScenario(random, appRun.makesSnapshots, options.nodes);
  const result = await run({ seed, scenario }, options, appRun);
  if (result.violation === undefined) return result;
  const advice = `To repeat this run, call runSeed(${seed}, options) again. Add onLine: console.log to see its events.`;
  throw new SimulationError({ ...result.violation, what: `${result.violation.what}\n${advice}` });
}

/** Runs a fixed scenario. The seed decides everything else. */
export function runScenario(replay: Replay, options: RunOptions = {}): Promise<SeedResult> {
  warnOfUnknownOptions('runScenario', options, RUN_OPTIONS);
  return run(replay, options);
}

async function run({ seed, scenario }: Replay, options: RunOptions, appRun?: AppRun): Promise<SeedResult> {
  const { onLine, onCluster } = options;
  const cluster = new SimCluster({
    seed: seed + 0x5eed,
    ...scenario,
    ...appRun?.settings,
    spares: (scenario.membership?.spares ?? 0) + (scenario.growth?.voters ?? 0) + (scenario.growth?.learners ?? 0),
    ...(onLine === undefined ? undefined : { onLine }),
  });
  onCluster?.(cluster);
  configureNodes(cluster, scenario);
  const durable = scenario.durable && new DurableRun(cluster, scenario.durable);
  const filler = DiskFiller.of(cluster, scenario);
  const upgrader = Upgrader.of(cluster, scenario);
  const late = startNodes(cluster, scenario);
  const workload = new Workload(cluster, scenario);
  const nemesis = new Nemesis(cluster, scenario);
  if (scenario.lateStart?.atFailover === true) startAtFailover(cluster, late);
  const administrator = Administrator.of(cluster, scenario);
  const losses = DiskLosses.of(cluster, scenario);
  const growth = new Growth(cluster, scenario);
  const duplicates = Duplicates.of(cluster, scenario);
  const newGroups = NewGroups.of(cluster, scenario);
  appRun?.start(cluster, scenario);
  await cluster.kernel.run(() => false, scenario.duration);
  for (const actor of [workload, administrator, losses, upgrader, growth, duplicates, durable, filler]) actor?.stop();
  let undecided = 0;
  if (cluster.kernel.violation === undefined) {
    nemesis.stop();
    await appRun?.finishClients(cluster);
    await checkLiveness(cluster, () => losses?.settled ?? true);
  }
  if (cluster.kernel.violation === undefined) await durable?.checkAtEnd();
  if (cluster.kernel.violation === undefined) await appRun?.compareReplicas(cluster);
  await checkRecovered(cluster, scenario, newGroups);
  upgrader?.check();
  if (cluster.kernel.violation === undefined) cluster.calls.checkPromises(cluster.ledgers);
  if (cluster.kernel.violation === undefined) undecided = checkHistories(cluster);
  if (isRecoveryDue(cluster, scenario)) await new ForcedRecoveryCheck(cluster).run();
  return {
    seed,
    violation: cluster.kernel.violation,
    scenario,
    hash: cluster.kernel.trace.hash,
    inputs: cluster.kernel.inputs,
    simulatedMs: cluster.now,
    committed: cluster.ledgers.reduce((sum, { committed }) => sum + committed, 0),
    calls: countCalls(cluster),
    undecided,
  };
}

function configureNodes({ nodes }: SimCluster, scenario: Scenario): void {
  const { explicitBootstrap } = scenario;
  const record = bootstrapRecordOf(nodes.slice(0, scenario.nodes));
  for (const node of nodes) {
    const clock = scenario.clocks[node.index];
    if (clock !== undefined) node.settings = { ...node.settings, clock };
    node.knowsRest = node.index >= (scenario.restless ?? 0);
    if (scenario.losses?.autoRenew === true) node.autoRenew = true;
    if (scenario.membership?.returns === true) node.certificateDate = -1_000;
    if (explicitBootstrap !== undefined) {
      node.bootstrapRecord = record;
      if (node.index >= explicitBootstrap) node.begins = 'joins';
    }
    const electionTimeoutMin = scenario.electionTimeouts?.[node.index];
    if (electionTimeoutMin === undefined) continue;
    node.settings = { ...node.settings, consensus: { ...node.settings.consensus, electionTimeoutMin } };
  }
}

/** Starts the nodes, some of them after a delay. Returns the nodes that start late. */
function startNodes({ nodes, kernel }: SimCluster, { nodes: members, lateStart, duration }: Scenario): SimNode[] {
  const late = nodes.slice(members - (lateStart?.nodes ?? 0), members);
  for (const node of nodes) {
    if (!late.includes(node)) node.start();
    else
      kernel.after(Math.min(duration, kernel.random.between(0.3, 1) * (lateStart?.delay ?? 0)), () => {
        node.start();
      });
  }
  return late;
}

function startAtFailover(cluster: SimCluster, late: SimNode[]): void {
  const { onRole } = cluster;
  cluster.onRole = (node, group, role, term) => {
    onRole(node, group, role, term);
    if (role !== 'leader' || cluster.ledger(group).committed === 0) return;
    for (const each of late.splice(0))
      cluster.kernel.after(0, () => {
        each.start();
        connectOnceSeated(cluster, each, group);
      });
  };
}

/** Heals the links of a late member once it has a seat, so that it meets a former leader that is still cut off. */
function connectOnceSeated(cluster: SimCluster, node: SimNode, group: number): void {
  const { kernel, network, consensus } = cluster;
  const deadline = kernel.now + consensus.electionTimeoutMax;
  const poll = (): void => {
    if (node.group(group)?.consensusState.seated === true) {
      for (const { index } of cluster.nodes) {
        network.heal(node.index, index);
        network.heal(index, node.index);
      }
    } else if (kernel.now < deadline) kernel.quietly(consensus.heartbeatInterval / 4, poll);
  };
  poll();
}

/** The checks that need a cluster without faults. */
async function checkRecovered(cluster: SimCluster, scenario: Scenario, groups: NewGroups | undefined): Promise<void> {
  const isSound = (): boolean => cluster.kernel.violation === undefined;
  const absent = scenario.newGroups?.absent;
  if (groups !== undefined && absent !== undefined && isSound()) {
    await checkBootstrap(cluster, groups, absent);
    if (isSound()) await checkLiveness(cluster);
  }
  if (scenario.emptyStarts !== undefined && isSound()) {
    await startOnEmptyDisks(cluster, scenario.nodes, scenario.emptyStarts);
    if (isSound()) await checkLiveness(cluster);
  }
  if (scenario.reserve !== undefined && isSound()) await checkReserve(cluster);
  if (scenario.failover === true && isSound()) await checkFailover(cluster);
}

/** The forced recovery phase copies no files of apps, and cannot settle a dispute between replicas. */
function isRecoveryDue(cluster: SimCluster, { forcedRecovery, durable }: Scenario): boolean {
  const isSound = cluster.kernel.violation === undefined && cluster.ledger(0).corrupted.size === 0;
  return forcedRecovery === true && durable === undefined && isSound;
}

function countCalls(cluster: SimCluster): SeedResult['calls'] {
  const count = { ok: 0, notApplied: 0, unknown: 0 };
  for (const { end } of cluster.calls.history) if (end !== undefined) count[end.type]++;
  return count;
}
