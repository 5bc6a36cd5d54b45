/**
 * The trace hashes of some seeds, equal on every machine and version of Node. They change with raft-core's behaviour
 * and with the simulator's random draws. After an intended change, `lol-sim --seed N --trace` prints the new hash.
 */
export const GOLDEN: ReadonlyMap<number, string> = new Map([
  [1, 'da87f00c900e6c29'],
  [5, 'abd79e9422ee02c0'],
  [3, '9e26752a8d7e3c09'],
  [11, '37891ebd6c8141f0'],
]);
