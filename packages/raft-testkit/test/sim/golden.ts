/**
 * The trace hashes of some seeds, equal on every machine and version of Node. They change with raft-core's behaviour
 * and with the simulator's random draws. After an intended change, `lol-sim --seed N --trace` prints the new hash.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, '2c99825ee0a5767b'],
  [5, '4f6c5ec8d10482f0'],
  [3, 'ce536c393c3fffad'],
  [11, 'fbbe5cb71797cfa8'],
]);
