import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import sirv from 'sirv';
import { BookError } from '../errors.js';

export interface SiteServer {
  /** Ends with a slash. */
  readonly url: string;
  close(): void;
}

/** Serves a built site on loopback, below `base`. Port 0 picks a free port. @throws {BookError} */
export async function serveSite(site: string, port: number, base = '/'): Promise<SiteServer> {
  // `dev` looks files up for each request, because another build may replace them.
  const serveFile = sirv(site, { dev: true, etag: true });
  const notFound = readFileSync(path.join(site, '404.html'));
  const server = createServer((request, response) => {
    if (request.url?.startsWith(base) !== true) {
      response.writeHead(302, { location: base }).end();
      return;
    }
    request.url = request.url.slice(base.length - 1);
    serveFile(request, response, () => {
      response.writeHead(404, { 'content-type': 'text/html' }).end(notFound);
    });
  });
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening');
  } catch (error) {
    throw new BookError('PORT_IN_USE', `cannot listen on port ${port}: choose another with --port`, [String(error)]);
  }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`,
    close() {
      server.close().closeAllConnections();
    },
  };
}
