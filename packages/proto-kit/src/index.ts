// Encodes and decodes a message by its generated type.
export { encodeMessage, decodeMessage, type MessageType } from './message.js';

// Reads and writes single fields.
export { WireReader, type WireReaderOptions } from './wire-reader.js';
export { WireWriter } from './wire-writer.js';
