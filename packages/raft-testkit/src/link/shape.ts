/** `up` leads from the side that dials to the side that listens, and `down` back. */
export type LinkDirection = 'up' | 'down';

/** How a link delays bytes. It loses none. */
export interface LinkShape {
  /** Milliseconds, half in each direction. A new connection first waits one, as for TCP's handshake. Default: 0. */
  readonly roundTrip: number;
  /** Bytes per second, for each connection and direction. Default: `Infinity`. */
  readonly rate: number;
  /** Additional milliseconds until a new connection reaches its target. Default: 0. */
  readonly dialDelay: number;
}
