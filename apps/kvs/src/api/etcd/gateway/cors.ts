import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { HttpError, type RawHttpRequest } from '@lolraft/node';

/** The methods and headers that a page from an allowed origin may use. */
const PREFLIGHT = {
  'access-control-allow-methods': 'POST, GET, OPTIONS',
  'access-control-allow-headers': 'accept, content-type, authorization',
};

/**
 * Decides which web pages may use the port. A browser sends a POST of plain text, and opens a WebSocket, for a page of
 * any origin without asking first. So the server has to refuse them itself.
 * @param origins Such as `https://app.example`, or `*` for all.
 * @param mayBeRebound See `HttpServer.mayBeRebound`; false if callers need credentials.
 * @returns the headers that let the page read the response.
 * @throws {HttpError} 403
 */
export function checkOrigin(
  origins: readonly string[],
  { method, headers }: Pick<RawHttpRequest, 'method' | 'headers'>,
  mayBeRebound: boolean,
): Record<string, string> {
  const { origin } = headers;
  if (origin === undefined) {
    if (method === 'POST' && headers['sec-fetch-site'] === 'cross-site' && headers.authorization === undefined)
      throw new HttpError(403, 'a page of another site has to name its origin');
    if (method === 'POST' && mayBeRebound && !origins.includes('*'))
      throw new HttpError(403, 'a page that uses another name than localhost has to name its origin');
    return {};
  }
  if (!origins.includes('*') && !origins.includes(origin) && !isOwnAddress(headers))
    throw new HttpError(403, 'pages of this origin may not use this port: allow them with --cors');
  return { 'access-control-allow-origin': origin, vary: 'origin', ...(method === 'OPTIONS' && PREFLIGHT) };
}

/**
 * Some WebSocket clients that are no browsers send the server's address as their origin. Only an IP address or
 * localhost counts: the owner of any other name can serve a page under it, and then point it at this machine.
 */
function isOwnAddress({ origin = '', host }: IncomingHttpHeaders): boolean {
  if (!URL.canParse(origin)) return false;
  const url = new URL(origin);
  return url.host === host && (url.hostname === 'localhost' || isIP(url.hostname.replace(/^\[|\]$/g, '')) !== 0);
}
