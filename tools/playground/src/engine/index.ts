export { createEngine } from './engine.js';
export { PlaygroundError } from './errors.js';
