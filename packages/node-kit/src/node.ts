// For programs that configure and run a node in their own process.
export { checkSettings } from './check-settings.js';
export { readSettings } from './run-serve.js';
export { serve, type Server } from './serve.js';
