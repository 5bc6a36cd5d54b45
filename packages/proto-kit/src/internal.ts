// Only for other packages of lol. These exports are not stable.
export { INLINE_BYTES, ownBytes, plainBytes } from './bytes.js';
export { encodeWith, lendEncoded } from './encode-with.js';
export { decodeWith } from './message.js';
export { scalars, type Scalars } from './scalars.js';
export { asReader } from './wire-reader.js';
