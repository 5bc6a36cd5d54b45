// Opens the storage of a data directory.
export { openStorage, type StorageOptions } from './open-storage.js';
export { DEFAULT_STORAGE, STORAGE_NAMES, type StorageName } from './names.js';
export { existingFormat } from './formats.js';

// Converts a directory to another storage.
export { convertDirectory, type ConvertedDirectory, type ConvertedGroup } from './convert.js';
