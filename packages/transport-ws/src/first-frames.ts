// A client copies its first frames into the upgrade request, which saves a round trip. It sends them again on the
// WebSocket, so an older node, or a proxy that drops the header, needs no negotiation.
import type { IncomingMessage } from 'node:http';
import type { WebSocket } from 'ws';

const HEADER = 'lol-first-frames';
/** @limit Characters of the header `lol-first-frames`. Further frames are sent only on the WebSocket. */
const MAX_HEADER_LENGTH = 2_048;
/** A hello, and optionally one frame of calls, in base64url. */
const SYNTAX = /^[\w-]+(\.[\w-]+)?$/;

/** The header with as many of the frames as fit. */
export function firstFramesHeader(frames: readonly Uint8Array[] = []): Record<string, string> {
  if (frames.length === 0) return {};
  const value = frames.map((frame) => Buffer.from(frame).toString('base64url')).join('.');
  return isValid(value) ? { [HEADER]: value } : firstFramesHeader(frames.slice(0, -1));
}

/**
 * Delivers the frames of the header as messages of `ws`, and drops their copies. They pass the same checks as any
 * other frame. An invalid header is ignored. Call it once the channel listens, in the turn of the upgrade.
 */
export function deliverFirstFrames(request: IncomingMessage, ws: WebSocket): void {
  const value = request.headers[HEADER];
  if (typeof value !== 'string' || !isValid(value)) return;
  const frames = value.split('.');
  for (const frame of frames) if (ws.readyState === ws.OPEN) ws.emit('message', Buffer.from(frame, 'base64url'), true);
  const listeners = ws.listeners('message') as (() => void)[];
  let copies = frames.length;
  ws.removeAllListeners('message').on('message', () => {
    if (--copies > 0) return;
    ws.removeAllListeners('message');
    for (const listener of listeners) ws.on('message', listener);
  });
}

function isValid(value: string): boolean {
  return value.length <= MAX_HEADER_LENGTH && SYNTAX.test(value);
}
