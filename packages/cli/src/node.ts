// For programs that configure and run a node in their own process.

// Runs a node.
export { serve, type Server } from './serve/serve.js';

// Reads and checks its settings.
export { readSettings } from './serve/run-serve.js';
export { checkSettings } from './settings/check-settings.js';
