import { readFileSync } from 'node:fs';
import { DEFAULT_LIMITS, type TransportLimits } from '@lolraft/transport-kit';

/** How many files and sockets this process may have open; undefined if the system does not say. */
export function descriptorLimit(): number | undefined {
  let limits: string;
  try {
    limits = readFileSync('/proc/self/limits', 'utf8');
  } catch {
    // This file exists only on Linux.
    return undefined;
  }
  const [, soft] = /^Max open files +(\d+)/m.exec(limits) ?? [];
  return soft === undefined ? undefined : Number(soft);
}

const DEFAULT_HTTP_CONNECTIONS = 256;
const DEFAULT_APP_CONNECTIONS = 4_096;

export interface ConnectionLimits {
  readonly transport: Partial<TransportLimits>;
  readonly http: number;
  /** For a port that the app opens itself. */
  readonly app: number;
}

/**
 * Limits incoming connections, so that file descriptors remain for the log, snapshots and peers.
 * @param descriptors The descriptor limit of the process.
 */
export function connectionLimits(descriptors = descriptorLimit() ?? Infinity): ConnectionLimits {
  const share = (fraction: number, max: number): number =>
    Math.max(8, Math.min(max, Math.floor(descriptors * fraction)));
  return {
    transport: {
      maxConnections: share(3 / 8, DEFAULT_LIMITS.maxConnections),
      maxPendingConnections: share(1 / 16, DEFAULT_LIMITS.maxPendingConnections),
    },
    http: share(1 / 16, DEFAULT_HTTP_CONNECTIONS),
    app: share(1 / 4, DEFAULT_APP_CONNECTIONS),
  };
}
