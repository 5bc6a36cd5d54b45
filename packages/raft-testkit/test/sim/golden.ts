/**
 * The trace hashes of some seeds, equal on every machine and version of Node. They change with raft-core's behaviour
 * and with the simulator's random draws. After an intended change, `lol-sim --seed N --trace` prints the new hash.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, 'db8110f9baed0a4a'],
  [5, '4f6c5ec8d10482f0'],
  [3, 'ce536c393c3fffad'],
  [11, '37891ebd6c8141f0'],
]);
