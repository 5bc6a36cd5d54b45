import type { CallOptions, Clock } from '@lolraft/raft-core';
import type { Call, Ended } from './call.js';
import type { Link } from './link.js';

/** Sends a call once. */
export function send(
  call: Call,
  link: Link,
  options: { readonly clock: Clock; readonly attemptTimeout: number },
  ended: Ended,
): void {
  call.send(link, callOptions(call, options), ended);
}

function callOptions(
  { request, deadline, repeatable, session, signal, traceparent, tracestate }: Call,
  { clock, attemptTimeout }: { readonly clock: Clock; readonly attemptTimeout: number },
): CallOptions {
  const remaining = Math.max(1, deadline - clock.now());
  // A snapshot is taken once, and takes what it takes: to ask again would not make it faster.
  // Nor would a method of the app: how long that takes is its own affair.
  // Nor is a write in a session: it is sent again if its connection breaks or its leader is gone, and only there.
  const isQuick = repeatable && request.type !== 'takeSnapshot' && request.type !== 'invoke' && session === undefined;
  const timeout = isQuick ? Math.min(remaining, attemptTimeout) : remaining;
  if (signal === undefined && traceparent === undefined) return { timeout };
  return {
    timeout,
    ...(signal === undefined ? undefined : { signal }),
    ...(traceparent === undefined ? undefined : { traceparent }),
    ...(tracestate === undefined ? undefined : { tracestate }),
  };
}
