import type { PeerCertificate } from 'node:tls';

/** The result of the TLS handshake. */
export interface ChannelSecurity {
  /** Whether the remote side has presented a trusted certificate. */
  readonly authorized: boolean;
  /** Why the remote side is not authorized, for messages. */
  readonly problem: string;
  /** The presented certificate, trusted or not. */
  readonly certificate: PeerCertificate | undefined;
  /** When the first certificate of either side expires, or an authority of the remote one. Milliseconds since 1970. */
  readonly expires?: number;
  /** @internal The socket's remote address and port, by which a reload finds out when the connection was accepted. */
  readonly remote?: string;
}

/** The events of a channel. Of its methods, only `close` and `terminate` may emit them synchronously. */
export interface ChannelEvents {
  /** A complete frame. The receiver owns the bytes. */
  onFrame(frame: Uint8Array): void;
  /** Some unsent data has been written to the network. */
  onDrain(): void;
  /** A pong has arrived. Required with `Channel.reportsPongs`. */
  onPong?(): void;
  /** The remote side has violated the carrier's protocol. Its further input must be ignored. */
  onViolation(reason: string): void;
  /** The remote side sends nothing more, but still reads. */
  onHalfClosed(): void;
  /** Called once when the channel has closed. The reason may be empty. */
  onClosed(code: number, reason: string): void;
}

/** An open, ordered, bidirectional stream of frames over a carrier (WebSocket or gRPC). */
export interface Channel {
  /** The remote address, for messages. */
  readonly remote: string;
  /** Undefined without TLS. */
  readonly security: ChannelSecurity | undefined;
  /** Whether frames can still be written. */
  readonly isOpen: boolean;
  /** Bytes that were written and are still buffered. */
  readonly unsent: number;
  /** Whether frame buffers may be reused once `unsent` is 0, which it usually is right after a write. */
  readonly freesFrames?: boolean;
  /** A counter that grows with any input from the remote side. Used to check liveness. */
  readonly received: number;
  /** A counter that grows as the remote side accepts output. */
  readonly taken: number;
  /** Resolves once the channel has released its resources. */
  readonly ended: Promise<void>;
  /** Sets the event listener. Must be called in the event loop turn that created the channel. */
  attach(events: ChannelEvents): void;
  /** Writes between `cork` and `uncork` are coalesced if possible. */
  cork(): void;
  uncork(): void;
  write(frame: Uint8Array): void;
  /** Sends a keep-alive ping. */
  ping(): void;
  /**
   * Pings, and returns a function that says whether the other process has responded. Data sent before it received this
   * ping never counts. Without this method, each new process of a peer is treated as a restart.
   */
  challenge?(): () => boolean;
  /**
   * Whether the latest `challenge` always gets a response, which also meets the earlier ones, and calls `onPong`.
   * Otherwise heartbeats may wait behind entries in the buffers of a slow link. It may turn false for an older peer.
   */
  readonly reportsPongs?: boolean;
  /** Pauses or resumes reading. Pausing applies backpressure to the remote side. */
  pause(paused: boolean): void;
  /** Flushes, sends the reason, and closes once the remote side acknowledges. Input is delivered until then. */
  close(code: number, reason: string): void;
  /** Destroys the channel immediately. */
  terminate(): void;
}
