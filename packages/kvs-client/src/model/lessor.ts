import type { MethodDescription } from '@lolraft/raft-core';

/** The gRPC name of the service that renews leases and reports their remaining time. */
export const LESSOR_SERVICE = 'lol.kvs.v1.Lessor';

export const LESSOR_METHODS = {
  KeepAlive: { kind: 'unary', role: 'write' },
  TimeToLive: { kind: 'unary', role: 'read' },
} as const satisfies Readonly<Record<string, MethodDescription>>;
