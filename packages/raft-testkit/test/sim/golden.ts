/**
 * The whole runs of some seeds as one number each, equal on every machine and every version of Node. A change of raft-core's behaviour,
 * or of what the simulator draws, changes them: where that is meant, `lol-sim --seed N --trace` ends with the new one.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, '082ff097cc290d43'],
  [5, '07c6c14072e09687'],
  [3, 'faf9b7fee520cb92'],
  [11, '48671be73d217aa4'],
]);
