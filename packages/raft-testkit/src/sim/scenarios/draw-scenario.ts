import { QUIET_NETWORK } from '../network/network-settings.js';
import type { SimRandom } from '../kernel/random.js';
import { drawBasicScenario, type Scenario } from './scenario.js';
import { QUICK_DISK } from '../storage/sim-disk.js';
import { steadyScenario } from './steady-scenario.js';

/** Changes a scenario so that several rare conditions meet. Independent draws would seldom combine them. */
type Focus = (scenario: Scenario, random: SimRandom) => Scenario;

const NO_FAULTS = steadyScenario(1).faults;

/** Draws a run's configuration, with a bias towards the extremes where the rare things happen. */
export function drawScenario(random: SimRandom, fixedNodes?: number): Scenario {
  const basic = drawBasicScenario(random, fixedNodes);
  const focus = random.weighted<Focus>([
    [47, (scenario) => scenario],
    [2, manyGroups],
    [8, growthFromOne],
    [8, newGroups],
    [8, lateMembers],
    [4, lateMemberAtFailover],
    [8, duplicates],
    [5, oldCopies],
    [10, quiescence],
  ]);
  const focused = focus(basic, random);
  const scenario = fixedNodes === undefined || focused.nodes === fixedNodes ? focused : basic;
  const complete = withForcedRecovery(withEmptyReturns(withCommonOptions(scenario, random), random), random);
  return withEmptyStarts(complete, random);
}

/** May add empty starts, but not with duplicates: an empty one would rightly say that its silent original is empty. */
function withEmptyStarts(scenario: Scenario, random: SimRandom): Scenario {
  const { nodes, groups, duplicates } = scenario;
  if (nodes === 1 || groups > 5 || duplicates !== undefined || !random.chance(0.3)) return scenario;
  return { ...scenario, emptyStarts: random.pick([nodes - 1, 1 + random.int(nodes - 1)]) };
}

function withForcedRecovery(scenario: Scenario, random: SimRandom): Scenario {
  const { groups, nodes, newGroups, upgrades, restless = 0 } = scenario;
  const isPossible = groups === 1 && nodes >= 3 && restless === 0 && (newGroups ?? upgrades) === undefined;
  return isPossible && random.chance(0.25) ? { ...scenario, forcedRecovery: true } : scenario;
}

/**
 * May let nodes return with empty disks, but not with duplicates or older builds. A duplicate would rightly replace an
 * original that is down, and an older build renews no member.
 */
function withEmptyReturns(scenario: Scenario, random: SimRandom): Scenario {
  const { losses, membership, groups, nodes, duplicates, restless = 0, newGroups, growth } = scenario;
  if (duplicates !== undefined || restless > 0 || nodes === 1 || !random.chance(0.5)) return scenario;
  if (losses !== undefined) return { ...scenario, losses: { ...losses, autoRenew: true } };
  if (membership === undefined || groups > 1 || (newGroups ?? growth) !== undefined) return scenario;
  // A return takes several commits in a row, so leaders have to last.
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...scenario,
    membership: { ...membership, every: Math.min(membership.every, timeout), returns: true },
    duration: Math.max(scenario.duration, timeout * 60),
    faultEvery: Math.max(scenario.faultEvery, timeout * 6),
    electionFaults: Math.min(scenario.electionFaults, 0.1),
  };
}

function withCommonOptions(scenario: Scenario, random: SimRandom): Scenario {
  const { faults, losses, compaction, snapshotPadding } = scenario;
  // A follower never catches up if a fetch takes longer than the interval of snapshots, and no log is kept for it.
  const isFetchSlow = snapshotPadding > 0 && compaction?.fetchRate !== Infinity && compaction?.interval !== Infinity;
  return {
    failover: random.chance(0.2),
    ...(random.chance(0.3) && { explicitBootstrap: random.pick([1, scenario.nodes]) }),
    ...scenario,
    faults: { pauseAll: random.chance(0.2) ? 2 : 0, cutLink: random.chance(0.2) ? 2 : 0, ...faults },
    ...(compaction && isFetchSlow && { compaction: { ...compaction, fetchingBytes: 1e9 } }),
    ...(losses && { losses: { ...losses, failedStarts: random.pick([0, 1, 2, 20]) } }),
  };
}

type OptionalPart = 'membership' | 'upgrades' | 'losses' | 'compaction' | 'restless';

function without(scenario: Scenario, ...parts: OptionalPart[]): Scenario {
  const kept = Object.entries(scenario).filter(([name]) => !parts.includes(name as OptionalPart));
  return Object.fromEntries(kept) as unknown as Scenario;
}

/** Sets the number of initial members, and removes what needs the former number or a fixed membership. */
function withNodes({ restless, ...scenario }: Scenario, nodes: number): Scenario {
  return {
    ...scenario,
    ...(restless === undefined ? undefined : { restless: Math.min(restless, nodes) }),
    nodes,
    clocks: scenario.clocks.slice(0, nodes + (scenario.membership?.spares ?? 0)),
    faults: { ...scenario.faults, corrupt: 0 },
  };
}

/** Hosts have more groups than election slots. The rest of the run is plain, to keep it cheap. */
function manyGroups(scenario: Scenario, random: SimRandom): Scenario {
  const plain = without(withNodes(scenario, 3), 'membership', 'upgrades', 'losses', 'compaction');
  const { consensus } = plain;
  const timeout = consensus.electionTimeoutMin;
  const waiting = random.chance(0.4);
  return {
    ...plain,
    groups: waiting ? 2 : random.pick([24, 48, 64]),
    ...(waiting && { newGroups: { count: 48, members: 1, absent: 'down' } }),
    consensus: { ...consensus, rest: random.chance(0.3), checkInterval: Infinity },
    duration: timeout * random.between(6, 12),
    faultsFrom: timeout * 3,
    faultEvery: timeout * 2,
    faults: { ...(random.chance(0.5) ? plain.faults : NO_FAULTS), pauseAll: 8 },
    electionFaults: 0,
    clients: 1,
    failover: true,
  };
}

/** One node bootstraps, others are added, and then disks are lost: mostly that of the first node. */
function growthFromOne(scenario: Scenario, random: SimRandom): Scenario {
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...withNodes(random.chance(0.2) ? scenario : without(scenario, 'membership'), 1),
    growth: { voters: random.pick([2, 2, 4]), learners: random.pick([0, 0, 1]) },
    losses: { every: timeout * 3, neglect: timeout * random.pick([5, 15]) },
  };
}

function newGroups(scenario: Scenario, random: SimRandom): Scenario {
  const nodes = Math.max(3, scenario.nodes);
  return {
    ...withNodes(scenario, nodes),
    groups: 1,
    newGroups: {
      count: random.pick([0, 1, 3]),
      members: random.pick([3, nodes]),
      absent: random.pick(['down', 'restarting'] as const),
    },
  };
}

/** A short run in which a minority starts late, and the first leaders fail. Only a record lets the others begin. */
function lateMembers(scenario: Scenario, random: SimRandom): Scenario {
  const nodes = random.pick([3, 5]);
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...withNodes(scenario, nodes),
    lateStart: { nodes: 1 + random.int((nodes - 1) / 2), delay: timeout * random.pick([5, 20, 30]) },
    ...(random.chance(0.5) && { explicitBootstrap: nodes }),
    duration: timeout * random.between(20, 35),
    faultEvery: timeout * random.pick([1, 2, 6]),
    electionFaults: random.pick([0.1, 0.3, 0.6]),
    clients: 1,
  };
}

/** A member starts just as a partitioned leader is being replaced without knowing it. */
function lateMemberAtFailover(scenario: Scenario): Scenario {
  const { settings: _, ...plain } = without(withNodes(scenario, 5), 'membership', 'upgrades', 'losses');
  const timeout = plain.consensus.electionTimeoutMin;
  return {
    ...plain,
    groups: 1,
    lateStart: { nodes: 1, delay: timeout * 60, atFailover: true },
    explicitBootstrap: 5,
    // The successor has to seat the late member before the former leader steps down.
    network: QUIET_NETWORK,
    disk: QUICK_DISK,
    duration: timeout * 18,
    faultsFrom: timeout * 8,
    faultEvery: timeout,
    faults: { ...NO_FAULTS, cutNode: 1 },
    electionFaults: 0,
    clients: 1,
  };
}

/** Adds second processes, and no disk losses: a group that waits for a new disk would rightly accept an empty one. */
function duplicates(scenario: Scenario, random: SimRandom): Scenario {
  return {
    ...without(withNodes(scenario, Math.max(2, scenario.nodes)), 'losses'),
    duplicates: { every: scenario.consensus.electionTimeoutMin * 3, copies: random.pick([0, 0.5, 1]) },
  };
}

/** Nodes restart often and meet each other in between, so that there are old copies to put back. */
function oldCopies(scenario: Scenario, random: SimRandom): Scenario {
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...without(withNodes(scenario, random.pick([3, 3, 5])), 'membership'),
    groups: random.pick([1, 2]),
    losses: { every: timeout * 2, neglect: timeout * 10, onlyOldCopies: true },
    faultEvery: timeout * 3,
    faults: { ...NO_FAULTS, crash: 4, crashAll: 2, cutNode: 1 },
  };
}

/** Groups with leases and learners are mostly quiescent, while single groups wake and host beats are lost. */
function quiescence(scenario: Scenario, random: SimRandom): Scenario {
  const plain = without(withNodes(scenario, random.pick([2, 3, 3, 3])), 'membership', 'upgrades', 'losses', 'restless');
  const timeout = plain.consensus.electionTimeoutMin;
  return {
    ...plain,
    groups: random.pick([3, 5]),
    growth: { voters: 0, learners: plain.nodes === 2 ? 1 : random.pick([0, 1]) },
    settings: { leases: true, maxClockDrift: 0 },
    clocks: plain.clocks.map((clock) => ({ ...clock, rate: 1 })),
    consensus: { ...plain.consensus, rest: true },
    network: { ...plain.network, beatLoss: random.pick([0.3, 0.8]) },
    faultEvery: timeout * random.pick([0.3, 0.8]),
    faults: { ...NO_FAULTS, restartGroup: 8, cutLink: 3, cutNode: 1, pause: random.pick([0, 1]) },
    electionFaults: 0,
    clients: random.pick([1, 2]),
    thinkMax: timeout * random.pick([0.5, 2]),
    burst: 1,
    duration: timeout * random.between(15, 30),
    failover: true,
  };
}
