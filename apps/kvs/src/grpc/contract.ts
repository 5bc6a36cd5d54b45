import type { PeerCertificate } from 'node:tls';
import type { Headers } from '../http2/headers.js';
import type { GrpcFailure } from './status.js';

/** What a call shows beside its messages. */
export interface GrpcCaller {
  readonly headers: Headers;
  /** The same object for all calls of a connection. */
  readonly connection: object;
  /** Only one that was verified; the same object for all calls of a connection. */
  readonly certificate: PeerCertificate | undefined;
  /** Fires if the caller waits no more. Made when it is first asked for. */
  readonly gone: AbortSignal;
}

/** Who reads the answers of a stream. */
export interface GrpcReader {
  /** @returns false for backpressure, until `drained` is called. */
  send(message: Uint8Array): boolean;
  /** Whether to send nothing until `drained` is called, because other streams fill the connection. */
  pauseIfFull?(): boolean;
  /** There is nothing more to say. */
  end(): void;
  fail(error: unknown): void;
}

/** What a server does with a stream. */
export interface GrpcConversation {
  /** May throw what its caller is told. */
  receive(message: Uint8Array): void;
  /** The caller asks nothing more, and still listens. */
  heardAll(): void;
  drained(): void;
  /** The call is over, whoever has ended it. Idempotent. */
  end(): void;
}

/** A message that is too large to build whole. */
export interface LongMessage {
  /** Of all chunks together (bytes). */
  readonly length: number;
  readonly chunks: () => AsyncIterable<Uint8Array>;
  /** Frees what the chunks are made from. */
  readonly close: () => void;
}

/** Asked once, and answers once. */
export interface GrpcMethod {
  /** @param reserve Waits until the connection can hold so large a response. Rejects if the caller has gone. */
  readonly answer: (
    message: Uint8Array,
    caller: GrpcCaller,
    reserve: (bytes: number) => Promise<void>,
  ) => Promise<Uint8Array | LongMessage>;
  /** Whether a request that was answered changes nothing, so that it may run again. Default: no. */
  readonly isRepeatable?: (message: Uint8Array) => boolean;
}

/** For messages both ways. */
export interface GrpcStreamMethod {
  /** May throw what its caller is told. */
  readonly open: (caller: GrpcCaller, reader: GrpcReader) => GrpcConversation;
}

/** What a caller is told of an error. */
export type FailureOf = (error: unknown) => GrpcFailure;
