// Only for other packages of lol. These exports are not stable.
export { decodeCommand, decodeResult, encodeQuery } from './machine/index.js';
