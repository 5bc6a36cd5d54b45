// For programs that configure and run a node in their own process.
export { checkSettings } from './settings/check-settings.js';
export { readSettings } from './serve/run-serve.js';
export { serve, type Server } from './serve/serve.js';
