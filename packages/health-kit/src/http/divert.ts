import type { Server } from 'node:http';
import type { Server as TlsServer } from 'node:https';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** How every connection of HTTP/2 begins (RFC 9113, section 3.4), as far as that tells it from HTTP/1. */
const PREFACE = 'PRI';
/** Milliseconds until a connection has to have said something. */
const SILENCE_MS = 10_000;

/**
 * Has the connections of a server that speak HTTP/2 go to somebody else, so that both are served on one port. With TLS, both sides have
 * agreed on it; without, the first bytes tell.
 */
export function divertHttp2(server: Server | TlsServer, take: (socket: Socket) => void): void {
  const event = 'setSecureContext' in server ? 'secureConnection' : 'connection';
  const serve = server.listeners(event);
  server.removeAllListeners(event);
  const pass = (socket: Socket, isHttp2: boolean): void => {
    if (isHttp2) take(socket);
    else for (const listener of serve) listener.call(server, socket);
  };
  server.on(event, (socket: Socket) => {
    if (socket instanceof TLSSocket) pass(socket, socket.alpnProtocol === 'h2');
    else peek(socket, (head) => pass(socket, head === PREFACE));
  });
}

/** Calls with the first characters, which are still to be read from the socket. */
function peek(socket: Socket, tell: (head: string) => void): void {
  const end = (): void => void socket.destroy();
  const look = (): void => {
    const head = socket.read() as Buffer | null;
    if (head === null) return;
    socket.unshift(head);
    // One that sends its letters one by one is asked again when the next one comes.
    if (head.length < PREFACE.length && PREFACE.startsWith(head.toString('latin1'))) return;
    socket.off('readable', look);
    socket.off('end', end);
    socket.off('timeout', end);
    socket.off('error', end);
    socket.setTimeout(0);
    tell(head.toString('latin1', 0, PREFACE.length));
  };
  socket.on('readable', look);
  socket.on('end', end);
  socket.on('error', end);
  socket.setTimeout(SILENCE_MS, end);
}
