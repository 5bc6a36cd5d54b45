// Only for the packages of lol. These exports are not stable.
export { integerInRange, isRefusal } from './checks.js';
export { damage, mixed } from './damage.js';
export { checkEmpty, checkNoConversion, explain, listDirectory, makePrivate, resolveDirectory } from './directory.js';
export { writeSyncedFile } from './durable.js';
export { lacksHardLinks } from './errors.js';
export { type IdentityFile, readIdentityFile, writeIdentityFile } from './identity-file.js';
export { inUseError } from './in-use.js';
export { kernelId } from './kernel-id.js';
export { readNotesFile, writeNotesFile } from './notes-file.js';
export { packBatches } from './pack.js';
export { rename, renameSync } from './rename.js';
export { syncDirectory } from './retrying.js';
export { syncHandle } from './sync-handle.js';
export { allocateYoungGarbage } from './young-garbage.js';
