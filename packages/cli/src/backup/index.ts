// For raftctl, which saves backups of any app. Not for users.
/** @internal */
export { freshSnapshot, Interruption, nodeOf, progress, saveSnapshot, showSnapshot, WAIT_MS } from './saving.js';
/** @internal */
export { inspectFile, saveFile, writeAtomically } from './snapshot-file.js';
/** @internal */
export { readFile, withFileError } from './read-file.js';
/** @internal */
export { STANDARD_OUTPUT } from './stream-target.js';
/** @internal */
export { openBucket } from './open-bucket.js';
