import type { CallOptions, Clock } from '@lolraft/raft-core';
import type { Call, AttemptCallback } from './call.js';
import type { Link } from '../connections/link.js';

/** Sends a call once. */
export function send(
  call: Call,
  link: Link,
  options: { readonly clock: Clock; readonly attemptTimeout: number },
  ended: AttemptCallback,
): void {
  call.send(link, callOptions(call, options), ended);
}

function callOptions(
  { request, deadline, repeatable, session, signal, traceparent, tracestate }: Call,
  { clock, attemptTimeout }: { readonly clock: Clock; readonly attemptTimeout: number },
): CallOptions {
  const remaining = Math.max(1, deadline - clock.now());
  // `attemptTimeout` does not apply to snapshots and service methods, which may take long and gain nothing from a
  // retry. Nor does it apply to session writes, which are resent if the connection or the leader is lost.
  const usesAttemptTimeout =
    repeatable && request.type !== 'takeSnapshot' && request.type !== 'invoke' && session === undefined;
  const timeout = usesAttemptTimeout ? Math.min(remaining, attemptTimeout) : remaining;
  if (signal === undefined && traceparent === undefined) return { timeout };
  return {
    timeout,
    ...(signal === undefined ? undefined : { signal }),
    ...(traceparent === undefined ? undefined : { traceparent }),
    ...(tracestate === undefined ? undefined : { tracestate }),
  };
}
