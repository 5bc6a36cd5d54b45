// Only for other packages of lol. These exports are not stable.
export { LeaseTime } from './lease-time.js';
