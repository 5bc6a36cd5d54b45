// Encodes and decodes a message by its generated type.
export { encodeMessage, decodeMessage, type MessageType } from './message.js';

// Reads and writes single fields.
export { WireReader, type WireReaderOptions } from './wire-reader.js';
export { WireWriter } from './wire-writer.js';

// For lol's own packages, tools and tests.
/** @internal */
export { INLINE_BYTES, ownBytes, plainBytes } from './bytes.js';
/** @internal */
export { encodeWith, lendEncoded } from './encode-with.js';
/** @internal */
export { decodeWith } from './message.js';
/** @internal */
export { scalars, type Scalars } from './scalars.js';
/** @internal */
export { asReader } from './wire-reader.js';
