import { setTimeout as sleep } from 'node:timers/promises';
import { ChaosCluster } from './cluster/chaos-cluster.js';
import { checkAgreement } from './cluster/agreement.js';
import { checkComparisons, takeBaseline } from './cluster/comparisons.js';
import { prepareRuntimes } from './cluster/runtimes.js';
import { runNemesis } from './faults/nemesis.js';
import { type LinkReport, LossyNetwork } from './links/lossy-network.js';
import type { Scheme } from './links/network.js';
import { Caller, type ReadKind, type Tally } from './load/caller.js';
import { epochKeys, spread } from './load/epoch-keys.js';
import { Epochs } from './load/epochs.js';
import { KeyWatcher } from './load/key-watcher.js';
import { LeaseTracker } from './load/lease-tracker.js';
import { LeaseHolder } from './load/lease-holder.js';
import { ExactCounter } from './load/exact-counter.js';
import { checkLastValues } from './load/last-values.js';
import { ObservedChanges } from './load/observed-changes.js';
import { Watcher } from './load/watcher.js';
import { type Moved, Mover } from './shards/mover.js';
import { ShardedStore } from './shards/sharded-store.js';
import { Random } from '@lolraft/tool-process-kit';

export interface RunOptions {
  readonly seed: number;
  readonly seconds: number;
  readonly nodes: number;
  /** The number of shards, which are moved, split and merged during the run. 0: an unsharded store. */
  readonly shards: number;
  readonly callers: number;
  /** Clients that watch all keys, and as many that hold leases. */
  readonly watchers: number;
  readonly reads: readonly ReadKind[];
  readonly readTimeout: number;
  readonly writeTimeout: number;
  /** More arguments for `kvs serve`. */
  readonly serve: readonly string[];
  /** Major versions of Node.js that the nodes take in turn. Empty: that of this process. */
  readonly nodeVersions: readonly number[];
  /** A released commit that some nodes run. */
  readonly released?: string;
  /** If set, nodes use this transport with TLS, over links that delay and lose packets. */
  readonly lossy?: Scheme;
}

export const DEFAULTS: RunOptions = {
  seed: 1,
  seconds: 60,
  nodes: 3,
  shards: 0,
  callers: 6,
  watchers: 2,
  reads: ['leader', 'member', 'range', 'lease', 'local'],
  readTimeout: 2_000,
  writeTimeout: 4_000,
  // Frequent snapshots, so that a node needs one after a long outage.
  serve: ['--snapshot-entries', '2000', '--snapshot-trailing', '200', '--snapshot-bytes', '1048576'],
  nodeVersions: [],
};

/** The defaults for a sharded store, which has no local reads. */
export const SHARDED_DEFAULTS: RunOptions = {
  ...DEFAULTS,
  nodes: 5,
  shards: 64,
  reads: ['leader', 'member', 'range', 'lease'],
};

export interface RunResult extends Readonly<Tally> {
  readonly seed: number;
  readonly seconds: number;
  readonly faults: number;
  /** Calls of the histories that were checked for linearizability. */
  readonly checked: number;
  /** Writes of the clients that wait for every response. */
  readonly counted: number;
  /** Changes that watches delivered. */
  readonly watched: number;
  /** Leases that were held. */
  readonly leases: number;
  /** How often each command of `raftctl shards` was carried out. */
  readonly moved: Readonly<Moved>;
  /** How often it was checked that no key is served by two groups. */
  readonly looks: number;
  /** Comparisons of replicas that were found in the logs. */
  readonly comparisons: number;
  /** The builds and versions of Node.js that ran. */
  readonly ran: readonly string[];
  /** The measured delay and loss of each link. Empty without `lossy`. */
  readonly links: readonly LinkReport[];
}

/** Milliseconds for which the same keys are used. Short enough to check their history in one piece. */
const EPOCH = 5_000;
/** Milliseconds within which a healed cluster must serve. */
const RECOVERY = 60_000;
/** Milliseconds within which pending moves, or the initial split of a new store, must finish. */
const MOVES = 900_000;
const COUNTERS = 3;
const MOVERS = 3;

/** A task that runs while faults are injected. */
interface Task {
  run(signal: AbortSignal): Promise<void>;
}

/** Fires after `seconds`. A short run may never have a leader, so it goes on until a write has succeeded. */
function endOfFaults(seconds: number, tally: Tally): AbortSignal {
  const over = new AbortController();
  const end = performance.now() + seconds * 1_000;
  const timer = setInterval(() => {
    if (performance.now() < end + (tally.writes === 0 ? RECOVERY : 0)) return;
    clearInterval(timer);
    over.abort();
  }, 100).unref();
  return over.signal;
}

/**
 * Runs load and faults for `seconds`, then heals the cluster and checks it.
 * @throws {HistoryViolation} or another error that names the broken guarantee.
 */
export async function run(options: RunOptions, log: (line: string) => void): Promise<RunResult> {
  const { seed, seconds, nodes, shards, callers, watchers, serve } = options;
  const runtimes = await prepareRuntimes(options.nodeVersions, options.released);
  const startedAt = performance.now();
  const epochs = new Epochs();
  const observed = new ObservedChanges();
  const leases = new LeaseTracker(shards === 0);
  const tally: Tally = { writes: 0, reads: 0, ranges: 0, localReads: 0, refused: 0, unknown: 0 };
  const moved: Moved = {};
  const logTimed = (line: string): void => {
    log(`${((performance.now() - startedAt) / 1_000).toFixed(1).padStart(8)} s  ${line}`);
  };
  const network = options.lossy === undefined ? undefined : new LossyNetwork(options.lossy);
  await using cluster = await ChaosCluster.start({
    nodes,
    runtimes,
    network,
    serve: [
      ...serve,
      ...(options.reads.includes('lease') ? ['--leases', 'true'] : []),
      ...(shards === 0 ? [] : ['--shards', String(shards)]),
    ],
  });
  await using store = shards === 0 ? undefined : new ShardedStore(cluster);
  // Half of the runs start the load while the new store is still being split into shards.
  if (store !== undefined && seed % 2 === 0) {
    await store.waitUntilStable(shards, MOVES);
    logTimed(`there are ${String(shards)} shards`);
  }
  const several = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i));
  const drawn = (i: number): Random => new Random(seed + 1_000 + i);
  const calling = several(
    callers,
    (i) => new Caller(`c${String(i)}`, i, cluster, new Random(seed + 1 + i), epochs, observed, tally, options),
  );
  const watching = several(
    shards === 0 ? watchers : 0,
    (i) => new Watcher(`w${String(i)}`, cluster, drawn(i), observed, leases),
  );
  const following = several(shards === 0 ? 0 : watchers, (i) => new KeyWatcher(cluster, drawn(i), leases));
  const holding = several(
    watchers,
    (i) => new LeaseHolder(`h${String(i)}`, cluster, drawn(watchers + i), leases, observed),
  );
  const counting = several(
    COUNTERS,
    (i) => new ExactCounter(`${spread(callers + i)}/patient`, cluster, drawn(2_000 + i)),
  );
  const clients = [...calling, ...watching, ...following, ...holding, ...counting];
  const keys = (): string[] => [...epochKeys(epochs.current), ...counting.map(({ key }) => key)];
  const moving =
    store === undefined
      ? []
      : several(MOVERS, (i) => new Mover(cluster, store, drawn(3_000 + i), { shards, keys, moved, log: logTimed }));
  const tasks: Task[] = [...clients, ...moving, ...(store === undefined ? [] : [store])];
  try {
    const over = endOfFaults(seconds, tally);
    const counts = (): number[] => counting.map(({ count }) => count);
    const faults = await underFaults(tasks, epochs, over, (signal) =>
      runNemesis(cluster, new Random(seed), counts, signal, logTimed),
    );
    await cluster.heal();
    logTimed('all faults are healed');
    // Wait for leases to expire first. Otherwise keys could vanish between the reads of two nodes.
    await Promise.all(holding.map((holder) => holder.expectNone(RECOVERY)));
    // The checks look for each replica on a fixed host, so the service must not balance itself meanwhile.
    await store?.pause(RECOVERY);
    await store?.waitUntilStable(1, MOVES);
    await store?.checkAll(RECOVERY);
    const baseline = await takeBaseline(cluster);
    const revision = await checkAgreement(cluster, RECOVERY);
    await Promise.all(watching.map((watcher) => watcher.watchAll(revision, AbortSignal.timeout(RECOVERY))));
    observed.check();
    for (const client of [...calling, ...counting]) await client.checkCount();
    epochs.next();
    epochs.check();
    await checkLastValues(cluster, epochs.last);
    logTimed('all responses are checked');
    const links = (await network?.verify()) ?? [];
    await checkComparisons(cluster, RECOVERY, baseline);
    logTimed('the replicas are compared');
    return {
      seed,
      seconds,
      faults,
      checked: epochs.checked,
      watched: following.reduce((sum, { count }) => sum + count, observed.count),
      counted: counting.reduce((sum, { count }) => sum + count, 0),
      leases: holding.reduce((sum, { count }) => sum + count, 0),
      ...tally,
      moved,
      looks: store?.ownershipChecks ?? 0,
      comparisons: cluster.comparisons,
      ran: cluster.ran,
      links,
    };
  } finally {
    await Promise.all(clients.map((client) => client[Symbol.asyncDispose]()));
  }
}

/** Runs the tasks under faults, and returns the number of faults. The first failure stops all tasks. */
async function underFaults(
  tasks: readonly Task[],
  epochs: Epochs,
  over: AbortSignal,
  nemesis: (signal: AbortSignal) => Promise<number>,
): Promise<number> {
  const stop = new AbortController();
  const signal = AbortSignal.any([over, stop.signal]);
  const failures: unknown[] = [];
  const guard = async <T>(task: Promise<T>): Promise<T | undefined> => {
    try {
      return await task;
    } catch (error) {
      failures.push(error);
      stop.abort();
      return undefined;
    }
  };
  const [faults] = await Promise.all([
    guard(nemesis(signal)),
    guard(rotateEpochs(epochs, signal)),
    ...tasks.map((task) => guard(task.run(signal))),
  ]);
  if (failures.length > 0) throw failures[0];
  return faults ?? 0;
}

async function rotateEpochs(epochs: Epochs, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await sleep(EPOCH, undefined, { signal }).catch(() => undefined);
    epochs.next();
    epochs.check();
  }
}
