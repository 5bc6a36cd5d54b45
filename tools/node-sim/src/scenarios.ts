import { simulateApps } from './apps/simulate.js';
import { simulateBootstrap } from './bootstrap/simulate.js';
import { simulateChanges } from './changes/simulate.js';
import { simulateChores } from './changes/chores.js';
import { simulateUnapplied } from './changes/unapplied.js';
import { simulateClones } from './clones/simulate.js';
import { simulateGroups } from './groups/simulate.js';
import { simulateLocks } from './locks/simulate.js';
import { simulateMoves } from './moves/simulate.js';
import { simulateOperations } from './operations/simulate.js';
import { simulateStaged } from './operations/staged.js';
import { simulateUpgrade } from './operations/upgrade.js';
import { simulateWeeks } from './operations/weeks.js';
import { simulateReplicas } from './replicas/simulate.js';
import { simulateReshard } from './reshard/simulate.js';
import { simulateSilence } from './silence/simulate.js';
import type { World } from './world/world.js';

/** `share` is the relative number of seeds. A change of a share changes what each seed chooses. */
export const SCENARIOS: Readonly<Record<string, { readonly share: number; run(world: World): Promise<void> }>> = {
  operations: { share: 18, run: simulateOperations },
  weeks: { share: 1, run: simulateWeeks },
  replicas: { share: 10, run: simulateReplicas },
  locks: { share: 6, run: simulateLocks },
  moves: { share: 1, run: simulateMoves },
  bootstrap: { share: 4, run: simulateBootstrap },
  changes: { share: 20, run: simulateChanges },
  // The scenarios with a share of 0 run only with `--scenario`, so that recorded seeds keep their choices.
  apps: { share: 0, run: simulateApps },
  unapplied: { share: 0, run: simulateUnapplied },
  chores: { share: 0, run: simulateChores },
  groups: { share: 0, run: simulateGroups },
  staged: { share: 0, run: simulateStaged },
  silence: { share: 0, run: simulateSilence },
  upgrade: { share: 0, run: simulateUpgrade },
  reshard: { share: 0, run: simulateReshard },
  clones: { share: 0, run: simulateClones },
};
