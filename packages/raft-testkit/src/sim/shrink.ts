import { warnOfUnknownOptions, DEFAULT_CONSENSUS_OPTIONS, DEFAULT_HOST_LIMITS } from '@lolraft/raft-core/internal';
import { QUIET_NETWORK } from './network/network-settings.js';
import { runScenario, type RunOptions, type SeedResult } from './run-seed.js';
import type { FaultWeights, Scenario } from './scenarios/scenario.js';
import type { Replay } from './scenarios/scenario-json.js';
import { QUICK_DISK } from './storage/sim-disk.js';
import { QUICK_SNAPSHOTS } from './storage/sim-snapshots.js';

/** One way to simplify a scenario, with a description. */
interface Reduction {
  readonly what: string;
  readonly apply: (scenario: Scenario) => Scenario;
}

const EXACT_CLOCK = { rate: 1, origin: 0, slack: 0 };

/** The largest reductions come first, because each that succeeds speeds up all later runs. */
function reductions(from: Scenario): Reduction[] {
  const to = (what: string, change: Partial<Scenario>): Reduction => ({ what, apply: (s) => ({ ...s, ...change }) });
  const list: Reduction[] = [
    to('one group', { groups: 1 }),
    to('no faults', { faultEvery: Infinity, electionFaults: 0 }),
    to('no faults during elections', { electionFaults: 0 }),
    { what: 'no membership changes', apply: ({ membership: _, ...s }) => s },
    { what: 'no disk losses', apply: ({ losses: _, ...s }) => s },
    { what: 'no added nodes', apply: ({ growth: _, ...s }) => s },
    { what: 'members that start together', apply: ({ lateStart: _, ...s }) => s },
    { what: 'no starts on empty disks', apply: ({ emptyStarts: _, ...s }) => s },
    { what: 'no new groups', apply: ({ newGroups: _, ...s }) => s },
    { what: 'no second processes', apply: ({ duplicates: _, ...s }) => s },
    { what: 'automatic bootstrap', apply: ({ explicitBootstrap: _, ...s }) => s },
    { what: 'no failover', apply: ({ failover: _, ...s }) => s },
    { what: 'no forced recovery', apply: ({ forcedRecovery: _, ...s }) => s },
    { what: 'no sessions', apply: ({ sessions: _, ...s }) => s },
    { what: 'one build', apply: ({ upgrades: _, ...s }) => s },
    { what: 'one election timeout', apply: ({ electionTimeouts: _, ...s }) => s },
    { what: 'no reserve', apply: ({ reserve: _, ...s }) => s },
    { what: 'state in memory', apply: ({ durable: _, ...s }) => s },
    { what: 'no snapshots', apply: ({ compaction: _, durable: _durable, ...s }) => s },
    to('a quiet network', { network: QUIET_NETWORK }),
    to('quick disks', { disk: QUICK_DISK }),
    to('a reliable snapshot store', { snapshots: QUICK_SNAPSHOTS, snapshotPadding: 0 }),
    to('true clocks', { clocks: from.clocks.map(() => EXACT_CLOCK) }),
    to('an app that applies instantly', { applyMax: 0 }),
    to('processes that are never busy', { process: { turnMin: 0, turnMax: 0 } }),
    to('the default limits', { limits: { ...DEFAULT_HOST_LIMITS, maxEntryBytes: from.limits.maxEntryBytes } }),
    to('the default sizes of the protocol', { consensus: { ...DEFAULT_CONSENSUS_OPTIONS, ...timesOf(from) } }),
  ];
  for (const nodes of [1, 2, 3, from.nodes - 1])
    if (nodes >= 1 && nodes < from.nodes)
      list.push(to(`${nodes} nodes`, { nodes, clocks: from.clocks.slice(0, nodes + (from.membership?.spares ?? 0)) }));
  for (const fault of Object.keys(from.faults) as (keyof FaultWeights)[])
    if ((from.faults[fault] ?? 0) > 0) list.push(to(`no ${fault}`, { faults: { ...from.faults, [fault]: 0 } }));
  for (const part of ['loss', 'disorder', 'duplication', 'tailChance'] as const)
    if (from.network[part] > 0) list.push(to(`no ${part} on the network`, { network: { ...from.network, [part]: 0 } }));
  if (from.groups > 2) list.push(to('half of the groups', { groups: Math.ceil(from.groups / 2) }));
  if (from.newGroups !== undefined)
    list.push(to('half of the new groups', { newGroups: { ...from.newGroups, count: from.newGroups.count >> 1 } }));
  if (from.clients > 1) list.push(to('one client', { clients: 1 }));
  if (from.burst > 1) list.push(to('one call at a time', { burst: 1 }));
  if (from.keys > 1) list.push(to('one key', { keys: 1 }));
  if (from.paddingMax > 0) list.push(to('small commands', { paddingMax: 0 }));
  for (const share of [0.25, 0.5, 0.8])
    list.push(to(`${share * 100} % of the time`, { duration: from.duration * share }));
  return list.filter(({ apply }) => JSON.stringify(apply(from)) !== JSON.stringify(from));
}

function timesOf({ consensus }: Scenario) {
  const { heartbeatInterval, electionTimeoutMin, electionTimeoutMax, snapshotPatience } = consensus;
  return { heartbeatInterval, electionTimeoutMin, electionTimeoutMax, snapshotPatience };
}

export interface ShrinkOptions {
  /** The maximum number of runs. */
  readonly runs: number;
  /** Seeds to try per smaller scenario. It draws different random numbers, so it may fail only with another seed. */
  readonly tries: number;
  /** The options of the run that failed. */
  readonly run?: RunOptions;
  readonly onStep?: (what: string, result: SeedResult, runs: number) => void;
  /** Called before each run. Return false to stop. */
  readonly goOn?: () => boolean;
}

export interface Shrunk extends Replay {
  /** The reductions that were applied, in order. */
  readonly without: readonly string[];
  readonly result: SeedResult;
  readonly runs: number;
}

/**
 * Searches for a smaller scenario that violates the same rule. It tries one reduction at a time, and keeps each after
 * which some seed still fails. The result replays exactly, but need not be the smallest possible.
 */
export async function shrink(failing: SeedResult, options: ShrinkOptions): Promise<Shrunk> {
  warnOfUnknownOptions('shrink', options, { runs: true, tries: true, run: true, onStep: true, goOn: true });
  const rule = failing.violation?.rule;
  if (rule === undefined) throw new RangeError(`seed ${failing.seed} passes: there is nothing to shrink`);
  let best = failing;
  let runs = 0;
  const without: string[] = [];
  const attempt = async (scenario: Scenario): Promise<SeedResult | undefined> => {
    for (let i = 0; i < options.tries && runs < options.runs && options.goOn?.() !== false; i++) {
      runs++;
      const result = await runScenario({ seed: best.seed + i, scenario }, options.run);
      if (result.violation?.rule === rule && isSmaller(result, best)) return result;
    }
    return undefined;
  };
  // A failed reduction seldom succeeds one step later, so it is retried only after all others. The search ends when a
  // round changes nothing.
  const refused = new Set<string>();
  for (let progress = false; ; ) {
    const next = reductions(best.scenario).find(({ what }) => !refused.has(what));
    if (next === undefined) {
      if (!progress) break;
      progress = false;
      refused.clear();
      continue;
    }
    const result = await attempt(next.apply(best.scenario));
    if (result === undefined) {
      refused.add(next.what);
      continue;
    }
    best = result;
    without.push(next.what);
    options.onStep?.(next.what, result, runs);
    progress = true;
  }
  return { seed: best.seed, scenario: best.scenario, without, result: best, runs };
}

/** A simpler scenario counts only if its run is not much longer. */
function isSmaller(result: SeedResult, best: SeedResult): boolean {
  return result.inputs <= best.inputs * 1.5 + 100;
}
