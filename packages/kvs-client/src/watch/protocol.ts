import type { DuplexDescription } from '@lolraft/raft-core';
import type { Change } from './changes.js';

/** The service name for gRPC and `invoke_duplex`. */
export const WATCH_SERVICE = 'lol.kvs.v1.Watch';

/** The service's methods, which are all bidirectional streams, and the role that each requires. */
export const WATCH_METHODS = { Watch: { role: 'read' } } as const satisfies Readonly<Record<string, DuplexDescription>>;

const EVENT_CREDIT = 64;

/** The flow-control credit that an event consumes. */
export function eventCredit(keyBytes: number, valueBytes: number, previousBytes: number): number {
  return EVENT_CREDIT + keyBytes + valueBytes + previousBytes;
}

export function creditOf(change: Change): number {
  const value = change.type === 'put' ? change.value.length : 0;
  return eventCredit(change.key.length, value, change.prevKv?.value.length ?? 0);
}
