import type { AnyRequest, RaftError, ServiceResponse, StreamItem } from '@lolraft/raft-core';

/** A message from a client. The client assigns each open call of a connection an id from 1 to 2^53 - 1. */
export type ClientMessage = CallMessage | PullMessage | CancelMessage | InputMessage | WindowMessage;

/** A request. The response is a `reply` or `failure`, or for a stream, `item`s and one `end`. */
export interface CallMessage {
  readonly type: 'call';
  readonly id: number;
  /** The remaining timeout in milliseconds, an integer from 1 to 2^31 - 1. Undefined if there is none. */
  readonly timeout: number | undefined;
  /** W3C `traceparent`: 1 to 256 printable ASCII characters. */
  readonly traceparent: string | undefined;
  /** W3C `tracestate`, printable ASCII; sent only with a `traceparent`, and cut to 512 characters. Absent: none. */
  readonly tracestate?: string | undefined;
  /** Bearer credential: 1 to 16,384 printable ASCII characters. Never logged. */
  readonly credential: string | undefined;
  /** Set if a node forwarded the call. */
  readonly forwarded?: true;
  readonly request: AnyRequest;
}

/** Credit: the server may send `count` (1 to 2^31 - 1) further items. A stream begins with none. */
export interface PullMessage {
  readonly type: 'pull';
  readonly id: number;
  readonly count: number;
}

/** The caller has cancelled the call. Later messages with this id are ignored. */
export interface CancelMessage {
  readonly type: 'cancel';
  readonly id: number;
}

/** The caller's next message in a duplex call. Without `bytes`, it ends the caller's half. */
export interface InputMessage {
  readonly type: 'input';
  readonly id: number;
  readonly bytes: Uint8Array | undefined;
}

/**
 * Grants a duplex call's sender `bytes` (1 to 2^31 - 1) more credit, as `creditFor` counts it. Each side starts with
 * `STREAM_WINDOW`, and may send while it has any credit, so that large messages also pass.
 */
export interface WindowMessage {
  readonly type: 'window';
  readonly id: number;
  readonly bytes: number;
}

/** A message from a node to a client. */
export type ServerMessage = ReplyMessage | FailureMessage | ItemMessage | EndMessage | WindowMessage;

export interface ReplyMessage {
  readonly type: 'reply';
  readonly id: number;
  readonly response: ServiceResponse;
}

/** A unary call has failed. */
export interface FailureMessage {
  readonly type: 'failure';
  readonly id: number;
  readonly error: RaftError;
}

export interface ItemMessage {
  readonly type: 'item';
  readonly id: number;
  readonly item: StreamItem;
}

/** Ends a stream, normally or with `error`. Needs no credit. */
export interface EndMessage {
  readonly type: 'end';
  readonly id: number;
  readonly error: RaftError | undefined;
}
