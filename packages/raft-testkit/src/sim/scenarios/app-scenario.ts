import { DEFAULT_HOST_LIMITS } from '@lolraft/raft-core/internal';
import type { SimRandom } from '../kernel/random.js';
import { compactionOf, drawBasicScenario, type Scenario } from './scenario.js';

/**
 * Draws a run for a user's app: one group on this build, whose replicas are compared often. It leaves out what needs
 * the simulator's own app. Most runs take snapshots, because `snapshot` and `install` are where apps go wrong.
 */
export function drawAppScenario(random: SimRandom, makesSnapshots: boolean, fixedNodes?: number): Scenario {
  const nodes = random.pick([3, 3, 5]);
  const {
    upgrades: _upgrades,
    restless: _restless,
    compaction: _compaction,
    ...basic
  } = drawBasicScenario(random, fixedNodes ?? nodes);
  const timeout = basic.consensus.electionTimeoutMin;
  return {
    ...(makesSnapshots && random.chance(0.9) && { compaction: compactionOf(random, timeout) }),
    ...basic,
    groups: 1,
    clients: 0,
    consensus: { ...basic.consensus, checkInterval: timeout * random.pick([0.2, 1]) },
    limits: { ...basic.limits, maxEntryBytes: DEFAULT_HOST_LIMITS.maxEntryBytes },
    faults: {
      ...basic.faults,
      corrupt: 0,
      // A host mounts the services of an app once, so they would outlive a restart of only the group.
      restartGroup: 0,
      // To an app, a failed disk is a crash. A client gives up a call that meets the failed node twice, which is no
      // app's fault.
      fail: 0,
    },
  };
}
