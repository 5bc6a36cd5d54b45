import type { Server } from 'node:http';
import type { Server as TlsServer } from 'node:https';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** Enough of the HTTP/2 connection preface (RFC 9113, section 3.4) to distinguish it from HTTP/1. */
const PREFACE = 'PRI';
/** How long a new connection may be idle before it has sent its first bytes. */
const PREFACE_TIMEOUT_MS = 10_000;

/**
 * Hands a server's HTTP/2 connections to `onHttp2`, so that HTTP/1 and HTTP/2 share a port. The protocol is detected by
 * ALPN with TLS, and by the first bytes without.
 */
export function divertHttp2(server: Server | TlsServer, onHttp2: (socket: Socket) => void): void {
  const event = 'setSecureContext' in server ? 'secureConnection' : 'connection';
  const http1Listeners = server.listeners(event);
  server.removeAllListeners(event);
  const dispatch = (socket: Socket, isHttp2: boolean): void => {
    if (isHttp2) onHttp2(socket);
    else for (const listener of http1Listeners) listener.call(server, socket);
  };
  server.on(event, (socket: Socket) => {
    if (socket instanceof TLSSocket) dispatch(socket, socket.alpnProtocol === 'h2');
    else peek(socket, (head) => dispatch(socket, head === PREFACE));
  });
}

/** Passes the socket's first characters to the callback without consuming them. */
function peek(socket: Socket, onHead: (head: string) => void): void {
  const end = (): void => void socket.destroy();
  const onReadable = (): void => {
    const head = socket.read() as Buffer | null;
    if (head === null) return;
    socket.unshift(head);
    // Too few bytes to decide: wait for more.
    if (head.length < PREFACE.length && PREFACE.startsWith(head.toString('latin1'))) return;
    socket.off('readable', onReadable);
    socket.off('end', end);
    socket.off('timeout', end);
    socket.off('error', end);
    socket.setTimeout(0);
    onHead(head.toString('latin1', 0, PREFACE.length));
  };
  socket.on('readable', onReadable);
  socket.on('end', end);
  socket.on('error', end);
  socket.setTimeout(PREFACE_TIMEOUT_MS, end);
}
