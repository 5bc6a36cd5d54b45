import type { PeerCertificate } from 'node:tls';
import type { Headers } from '../http2/headers.js';
import type { GrpcFailure } from './status.js';

/** The context of a call. */
export interface GrpcCaller {
  readonly headers: Headers;
  /** The same object for all calls of a connection. */
  readonly connection: object;
  /** The verified client certificate, if any. The same object for all calls of a connection. */
  readonly certificate: PeerCertificate | undefined;
  /** Fires if the call is cancelled or times out. Created lazily. */
  readonly gone: AbortSignal;
}

/** Sends the responses of a streaming call to the client. */
export interface GrpcResponseSink {
  /** @returns false for backpressure, until `drained` is called. */
  send(message: Uint8Array): boolean;
  /** Whether to send nothing until `drained` is called, because other streams fill the connection. */
  pauseIfFull?(): boolean;
  /** Ends the call with status OK. */
  end(): void;
  fail(error: unknown): void;
}

/** The server's handler of one streaming call. */
export interface GrpcStreamHandler {
  /** An error thrown here fails the call. */
  receive(message: Uint8Array): void;
  /** The client has half-closed: it sends no more requests, but still reads responses. */
  inputEnded(): void;
  drained(): void;
  /** Either side has ended the call. Idempotent. */
  end(): void;
}

/** A message that is too large to build in one buffer. */
export interface LongMessage {
  /** The total length of the chunks (bytes). */
  readonly length: number;
  readonly chunks: () => AsyncIterable<Uint8Array>;
  /** Releases the source of the chunks. */
  readonly close: () => void;
}

/** A unary method. */
export interface GrpcMethod {
  /**
   * @param reserve Waits until the connection can hold a response of the given size. Rejects if the caller is gone.
   */
  readonly handle: (
    message: Uint8Array,
    caller: GrpcCaller,
    reserve: (bytes: number) => Promise<void>,
  ) => Promise<Uint8Array | LongMessage>;
  /** Whether a request that has succeeded is read-only, so that it may run again. Default: no. */
  readonly isRepeatable?: (message: Uint8Array) => boolean;
}

/** A bidirectional streaming method. */
export interface GrpcStreamMethod {
  /** An error thrown here fails the call. */
  readonly open: (caller: GrpcCaller, reader: GrpcResponseSink) => GrpcStreamHandler;
}

/** Maps an error to the status that the client receives. */
export type FailureOf = (error: unknown) => GrpcFailure;
