// Connects to a cluster from Node.
export { connect, type ConnectOptions } from './connect.js';

// The client, and all other exports that also work in browsers.
export * from './portable.js';
