// The tests that both storages pass. They have their own entry, so that child processes load no test framework.
export { describeFullDisk } from './full-disk.js';
export { describeKill } from './kill.js';
export { describeOpening } from './opening.js';
export type { Subject } from './subject.js';
