// Needs Node.js, unlike the main entry.
export type { LinkDirection, LinkShape } from './shape.js';
export { LinkProxy, type LinkProxyOptions } from './link-proxy.js';
export type { ProxiedConnection } from './proxied-connection.js';
