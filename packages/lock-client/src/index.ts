export * from './portable.js';
export { connect, type ConnectOptions } from './connect.js';
