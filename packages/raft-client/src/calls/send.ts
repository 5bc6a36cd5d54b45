import type { CallOptions } from '@lolraft/raft-core';
import { DeadlineExceededError } from '@lolraft/raft-core/client/internal';
import type { Call, AttemptCallback } from './call.js';
import type { Link } from '../connections/link.js';
import { STALL_MS } from '../connections/stall-detector.js';
import type { CheckedOptions } from '../options.js';

/** Sends a call once. @param onStall is called repeatedly while the node delays a call that another could serve. */
export function send(
  call: Call,
  link: Link,
  { clock, attemptTimeout }: Pick<CheckedOptions, 'clock' | 'attemptTimeout'>,
  ended: AttemptCallback,
  onStall: (call: Call, link: Link) => void = timeOutAttempt,
): void {
  const remaining = Math.max(1, call.deadline - clock.now());
  if (!mayEndAttempt(call)) call.send(link, callOptions(call, remaining), ended);
  else if (attemptTimeout === undefined && link.detectsStalls)
    call.send(link, callOptions(call, remaining), ended, () => onStall(call, link));
  else call.send(link, callOptions(call, Math.min(remaining, attemptTimeout ?? STALL_MS)), ended);
}

/** Ends the current attempt, so that the call is retried. */
export function timeOutAttempt(call: Call): void {
  call.attempt?.fail(new DeadlineExceededError(call.outcome));
}

/**
 * Whether an attempt may end before the deadline. Snapshots, their check and service methods may take long, and gain
 * nothing from a retry. Session writes are resent only if the connection or the leader is lost.
 */
function mayEndAttempt({ request, repeatable, session }: Call): boolean {
  if (request.type === 'status' && request.checkSnapshots === true) return false;
  return repeatable && request.type !== 'takeSnapshot' && request.type !== 'invoke' && session === undefined;
}

function callOptions({ signal, traceparent, tracestate }: Call, timeout: number): CallOptions {
  if (signal === undefined && traceparent === undefined) return { timeout };
  return {
    timeout,
    ...(signal === undefined ? undefined : { signal }),
    ...(traceparent === undefined ? undefined : { traceparent }),
    ...(tracestate === undefined ? undefined : { tracestate }),
  };
}
