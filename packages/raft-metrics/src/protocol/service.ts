import type { MethodDescription } from '@lolraft/raft-core';
import { moduleUrl } from '@lolraft/raft-core/internal';

/** The service name for gRPC and `invoke`. */
export const METRICS_SERVICE = 'lol.metrics.v1.Metrics';

/** The methods of the service. They need the same role as a status request. */
export const METRICS_METHODS = {
  Read: { kind: 'unary', role: 'read' },
  Watch: { kind: 'stream', role: 'read' },
} as const satisfies Readonly<Record<string, MethodDescription>>;

/** The location of the service's .proto file, as loaders expect it: `file` is relative to `folder`. */
export const METRICS_PROTO = {
  file: 'lol/metrics/v1/metrics.proto',
  folder: new URL('../../../proto/', moduleUrl(import.meta.url)),
};
