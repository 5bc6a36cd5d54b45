import type { Socket } from 'node:net';
import { frameHead, FrameType } from './frame.js';
import { encodeRefused, type RefusalCode } from './messages.js';

/** How long the app has to read the refusal before the socket is destroyed. */
const LINGER_MS = 1000;

/** Sends the reason, and ends the connection. The socket's `data` listeners must ignore further input. */
export function refuse(socket: Socket, code: RefusalCode, message: string): void {
  const body = encodeRefused(code, message);
  socket.resume();
  socket.write(frameHead(FrameType.refused, 0, body.length));
  socket.end(body);
  const timer = setTimeout(() => {
    socket.destroy();
  }, LINGER_MS);
  socket.once('close', () => {
    clearTimeout(timer);
  });
}
