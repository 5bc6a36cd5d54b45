import type { MethodDescription } from '@lolraft/raft-core';

/** The service name for gRPC and `invoke`. */
export const LOCK_SERVICE = 'lol.lock.v1.Lock';

const read = { kind: 'unary', role: 'read' } as const;
const write = { kind: 'unary', role: 'write' } as const;
const admin = { kind: 'unary', role: 'admin' } as const;

/** The methods of the lock service, and the role that each requires. */
export const LOCK_METHODS = {
  OpenSession: write,
  KeepAlive: write,
  CloseSession: write,
  Acquire: write,
  Release: write,
  Leave: write,
  Proclaim: write,
  Submit: write,
  Poll: write,
  Check: read,
  Describe: read,
  ListObjects: read,
  ListSessions: read,
  Namespace: read,
  Watch: { kind: 'stream', role: 'read' },
  Break: admin,
  SetQuotas: admin,
} as const satisfies Readonly<Record<string, MethodDescription>>;

export type LockMethod = keyof typeof LOCK_METHODS;
