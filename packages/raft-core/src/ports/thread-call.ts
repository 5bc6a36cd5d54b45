// A node whose thread is blocked cannot use its transport. So the transport prepares a call in advance, and another
// thread sends it on a connection of its own. Its response is ignored.

/** A unary method of a mounted service. */
export interface ThreadMethod {
  readonly service: string;
  readonly method: string;
  /** The most bytes of a payload. A transport may pad a shorter one with spaces. */
  readonly maxBytes: number;
}

export interface ThreadCall {
  readonly address: string;
  /** The source text of a `ThreadSender`, which uses nothing but its arguments and globals. */
  readonly source: string;
  /** For the sender. It can be posted to a thread, and may hold keys and tokens. */
  readonly data: unknown;
}

/** `onError` gets a failure of the connection. The connection ends within a few seconds. */
export type ThreadSender<D = unknown> = (data: D, payload: Uint8Array, onError: (error: unknown) => void) => void;

/** Undefined for an invalid address. `credential` is only sent if the node's certificate cannot stand for it. */
export type ThreadCaller = (
  address: string,
  method: ThreadMethod,
  credential: string | undefined,
) => ThreadCall | undefined;
