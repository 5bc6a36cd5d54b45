import type { CallContext } from '@lolraft/raft-core';
import type { CallMessage } from '@lolraft/raft-wire';
import type { HasDeadline } from '../deadline-scanner.js';

/** The memory of a call in addition to its payload. */
const CALL_BYTES = 256;

/** The memory that a request holds while it is in flight. */
export function costOf({ request }: CallMessage): number {
  return CALL_BYTES + ('payload' in request ? request.payload.length : 0);
}

/** The server side of a client's call, and the context that its handler receives. */
export class ServedCall implements CallContext, HasDeadline {
  readonly id: number;
  readonly cost: number;
  readonly deadline: number;
  readonly traceparent: string | undefined;
  readonly tracestate: string | undefined;
  readonly credential: string | undefined;
  readonly forwarded: boolean;
  readonly remote: string | undefined;
  /** Waits for capacity for the response. Set by connections that limit their queued responses. */
  room?: () => Promise<void> | undefined;
  /** The bytes that the connection has reserved for the response. */
  reservedBytes = 0;
  #endReason: Error | undefined;
  #controller: AbortController | undefined;

  /** @param now `performance.now()` */
  constructor(message: CallMessage, now: number, remote?: string) {
    this.remote = remote;
    this.id = message.id;
    this.cost = costOf(message);
    this.deadline = message.timeout === undefined ? Infinity : now + message.timeout;
    this.traceparent = message.traceparent;
    this.tracestate = message.tracestate;
    this.credential = message.credential;
    this.forwarded = message.forwarded ?? false;
  }

  /** Created lazily, since most handlers of short calls never use it. */
  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.#endReason !== undefined) this.#controller.abort(this.#endReason);
    }
    return this.#controller.signal;
  }

  get remaining(): number | undefined {
    return this.deadline === Infinity ? undefined : Math.max(0, this.deadline - performance.now());
  }

  /** Whether the client has stopped waiting for the response. */
  isOver(): boolean {
    return this.#endReason !== undefined;
  }

  /** Abandons the call, and aborts its signal with `reason`. */
  end(reason: Error): void {
    if (this.#endReason !== undefined) return;
    this.#endReason = reason;
    this.#controller?.abort(reason);
  }
}
