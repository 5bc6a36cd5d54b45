import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';

const HOST = /^(?:\[([^\]]+)\]|([^:]+))(?::\d*)?$/;

/**
 * Whether a request was sent to a name that DNS resolves, and that is not among `ownNames`. The owner of such a name
 * can serve a page under it, and then point it at this machine.
 * @param ownNames In lower case.
 */
export function isAtForeignName({ host }: IncomingHttpHeaders, ownNames?: ReadonlySet<string>): boolean {
  if (host === undefined) return false;
  const [, bracketed, plain = ''] = HOST.exec(host.toLowerCase()) ?? [];
  return plain !== 'localhost' && isIP(bracketed ?? plain) === 0 && ownNames?.has(plain) !== true;
}

/** Whether a browser has sent a request to a DNS name. A program sends neither header, nor does a page's GET. */
export function isBrowserAtDnsName(headers: IncomingHttpHeaders): boolean {
  return (headers['sec-fetch-site'] ?? headers.origin) !== undefined && isAtForeignName(headers);
}
