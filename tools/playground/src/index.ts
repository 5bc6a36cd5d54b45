export { Playground } from './view/playground.js';
