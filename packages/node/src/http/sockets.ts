import { IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import type { RawHttpResponse } from './responder.js';
import { HttpError } from './route.js';

/** How long a connection stays open after its last response, for a client that is still sending. */
export const LINGER_MS = 500;

/** Writes the last response of a connection that Node's HTTP server no longer serves. */
export function endWith(socket: Duplex, { status, headers, body }: RawHttpResponse): void {
  const fields = Object.entries({ ...headers, connection: 'close' }).map(([name, value]) => `${name}: ${value}\r\n`);
  // A client that disconnects is not a server error.
  socket.on('error', () => undefined);
  socket.write(`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\n${fields.join('')}\r\n`);
  socket.end(body);
  setTimeout(() => socket.destroy(), LINGER_MS).unref();
}

/** The status that Node would send for an error of its parser, with a message. */
export function parserFailure({ code }: NodeJS.ErrnoException, maxHeaderBytes: number): HttpError {
  if (code === 'HPE_HEADER_OVERFLOW') return new HttpError(431, `the URL and headers are over ${maxHeaderBytes} bytes`);
  if (code === 'HPE_CHUNK_EXTENSIONS_OVERFLOW') return new HttpError(413, 'the extensions of a chunk are too long');
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT') return new HttpError(408, 'the request has not arrived in time');
  return new HttpError(400, 'the request is not valid HTTP');
}

/**
 * A request that counts as an upgrade only if it asks for WebSocket. Node would otherwise give every `Upgrade` to the
 * listener for upgrades, also the offer of HTTP/2 that curl and Java's client add to ordinary requests.
 */
export class WebSocketOnlyMessage extends IncomingMessage {
  /** This cannot be a `#private` field, because the constructor of the base class sets `upgrade`. */
  declare private hasUpgrade: boolean;

  get upgrade(): boolean {
    return this.hasUpgrade && (this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket');
  }

  set upgrade(hasUpgrade: boolean) {
    this.hasUpgrade = hasUpgrade;
  }
}
