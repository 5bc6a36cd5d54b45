import { SimRandom } from '../kernel/random.js';
import type { Replay } from './scenario-json.js';

/** Gives the disks a reserve, as `lol-sim --reserve` does. It has its own generator, so the rest is as without it. */
export function withReserve({ seed, scenario }: Replay): Replay {
  const every = scenario.consensus.electionTimeoutMin * new SimRandom(seed + 0xf011).pick([1, 4, 10]);
  return { seed, scenario: { ...scenario, reserve: { every } } };
}
