export { ByteReader, ByteWriter } from './bytes.js';
export { isOutOfDescriptors, retryOpen } from './descriptors.js';
export { type OpenFile, replaceFile, syncDirectory, syncFile } from './durable.js';
export { errorCode, isDiskFull } from './errors.js';
export { freeBytes, reserveError, SpaceGuard } from './space.js';
