import type { Metadata, ServerUnaryCall } from '@grpc/grpc-js';
import { type AnyRequest, InvalidArgumentError } from '@lolraft/raft-core';
import type { CallMessage } from '@lolraft/raft-wire';

const MAX_TIMEOUT = 2 ** 31 - 1;
const MAX_TRACEPARENT = 256;
const MAX_CREDENTIAL = 16_384;
const BEARER = /^Bearer +(\S.*)$/i;

/** The members that all kinds of call have in common. */
export type AnyCall = Pick<ServerUnaryCall<unknown, unknown>, 'metadata' | 'getDeadline' | 'getPeer'> & {
  once(event: 'cancelled', listener: () => void): unknown;
};

function textOf(metadata: Metadata, key: string, max: number): string | undefined {
  const [value] = metadata.get(key);
  if (typeof value !== 'string' || value === '') return undefined;
  // The error omits the value, which may be a secret.
  if (value.length > max)
    throw new InvalidArgumentError(`the metadata ${key} is longer than ${String(max)} characters`);
  return value;
}

/**
 * Converts a gRPC call to a `CallMessage`. Deadline, trace context and credential come from its metadata.
 * @throws {InvalidArgumentError} if a metadata value is too long.
 */
export function callOf(call: AnyCall, request: AnyRequest): CallMessage {
  const authorization = textOf(call.metadata, 'authorization', MAX_CREDENTIAL);
  return {
    type: 'call',
    id: 1,
    timeout: timeoutOf(call),
    traceparent: textOf(call.metadata, 'traceparent', MAX_TRACEPARENT),
    // `tracestate` may be split over several headers.
    tracestate: call.metadata.get('tracestate').join() || undefined,
    credential: authorization === undefined ? undefined : BEARER.exec(authorization)?.[1],
    request,
  };
}

function timeoutOf(call: AnyCall): number | undefined {
  const deadline = Number(call.getDeadline());
  if (!Number.isFinite(deadline)) return undefined;
  return Math.min(MAX_TIMEOUT, Math.max(1, Math.ceil(deadline - Date.now())));
}
