// Only for other packages of lol. These exports are not stable.
export { PIECE_BYTES } from './item-pieces.js';
export { LENGTH_BYTES } from './item-splitter.js';
export { DEFAULT_KEEPER_OPTIONS } from './leases/keeper-options.js';
export { NO_FORWARDING } from './leases/no-forwarding.js';
export { lowerBound } from './tree.js';
