/**
 * The whole runs of some seeds as one number each, equal on every machine and every version of Node. A change of raft-core's behaviour,
 * or of what the simulator draws, changes them: where that is meant, `lol-sim --seed N --trace` ends with the new one.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, '87a9b46ff7a5a7d6'],
  [5, '94adb1a7c2849f95'],
  [3, '36b6a8e9f7403fa1'],
  [11, 'e92848c3c385a79a'],
]);
