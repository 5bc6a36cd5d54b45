/** Why a connection was closed, as WebSocket close codes (RFC 6455 section 7.4). Codes above 4000 are lol's own. */
export const CloseCode = {
  /** A deliberate close: the program is stopping, or the connection is no longer needed. */
  GoingAway: 1001,
  /** Bytes that the protocol does not allow. */
  Protocol: 1002,
  /** A WebSocket message over the limit of a frame. */
  TooLarge: 1009,
  /** Both peers had dialled; the other connection stays. */
  Superseded: 4001,
  /** The same peer has opened a newer connection. */
  Replaced: 4002,
  /** Another cluster, another protocol version, a wrong or unproven identity. */
  Refused: 4003,
  /** The keep-alive or a message has timed out. */
  Silent: 4004,
  /** Another process of the same store has responded since this one's hello: this store is a copy. */
  Copy: 4005,
  /** Between peers: the node stops, or the address of the other one has changed. */
  Planned: 4006,
} as const;
export type CloseCode = (typeof CloseCode)[keyof typeof CloseCode];

/** Never sent: the connection has ended without a close frame. */
export const ABNORMAL_CLOSE = 1006;

/** The maximum length of the reason in a close frame (RFC 6455 section 5.5). */
const MAX_REASON_BYTES = 123;

/** The longest prefix of `reason` that fits in a close frame, cut between characters. */
export function fitReason(reason: string): string {
  if (Buffer.byteLength(reason) <= MAX_REASON_BYTES) return reason;
  const bytes = new Uint8Array(MAX_REASON_BYTES);
  const { read } = new TextEncoder().encodeInto(reason, bytes);
  return reason.slice(0, read);
}
