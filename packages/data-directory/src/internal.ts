// Only for other packages of lol. These exports are not stable.
export { formatNamed } from './formats.js';
