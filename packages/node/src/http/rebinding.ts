import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';

const HOST = /^(?:\[([^\]]+)\]|([^:]+))(?::\d*)?$/;

/** @param address is what a socket is bound to. */
export function isLoopback(address: string): boolean {
  return address === '::1' || /^(::ffff:)?127\./.test(address);
}

/**
 * Whether a browser has sent the request to a name that DNS resolves. The owner of such a name can serve a page under
 * it, and then point it at this machine. Programs send neither of the two headers, so they may use any name.
 */
export function isBrowserAtDnsName({ 'sec-fetch-site': fetchSite, origin, host }: IncomingHttpHeaders): boolean {
  if ((fetchSite === undefined && origin === undefined) || host === undefined) return false;
  const [, bracketed, plain = ''] = HOST.exec(host) ?? [];
  return plain.toLowerCase() !== 'localhost' && isIP(bracketed ?? plain) === 0;
}
