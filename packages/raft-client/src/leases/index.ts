// Keeps a client's leases alive.
export { KeepAlive, type KeptLease, type KeepAliveSender } from './keep-alive.js';
