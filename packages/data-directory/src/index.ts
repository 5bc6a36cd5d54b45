export { type ConvertedDirectory, type ConvertedGroup, convertDirectory } from './convert.js';
export { existingFormat, formatNamed } from './formats.js';
export { DEFAULT_STORAGE, STORAGE_NAMES, type StorageName } from './names.js';
export { openStorage, type StorageOptions } from './open-storage.js';
