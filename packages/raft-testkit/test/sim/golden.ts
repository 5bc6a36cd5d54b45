/**
 * The whole runs of some seeds as one number each, equal on every machine and every version of Node. A change of raft-core's behaviour,
 * or of what the simulator draws, changes them: where that is meant, `lol-sim --seed N --trace` ends with the new one.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, 'da87f00c900e6c29'],
  [5, 'abd79e9422ee02c0'],
  [3, '43ea5941fbf46990'],
  [11, '37891ebd6c8141f0'],
]);
