/**
 * The whole runs of some seeds as one number each, equal on every machine and every version of Node. A change of raft-core's behaviour,
 * or of what the simulator draws, changes them: where that is meant, `lol-sim --seed N --trace` ends with the new one.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, '082ff097cc290d43'],
  [5, '8e494d4f429f3bd8'],
  [3, 'ff1a68ab2bd9e861'],
  [11, '5fac2b42e498af0a'],
]);
