import type { SimRandom } from './random.js';
import { drawBasicScenario, type Scenario } from './scenario.js';
import { steadyScenario } from './steady-scenario.js';

/** Changes a scenario so that several rare conditions meet. Independent draws would seldom combine them. */
type Focus = (scenario: Scenario, random: SimRandom) => Scenario;

const NO_FAULTS = steadyScenario(1).faults;

/** Draws a run's configuration, with a bias towards the extremes where the rare things happen. */
export function drawScenario(random: SimRandom, fixedNodes?: number): Scenario {
  const basic = drawBasicScenario(random, fixedNodes);
  const focus = random.weighted<Focus>([
    [52, (scenario) => scenario],
    [2, manyGroups],
    [8, growthFromOne],
    [8, newGroups],
    [12, lateMembers],
    [8, duplicates],
    [10, quiescence],
  ]);
  const focused = focus(basic, random);
  return withCommonOptions(fixedNodes === undefined || focused.nodes === fixedNodes ? focused : basic, random);
}

function withCommonOptions(scenario: Scenario, random: SimRandom): Scenario {
  const { faults, losses } = scenario;
  return {
    failover: random.chance(0.2),
    ...scenario,
    faults: { pauseAll: random.chance(0.2) ? 2 : 0, cutLink: random.chance(0.2) ? 2 : 0, ...faults },
    ...(losses && { losses: { ...losses, failedStarts: random.pick([0, 1, 2, 20]) } }),
  };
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
  const { membership: _, upgrades: __, losses: ___, compaction: ____, ...plain } = withNodes(scenario, 3);
  const { consensus } = plain;
  const timeout = consensus.electionTimeoutMin;
  const waiting = random.chance(0.4);
  return {
    ...plain,
    groups: waiting ? 2 : random.pick([24, 48]),
    ...(waiting && { newGroups: { count: 36, members: 1 } }),
    consensus: { ...consensus, rest: random.chance(0.3), checkInterval: Infinity },
    duration: timeout * random.between(6, 12),
    faultEvery: timeout * 3,
    faults: { ...(random.chance(0.5) ? plain.faults : NO_FAULTS), pauseAll: 8 },
    electionFaults: 0,
    clients: 1,
    failover: true,
  };
}

/** One node bootstraps, others are added, and then disks are lost: mostly that of the first node. */
function growthFromOne(scenario: Scenario, random: SimRandom): Scenario {
  const { membership: _, ...fixed } = scenario;
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...withNodes(random.chance(0.2) ? scenario : fixed, 1),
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

/** A short run in which a minority starts late, and the first leaders fail. */
function lateMembers(scenario: Scenario, random: SimRandom): Scenario {
  const nodes = random.pick([3, 5, 5]);
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...withNodes(scenario, nodes),
    lateStart: { nodes: 1 + random.int((nodes - 1) / 2), delay: timeout * random.pick([5, 20, 30]) },
    duration: timeout * random.between(20, 35),
    faultEvery: timeout * random.pick([2, 6]),
    electionFaults: random.pick([0.3, 0.6]),
    clients: 1,
  };
}

/** No disk is lost: a group that waits for a new disk would rightly accept an empty second process. */
function duplicates(scenario: Scenario, random: SimRandom): Scenario {
  const { losses: _, ...rest } = withNodes(scenario, Math.max(2, scenario.nodes));
  return {
    ...rest,
    duplicates: { every: scenario.consensus.electionTimeoutMin * 3, copies: random.pick([0, 0.5, 1]) },
  };
}

/** Groups with leases and learners are mostly quiescent, while single groups wake and host beats are lost. */
function quiescence(scenario: Scenario, random: SimRandom): Scenario {
  const { membership: _, upgrades: __, losses: ___, restless: ____, ...plain } = withNodes(scenario, 3);
  const timeout = plain.consensus.electionTimeoutMin;
  return {
    ...plain,
    groups: random.pick([3, 5]),
    growth: { voters: 0, learners: random.pick([0, 1]) },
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
  };
}
