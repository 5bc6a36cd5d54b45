/**
 * The trace hashes of some seeds, equal on every machine and version of Node. They change with raft-core's behaviour
 * and with the simulator's random draws. After an intended change, `lol-sim --seed N --trace` prints the new hash.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, 'c32d8cd314178a04'],
  [5, '2ba1c5d929f6f30d'],
  [3, '6df1b6f3a27c168e'],
  [11, '37891ebd6c8141f0'],
]);
