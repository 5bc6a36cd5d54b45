import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { SimRandom } from '../kernel/random.js';
import { drawScenario } from './draw-scenario.js';
import type { Replay } from './scenario-json.js';
import { compactionOf, type Scenario } from './scenario.js';

/** The run of `lol-sim --durable --seed`. */
export function durableReplay(seed: number, nodes?: number): Replay {
  return { seed, scenario: withDurableState(drawScenario(new SimRandom(seed), nodes), seed) };
}

/** Gives the apps of a scenario a durable state. A separate generator leaves the other draws unchanged. */
function withDurableState(scenario: Scenario, seed: number): Scenario {
  const random = new SimRandom(seed + 0xd15c);
  const timeout = scenario.consensus.electionTimeoutMin;
  return {
    ...scenario,
    compaction: scenario.compaction ?? { ...compactionOf(random, timeout), fetchingBytes: 1e9 },
    durable: {
      kind: random.pick(['inPlace', 'appendOnly'] as const),
      ...(scenario.upgrades && random.chance(0.5) && { sinceClusterVersion: BUILD_VERSIONS.max }),
      syncMax: random.pick([1, timeout / 5, timeout * 2]),
      syncFailures: random.pick([0, 0, 0, 0.03]),
      kills: random.pick([0, 0.5, 0.9]),
      fileFaultEvery: timeout * random.pick([1, 4, Infinity]),
      backupEvery: timeout * random.pick([0.5, 4, Infinity]),
    },
  };
}
