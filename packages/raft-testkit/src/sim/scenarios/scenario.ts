import type { CompactionOptions, ConsensusOptions, BootstrapSettings, HostLimits } from '@lolraft/raft-core';
import { DEFAULT_GROUP_SETTINGS, DEFAULT_HOST_LIMITS } from '@lolraft/raft-core/internal';
import type { NetworkSettings } from '../network/network-settings.js';
import type { ProcessSettings } from '../kernel/process.js';
import type { SimRandom } from '../kernel/random.js';
import type { ClockSettings } from '../kernel/sim-clock.js';
import type { DiskSettings } from '../storage/sim-disk.js';
import type { SnapshotSettings } from '../storage/sim-snapshots.js';

/** The relative frequency of each kind of fault. */
export interface FaultWeights {
  readonly crash: number;
  readonly crashAtWrite: number;
  readonly crashAll: number;
  readonly pause: number;
  readonly cutNode: number;
  readonly cutOneWay: number;
  readonly split: number;
  readonly reset: number;
  readonly hang: number;
  readonly full: number;
  readonly fail: number;
  readonly clock: number;
  readonly place: number;
  /** Stops one group on a node, and starts it again. Absent: 0, as in older scenario files. */
  readonly restartGroup?: number;
  /** Changes the state of one replica of a group, once. Absent: 0. */
  readonly corrupt?: number;
  /** Pauses all hosts at once. Absent: 0. */
  readonly pauseAll?: number;
  /** Cuts the link between two nodes. Absent: 0. */
  readonly cutLink?: number;
}

/** Random membership changes. */
export interface MembershipSettings {
  /** Whether removed nodes are added again, and get an empty disk before or after that. Only for one group. */
  readonly returns?: boolean;
  /** Nodes that are not initial members, and wait to be added. */
  readonly spares: number;
  /** Mean milliseconds between two requests. */
  readonly every: number;
  /** The probability of a fault at the leader when it appends a configuration. */
  readonly faults: number;
}

/** Clients that write in sessions. */
export interface SessionSettings {
  /** The fraction of writes that use a session. */
  readonly share: number;
  /** The maximum number of attempts per command. */
  readonly attempts: number;
  /** The maximum milliseconds before a command without a response is resent. */
  readonly impatience: number;
  /** The probability of sending a keep-alive or closing the session instead. */
  readonly leave: number;
}

/** Upgrades from cluster version 1, rollbacks, raises of the version, and changes of group settings. */
export interface UpgradeSettings {
  /** Mean milliseconds between two actions. */
  readonly every: number;
}

/** Disks that are lost, one at a time, and replaced as the runbook says. */
export interface LossSettings {
  /** Mean milliseconds between two losses. */
  readonly every: number;
  /** The maximum milliseconds that a node runs with its new disk and its usual command before an operator steps in. */
  readonly neglect: number;
  /** How many starts of an old copy fail before it reaches a peer. Absent: 0. */
  readonly failedStarts?: number;
  /** If true, disks are only put back from old copies, and never emptied. */
  readonly onlyOldCopies?: boolean;
  /** Whether a node with an empty disk asks for its renewal itself, and no operator does. */
  readonly autoRenew?: boolean;
}

/** Nodes that are added to every initial group as soon as it has a leader. */
export interface GrowthSettings {
  readonly voters: number;
  readonly learners: number;
}

/** Initial members that are started after the others. */
export interface LateStartSettings {
  /** How many members start late. They are the last initial members. */
  readonly nodes: number;
  /** Milliseconds until each late member starts, at most. */
  readonly delay: number;
  /** If true, a late member starts earlier if a group replaces its leader. The former leader has then never met it. */
  readonly atFailover?: boolean;
}

/** Groups that are created on running hosts. */
export interface NewGroupSettings {
  /** How many groups are created while there are faults. */
  readonly count: number;
  /** The number of initial members of each group. Other hosts create it too, and wait to be added. */
  readonly members: number;
  /** If set, one more group is created after the faults, while one of its three members is down or keeps restarting. */
  readonly absent?: 'down' | 'restarting';
}

/** Second processes of running nodes, at another address and one at a time. */
export interface DuplicateSettings {
  /** Milliseconds between two duplicates, on average. */
  readonly every: number;
  /** The share of duplicates that runs on a copy of the node's disk. The others have an empty disk. */
  readonly copies: number;
}

/** Apps that keep their state in simulated files. Times are milliseconds. */
export interface DurableSettings {
  /** An app that changes its files in place has `DurableState.applied`. */
  readonly kind: 'inPlace' | 'appendOnly';
  readonly sinceClusterVersion?: number;
  readonly syncMax: number;
  /** The probability that a sync fails. */
  readonly syncFailures: number;
  /** The share of crashes that keep all unsynced writes to these files. The others are power losses. */
  readonly kills: number;
  /** The mean time between lost, old or foreign files, or Infinity. */
  readonly fileFaultEvery: number;
  /** The mean time between two backups, or Infinity. */
  readonly backupEvery: number;
}

/** Everything that a seed decides before the first event. */
export interface Scenario {
  /** The number of initial members. */
  readonly nodes: number;
  /** Undefined: no random membership changes. */
  readonly membership?: MembershipSettings;
  /** Undefined: every node runs this build. */
  readonly upgrades?: UpgradeSettings;
  /** Undefined: disks may fail, but keep their data. */
  readonly losses?: LossSettings;
  readonly groups: number;
  /** Non-default bootstrap settings of the groups. If present, clocks stay within its `maxClockDrift`. */
  readonly settings?: Partial<BootstrapSettings>;
  readonly consensus: ConsensusOptions;
  /** The `electionTimeoutMin` of each node; undefined: all have that of `consensus`, as they should. */
  readonly electionTimeouts?: readonly number[];
  readonly limits: HostLimits;
  readonly network: NetworkSettings;
  readonly disk: DiskSettings;
  readonly process: ProcessSettings;
  readonly clocks: readonly ClockSettings[];
  readonly applyMax: number;
  /** Undefined: no snapshots. */
  readonly compaction?: Partial<CompactionOptions>;
  /** Undefined: apps keep their state in memory. Needs `compaction`. */
  readonly durable?: DurableSettings;
  /** Undefined: disks have no reserve. `every` is the mean milliseconds between two changes of their free space. */
  readonly reserve?: { readonly every: number };
  readonly snapshots: SnapshotSettings;
  readonly snapshotPadding: number;
  /** Simulated milliseconds with faults. */
  readonly duration: number;
  /** Mean milliseconds between two faults, or Infinity for none. */
  readonly faultEvery: number;
  /** Milliseconds at the beginning without the faults of `faultEvery`. Absent: 0. */
  readonly faultsFrom?: number;
  readonly faults: FaultWeights;
  /** The probability of a fault at a node when it campaigns or wins an election. */
  readonly electionFaults: number;
  readonly clients: number;
  readonly thinkMax: number;
  /** Milliseconds that a client waits for responses before it continues without them. */
  readonly patience: number;
  /** The probability that a client calls a random node instead of the presumed leader. */
  readonly stray: number;
  readonly keys: number;
  /** The maximum number of commands that a client has in flight. */
  readonly burst: number;
  readonly paddingMax: number;
  /** Undefined: no sessions. */
  readonly sessions?: SessionSettings;
  /** How many nodes, from the first, run a build that does not support rest. Absent: none. */
  readonly restless?: number;
  readonly growth?: GrowthSettings;
  readonly lateStart?: LateStartSettings;
  readonly newGroups?: NewGroupSettings;
  readonly duplicates?: DuplicateSettings;
  /**
   * The number of initial members, counted from the first, that start with a bootstrap record naming every member's
   * store. The others start as if they were joining. Groups that are created later get such a record too. If absent,
   * bootstrap is automatic.
   */
  readonly explicitBootstrap?: number;
  /** How many initial members, but not all, start on empty disks after the faults, while the rest is down. */
  readonly emptyStarts?: number;
  /** Whether a leader's host dies at the very end. Each group that keeps a majority must then serve again. */
  readonly failover?: boolean;
  /** Whether a minority is recovered by force after all other checks (rule 26). Only for one group. */
  readonly forcedRecovery?: boolean;
}

function consensusOf(random: SimRandom): ConsensusOptions {
  const heartbeatInterval = random.pick([20, 50, 100, 150]);
  const electionTimeoutMin = Math.floor(heartbeatInterval * random.between(2.5, 8));
  return {
    heartbeatInterval,
    electionTimeoutMin,
    electionTimeoutMax: Math.floor(electionTimeoutMin * random.between(1, 4)),
    phiThreshold: random.pick([1, 4, 8, 16]),
    closedConnectionSpread: random.pick([0, 20, 60]),
    // One entry per message exposes the states between two entries.
    maxAppendBytes: random.weighted([
      [35, 1],
      [15, 150],
      [15, 1_000],
      [35, 256 * 1024],
    ]),
    maxInflightMessages: random.weighted([
      [20, 1],
      [20, 2],
      [20, 8],
      [40, 64],
    ]),
    maxInflightBytes: random.weighted([
      [15, 1],
      [15, 500],
      [70, 4 * 1024 * 1024],
    ]),
    maxUncommittedBytes: random.weighted([
      [15, 300],
      [15, 3_000],
      [70, 64 * 1024 * 1024],
    ]),
    // Without a cache, everything that is not new is read from the disk.
    logCacheBytes: random.weighted([
      [25, 0],
      [25, 400],
      [50, 16 * 1024 * 1024],
    ]),
    snapshotPatience: electionTimeoutMin * 10,
    commitNoticeDelay: random.pick([0, 1, 10, 40]),
    // Commits are far apart here, so only a long delay makes a leader busy. The delay is not drawn, so that known seeds
    // keep their faults.
    appendDelay: electionTimeoutMin % 3 === 0 ? 5 : 500,
    rest: true,
  };
}

function limitsOf(random: SimRandom): HostLimits {
  return {
    ...DEFAULT_HOST_LIMITS,
    maxEntryBytes: 4_096,
    maxPendingWrites: random.weighted([
      [20, 3],
      [80, 16_384],
    ]),
    maxPendingReads: random.weighted([
      [20, 3],
      [80, 16_384],
    ]),
    maxApplyBytes: random.pick([1, 300, 1024 * 1024]),
    maxReadBytes: random.pick([1, 300, 1024 * 1024]),
    maxApplyLag: random.weighted([
      [15, 1],
      [85, 65_536],
    ]),
    readTimeout: random.pick([100, 1_000, 5_000]),
  };
}

/** Slow enough to matter, quick enough for elections to succeed once the faults are over. */
function networkOf(random: SimRandom, electionTimeoutMin: number): NetworkSettings {
  const scale = electionTimeoutMin / random.pick([400, 100, 40, 10]);
  return {
    delayMin: scale * 0.2,
    delayMax: scale,
    tailChance: random.pick([0, 0, 0.01, 0.1, 0.3]),
    tailMax: electionTimeoutMin * random.between(0.2, 3),
    loss: random.pick([0, 0, 0.01, 0.1]),
    disorder: random.pick([0, 0, 0, 0.2]),
    duplication: random.pick([0, 0, 0, 0.1]),
    dialMin: 1,
    dialMax: random.pick([10, 100, electionTimeoutMin]),
    noticeMax: random.pick([1, 20, electionTimeoutMin]),
    silence: electionTimeoutMin * random.between(0.5, 4),
  };
}

function diskOf(random: SimRandom, electionTimeoutMin: number): DiskSettings {
  const slowest = random.pick([0.5, 5, electionTimeoutMin / 8]);
  return {
    writeMin: slowest / 5,
    writeMax: slowest,
    tailChance: random.pick([0, 0.01, 0.05]),
    tailMax: electionTimeoutMin * random.between(0.1, 2),
    readMin: slowest / 20,
    readMax: slowest,
  };
}

/** Some runs have only a few kinds of faults, so that one kind does not mask another. */
function faultsOf(random: SimRandom): FaultWeights {
  const all = random.chance(0.4);
  const weight = (usual: number): number => (all || random.chance(0.35) ? usual : 0);
  return {
    crash: weight(4),
    crashAtWrite: weight(4),
    crashAll: weight(1),
    pause: weight(3),
    cutNode: weight(4),
    cutOneWay: weight(3),
    split: weight(3),
    reset: weight(2),
    hang: weight(2),
    full: weight(2),
    fail: weight(1),
    clock: weight(2),
    place: weight(2),
  };
}

/** @internal Thresholds so small that a run takes many snapshots, and followers often need compacted entries. */
export function compactionOf(random: SimRandom, electionTimeoutMin: number): Partial<CompactionOptions> {
  return {
    method: random.pick(['copy', 'copy', 'fold']),
    entries: random.pick([6, 20, 80]),
    bytes: random.pick([500, 1e9]),
    growth: 0,
    interval: random.pick([Infinity, Infinity, electionTimeoutMin * 3]),
    trailingEntries: random.pick([0, 0, 3, 30]),
    trailingBytes: random.pick([0, 1e9, 1e9]),
    fetchingBytes: random.pick([0, 1e9]),
    keep: random.pick([1, 1, 2]),
    retryMin: electionTimeoutMin / 10,
    retryMax: electionTimeoutMin,
    pinLimit: electionTimeoutMin * random.pick([0.2, 5]),
    fetchRate: random.pick([Infinity, Infinity, 200_000]),
  };
}

/** Changes so frequent that they overlap with each other, with elections and with faults. */
function membershipOf(random: SimRandom, electionTimeoutMin: number): MembershipSettings {
  return {
    spares: random.pick([0, 1, 2, 2, 3, 4, 6]),
    every: electionTimeoutMin * random.pick([0.3, 1, 3]),
    faults: random.pick([0, 0.1, 0.4]),
  };
}

function sessionsOf(random: SimRandom, electionTimeoutMin: number): SessionSettings {
  return {
    share: random.pick([0.5, 0.95]),
    attempts: random.pick([3, 10, 30]),
    impatience: electionTimeoutMin * random.pick([0.05, 0.5, 2]),
    leave: random.pick([0, 0.02]),
  };
}

/** Draws the settings, load and faults that every run has. `drawScenario` adds to them. */
export function drawBasicScenario(random: SimRandom, fixedNodes?: number): Scenario {
  const drawn = random.weighted([
    [5, 1],
    [8, 2],
    [42, 3],
    [12, 4],
    [23, 5],
    [4, 6],
    [6, 7],
  ]);
  const nodes = fixedNodes ?? drawn;
  const consensus = consensusOf(random);
  const { electionTimeoutMin } = consensus;
  const busy = random.pick([0, 0, 0.2, 2]);
  const drift = random.pick([0, 0.01, 0.1]);
  const membership = random.chance(0.5) ? membershipOf(random, electionTimeoutMin) : undefined;
  const scenario: Scenario = {
    ...(membership === undefined ? undefined : { membership }),
    nodes,
    groups: random.weighted([
      [60, 1],
      [15, 2],
      [15, 3],
      [10, 5],
    ]),
    consensus,
    // All groups of a host share the log cache size of one group.
    limits: { ...limitsOf(random), maxCachedLogBytes: consensus.logCacheBytes },
    network: networkOf(random, electionTimeoutMin),
    disk: diskOf(random, electionTimeoutMin),
    process: { turnMin: 0, turnMax: busy },
    clocks: Array.from({ length: nodes + (membership?.spares ?? 0) }, () => ({
      rate: random.between(1 - drift, 1 + drift),
      origin: random.between(0, 100_000),
      slack: random.pick([0, 1, 5]),
    })),
    applyMax: random.pick([0, 0, 0, 5]),
    ...(random.chance(0.6) ? { compaction: compactionOf(random, electionTimeoutMin) } : undefined),
    snapshots: {
      shared: random.chance(0.4),
      stepMax: random.pick([0.5, 5, electionTimeoutMin / 5]),
      failures: random.pick([0, 0, 0.02, 0.2]),
    },
    snapshotPadding: random.chance(0.06) ? 200_000 : 0,
    duration: electionTimeoutMin * random.between(15, 60),
    faultEvery: random.chance(0.05) ? Infinity : electionTimeoutMin * random.pick([0.3, 0.8, 2]),
    faults: faultsOf(random),
    electionFaults: random.pick([0, 0.05, 0.3]),
    clients: random.pick([1, 2, 4, 8]),
    thinkMax: electionTimeoutMin * random.pick([0.02, 0.1, 0.3]),
    patience: electionTimeoutMin * random.pick([0.1, 0.5, 20]),
    stray: random.pick([0.05, 0.3]),
    keys: random.pick([1, 3, 8]),
    burst: random.pick([1, 4, 20, 40]),
    paddingMax: random.pick([0, 0, 100, 2_000]),
    ...(random.chance(0.5) ? { sessions: sessionsOf(random, electionTimeoutMin) } : undefined),
  };
  const maxClockDrift = boundOf(drift);
  const withLeases: Scenario = random.chance(0.4)
    ? { ...scenario, settings: { leases: true, maxClockDrift } }
    : scenario;
  // Upgrades are drawn last, so that seeds without upgrades keep their runs.
  const upgrades = random.chance(0.2) ? { every: electionTimeoutMin * random.pick([0.5, 2, 5]) } : undefined;
  // Leases may be enabled during the run.
  const upgraded = upgrades && { settings: { leases: false, maxClockDrift }, ...withLeases, upgrades };
  return withAdverseTiming(random, { ...(upgraded ?? withLeases), ...lossesOf(random, nodes, electionTimeoutMin) });
}

function lossesOf(random: SimRandom, nodes: number, electionTimeoutMin: number): { readonly losses?: LossSettings } {
  // A cluster of fewer than three nodes cannot tolerate a lost disk.
  if (nodes < 3 || !random.chance(0.35)) return {};
  const every = electionTimeoutMin * random.pick([0.5, 4, 15]);
  return { losses: { every, neglect: electionTimeoutMin * random.pick([0.5, 5, 15]) } };
}

/** Occasionally gives nodes different election timeouts, or makes each disk write take nearly an election timeout. */
function withAdverseTiming(random: SimRandom, scenario: Scenario): Scenario {
  const { heartbeatInterval, electionTimeoutMin, electionTimeoutMax } = scenario.consensus;
  const timeouts = [Math.max(2 * heartbeatInterval, electionTimeoutMin / 2), electionTimeoutMin, electionTimeoutMax];
  const differ = random.chance(0.1);
  const slow = random.chance(0.1);
  const hard = {
    ...scenario,
    ...(differ ? { electionTimeouts: scenario.clocks.map(() => random.pick(timeouts)) } : undefined),
    ...(slow
      ? { disk: { ...scenario.disk, writeMin: electionTimeoutMin * 0.4, writeMax: electionTimeoutMin * 0.9 } }
      : undefined),
  };
  // This value is also drawn after the others, so that existing seeds produce the same runs.
  const restarted = random.chance(0.1) ? { ...hard, faults: { ...hard.faults, restartGroup: 6 } } : hard;
  return withComparison(random, withRest(random, restarted));
}

/** Replicas are compared in most runs. One is corrupted only if the others stay a majority that can repair it. */
function withComparison(random: SimRandom, scenario: Scenario): Scenario {
  const { nodes, membership, upgrades, losses, compaction, restless, faults } = scenario;
  const checkInterval = scenario.consensus.electionTimeoutMin * random.pick([0.2, 1, 3, Infinity]);
  const isStable = (membership ?? upgrades ?? losses ?? restless) === undefined;
  const isRepairable = isStable && nodes >= 3 && compaction !== undefined && checkInterval !== Infinity;
  const consensus = { ...scenario.consensus, checkInterval };
  return { ...scenario, consensus, faults: isRepairable && random.chance(0.7) ? { ...faults, corrupt: 6 } : faults };
}

/** In some runs clients are mostly idle, so that groups rest. In others, rest is disabled or unsupported. */
function withRest(random: SimRandom, scenario: Scenario): Scenario {
  const thinkMax = random.chance(0.25)
    ? scenario.consensus.electionTimeoutMin * random.pick([2, 8])
    : scenario.thinkMax;
  const consensus = random.chance(0.1) ? { ...scenario.consensus, rest: false } : scenario.consensus;
  const restless = random.chance(0.1) ? { restless: 1 + random.int(scenario.nodes) } : undefined;
  return { ...scenario, thinkMax, consensus, ...restless };
}

/** The smallest drift bound, in thousandths, for two clocks whose rates differ from 1 by up to `drift`. */
function boundOf(drift: number): number {
  return Math.ceil(1000 * ((1 + drift) / (1 - drift) - 1));
}

/** The inverse of `boundOf`: how far clock rates may differ from 1. */
export function driftOf({ maxClockDrift = DEFAULT_GROUP_SETTINGS.maxClockDrift }: Partial<BootstrapSettings>): number {
  const ratio = 1 + maxClockDrift / 1000;
  return (ratio - 1) / (ratio + 1);
}
