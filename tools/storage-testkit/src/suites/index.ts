// The tests that both storages, or both archives, pass. Their own entry keeps mocha out of child processes.
export { describeArchive, failureOf, failuresOf, namesIn } from './archive.js';
export { describeErasure } from './erasure.js';
export { describeFullDisk } from './full-disk.js';
export { describeKill } from './kill.js';
export { describeOpening } from './opening.js';
export type { Subject } from './subject.js';
