import type { ClockSettings, NetworkSettings, SimRandom } from '@lolraft/raft-testkit';

/** The relative frequency of each fault. Faults affect nodes, mainly leaders, and clients. */
export interface FaultWeights {
  readonly crash: number;
  readonly pause: number;
  /** A node is cut off from the other nodes, but not from clients. */
  readonly cut: number;
  readonly cutOneWay: number;
  readonly transfer: number;
  /** A node is left behind until it needs a snapshot, and is then made the leader. */
  readonly lag: number;
  readonly clock: number;
  readonly clientPause: number;
  readonly clientKill: number;
  readonly clientCut: number;
  /** A leader pauses until it is deposed and its successor expires sessions, then resumes with queued keep-alives. */
  readonly deposed: number;
  /** Leadership goes to another node, and comes back soon. */
  readonly pingPong: number;
  /** Keep-alives for existing sessions that do not come from their clients. */
  readonly ghost: number;
}

/** Everything that a seed decides before the first event. Times are simulated milliseconds. */
export interface LockScenario {
  readonly nodes: number;
  /** The cluster version: 11 from the start, 10 throughout, or raised under load. */
  readonly version: 'new' | 'old' | 'raise';
  /** How many busy clients there are. Each has so many tasks, names of each kind of lock, and calls at least. */
  readonly busy: { readonly clients: number; readonly tasks: number; readonly names: number; readonly calls: number };
  readonly consensus: {
    readonly heartbeatInterval: number;
    readonly electionTimeoutMin: number;
    readonly electionTimeoutMax: number;
  };
  readonly network: Partial<NetworkSettings>;
  readonly clientDelayMax: number;
  /** The leader's expiry check interval, and its stall threshold. */
  readonly keeper: { readonly beat: number; readonly tolerance: number };
  /** The maximum clock drift of clients and nodes. Beyond the clients' margin, only fencing tokens give safety. */
  readonly drift: number;
  readonly isWild: boolean;
  /** Clients have the slowest clocks and nodes the fastest. */
  readonly isAdverse: boolean;
  /** Whether the protected resource rejects older tokens. */
  readonly isFenced: boolean;
  readonly turnMax: number;
  readonly compaction:
    | { readonly entries: number; readonly growth: number; readonly trailingEntries: number }
    | undefined;
  readonly users: number;
  readonly names: readonly string[];
  readonly ttls: readonly number[];
  /** The longest hold, in multiples of the session's TTL. */
  readonly holdMax: number;
  /** The probability that a holder pauses right after its grant. */
  readonly stops: number;
  readonly duration: number;
  readonly faultEvery: number;
  readonly faultWeights: FaultWeights;
  /** The probability of a leader fault at an expiry decision, and right after a keep-alive response. */
  readonly atExpiry: number;
  readonly atResponse: number;
  readonly afterResponse: readonly ('fault' | 'block' | 'cut')[];
  /** The maximum delay between an expiry decision and its write. */
  readonly lateExpiry: number;
}

/** The drift between the fastest and the slowest clock that clients tolerate (`DRIFT_MARGIN` of raft-client). */
const MARGIN = 1 / 50;

/** The most milliseconds by which a timer is late. */
export const TIMER_SLACK = 5;

function faultWeightsOf(random: SimRandom): FaultWeights {
  const all = random.chance(0.4);
  const weight = (usual: number): number => (all || random.chance(0.4) ? usual : 0);
  return {
    crash: weight(3),
    pause: weight(4),
    cut: weight(4),
    cutOneWay: weight(2),
    transfer: weight(3),
    lag: weight(2),
    clock: weight(2),
    clientPause: weight(4),
    clientKill: weight(2),
    clientCut: weight(4),
    deposed: weight(3),
    pingPong: weight(2),
    ghost: weight(4),
  };
}

const NO_FAULTS: FaultWeights = {
  ...{ crash: 0, pause: 0, cut: 0, cutOneWay: 0, transfer: 0, lag: 0, clock: 0, clientPause: 0, clientKill: 0 },
  ...{ clientCut: 0, deposed: 0, pingPong: 0, ghost: 0 },
};

const FAST: Pick<LockScenario, 'network' | 'keeper'> = {
  network: { delayMin: 0.3, delayMax: 2 },
  keeper: { beat: 10, tolerance: 100 },
};

/**
 * Clients go silent right after a response, and the service expires them promptly. So the client's deadline and the
 * leader's are as close as possible.
 */
function closeCall(random: SimRandom): Partial<LockScenario> {
  return {
    ...FAST,
    clientDelayMax: random.pick([1, 200]),
    drift: rateWithin(MARGIN),
    isAdverse: true,
    ttls: [random.pick([1_000, 2_000])],
    holdMax: 3,
    stops: 0,
    duration: 6_000,
    faultEvery: 1_000,
    faultWeights: { ...NO_FAULTS, clientCut: 1 },
    atExpiry: 0,
    atResponse: 0.15,
    afterResponse: ['cut'],
  };
}

/** Expiries are written late. Meanwhile sessions are renewed, and leadership moves away and back. */
function delayedExpiries(): Partial<LockScenario> {
  return {
    ...FAST,
    clientDelayMax: 5,
    ttls: [600],
    users: 5,
    stops: 0.5,
    faultEvery: 500,
    duration: 5_000,
    faultWeights: { ...NO_FAULTS, clientPause: 4, clientKill: 1, pingPong: 1, ghost: 1 },
    atExpiry: 0.9,
    lateExpiry: 1_000,
  };
}

/** Leaders pause until successors have expired their sessions, while clients keep calling the old leader. */
function staleLeaders(random: SimRandom): Partial<LockScenario> {
  return {
    ...FAST,
    clientDelayMax: 5,
    ttls: [300],
    holdMax: 3,
    faultEvery: random.pick([500, 1_000]),
    faultWeights: { ...NO_FAULTS, deposed: 3, clientPause: 1, clientKill: 1, ghost: 1 },
    atExpiry: 0,
    atResponse: 0,
    duration: 5_000,
  };
}

/**
 * Unbounded clock drift: clients believe that they hold locks granted to others, and only fencing tokens give safety.
 */
function wildClocks(random: SimRandom): Partial<LockScenario> {
  return { drift: random.between(0.1, 0.6), isWild: true, isAdverse: random.chance(0.7), ttls: [300], holdMax: 3 };
}

export function drawScenario(random: SimRandom): LockScenario {
  const any = drawAny(random);
  const kind = random.weighted<(random: SimRandom) => Partial<LockScenario>>([
    [50, () => ({})],
    [10, wildClocks],
    [12, closeCall],
    [14, delayedExpiries],
    [14, staleLeaders],
  ]);
  return { ...any, ...kind(random) };
}

function drawAny(random: SimRandom): LockScenario {
  const heartbeatInterval = random.pick([50, 100]);
  const electionTimeoutMin = heartbeatInterval * random.pick([3, 5]);
  return {
    version: 'new',
    busy: { clients: 0, tasks: 0, names: 0, calls: 0 },
    nodes: random.pick([3, 3, 3, 5]),
    consensus: { heartbeatInterval, electionTimeoutMin, electionTimeoutMax: electionTimeoutMin * 2 },
    network: {
      delayMin: 0.3,
      delayMax: random.pick([2, 10, 30]),
      tailChance: random.pick([0, 0, 0.02]),
      tailMax: electionTimeoutMin,
      loss: random.pick([0, 0, 0.02]),
      silence: electionTimeoutMin * 2,
    },
    clientDelayMax: random.pick([1, 5, 40, 200]),
    keeper: random.pick([
      { beat: 10, tolerance: 100 },
      { beat: 100, tolerance: 100 },
    ]),
    drift: random.pick([0, rateWithin(MARGIN), rateWithin(MARGIN)]),
    isWild: false,
    isAdverse: random.chance(0.4),
    isFenced: true,
    turnMax: random.pick([0, 0, 0.5]),
    compaction: random.chance(0.6)
      ? { entries: random.pick([8, 30]), growth: 0, trailingEntries: random.pick([0, 4]) }
      : undefined,
    users: random.pick([2, 3, 5]),
    names: random.pick([['a'], ['a', 'b']]),
    ttls: random.pick([[300], [600], [1_000], [2_000], [300, 1_000]]),
    holdMax: random.pick([0.1, 0.5, 3]),
    stops: random.pick([0.05, 0.3]),
    duration: random.between(2_000, 5_000),
    faultEvery: random.pick([200, 500, 1_000]),
    faultWeights: faultWeightsOf(random),
    atExpiry: random.pick([0, 0.3, 0.8]),
    atResponse: random.pick([0, 0.05, 0.15]),
    afterResponse: ['fault', 'block', 'cut'],
    lateExpiry: random.pick([0, 0, 1_000]),
  };
}

/** How far from 1 rates may be, so that the slower of two is behind the faster by no more than `margin` of it. */
function rateWithin(margin: number): number {
  return margin / (2 - margin);
}

/** Picks a clock for this scenario. Extreme rates find the most bugs. */
export function drawClock(
  random: SimRandom,
  { drift, isAdverse }: LockScenario,
  whose: 'node' | 'client',
): ClockSettings {
  const slow = 1 - drift;
  const fast = 1 + drift;
  return {
    rate: isAdverse ? (whose === 'node' ? fast : slow) : random.pick([slow, fast, random.between(slow, fast)]),
    origin: random.between(0, 100_000),
    slack: random.pick([0, 0, TIMER_SLACK]),
  };
}
