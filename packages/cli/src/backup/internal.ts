// For raftctl, which saves backups of any app. Not for users.
export { freshSnapshot, Interruption, nodeOf, progress, saveSnapshot, showSnapshot, WAIT_MS } from './saving.js';
export { checkNodeFlags, type GroupSource, groupSource, type NodeFlags } from './saving.js';
export { asOnlyGroup } from './only-group.js';
export { inspectFile, saveFile, writeAtomically } from './snapshot-file.js';
export { readFile, withFileError } from './read-file.js';
export { STANDARD_OUTPUT } from './stream-target.js';
export { openBucket } from './open-bucket.js';
