/**
 * The trace hashes of some seeds, equal on every machine and version of Node. They change with raft-core's behaviour
 * and with the simulator's random draws. After an intended change, `lol-sim --seed N --trace` prints the new hash.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, '2ae330e7d4ce48bc'],
  [5, '8f7a24e32ef357cc'],
  [3, 'a6ccb374937746e2'],
  [11, '99b9a349336f7bc9'],
]);
