import { isIP } from 'node:net';

/** `::1`, and 127/8 mapped into IPv6, as `URL` writes them. */
const LOOPBACK_V6 = /^\[::(1|ffff:7f[\da-f]{2}:[\da-f]{1,4})\]$/;

/**
 * Whether a host name or IP address is reachable only from this machine. It resolves no name, because the result could
 * change while a node runs.
 */
export function isLoopback(host: string): boolean {
  const address = host.replace(/^\[(.*)\]$/, '$1');
  const family = isIP(address);
  if (family === 4) return address.startsWith('127.');
  if (family === 0) return host.toLowerCase() === 'localhost';
  const url = `http://[${address.replace(/%.*/, '')}]`;
  return URL.canParse(url) && LOOPBACK_V6.test(new URL(url).hostname);
}
