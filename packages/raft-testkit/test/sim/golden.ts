/**
 * The whole runs of some seeds as one number each, equal on every machine and every version of Node. A change of raft-core's behaviour,
 * or of what the simulator draws, changes them: where that is meant, `lol-sim --seed N --trace` ends with the new one.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, '082ff097cc290d43'],
  [5, '69a9df954a224c6c'],
  [3, '29f135fba2128522'],
  [11, '5fac2b42e498af0a'],
]);
