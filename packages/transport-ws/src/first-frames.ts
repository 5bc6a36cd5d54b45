// A client copies its first frames into the upgrade request, which saves a round trip. It sends them again on the
// WebSocket, so an older node, or a proxy that drops them, needs no negotiation. They may hold a credential. So they
// are a cookie, which proxies keep out of their logs.
import type { IncomingHttpHeaders } from 'node:http';

/** @limit Characters of the cookie `lol-first-frames`. Further frames are sent only on the WebSocket. */
const MAX_COOKIE_LENGTH = 2_048;
/** A hello, and optionally one frame of calls, in base64url. */
const SYNTAX = /^lol-first-frames=([\w-]+(?:\.[\w-]+)?)$/;

/** The header with as many of the frames as fit. */
export function firstFramesHeader(frames: readonly Uint8Array[] = []): Record<string, string> {
  if (frames.length === 0) return {};
  const cookie = `lol-first-frames=${frames.map((frame) => Buffer.from(frame).toString('base64url')).join('.')}`;
  return firstFramesOf({ cookie }).length > 0 ? { cookie } : firstFramesHeader(frames.slice(0, -1));
}

/** None if the cookie is invalid, or from a browser: there another page may have set it. */
export function firstFramesOf({ cookie = '', origin }: IncomingHttpHeaders): Uint8Array[] {
  const value = cookie.length > MAX_COOKIE_LENGTH || origin !== undefined ? undefined : SYNTAX.exec(cookie)?.[1];
  return value?.split('.').map((frame) => Buffer.from(frame, 'base64url')) ?? [];
}
