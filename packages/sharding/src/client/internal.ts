// Only for other packages of lol. These exports are not stable.
export { GROUP_ELSEWHERE, NOT_HERE } from '../group/not-here.js';
export { addressesOf, mapAt } from './host-maps.js';
export { RelayTransport } from '../relay/relay-transport.js';
export { keyAfter, rangeOf, isEmptyRange, holdsKey, commonRange, ALL_KEYS } from '../keys/key-range.js';
