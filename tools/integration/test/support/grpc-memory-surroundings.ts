import { GrpcClientTransport, GrpcTransport, type TlsOptions } from '@lolraft/transport-grpc';
import { memoryWorld, type World } from '@lolraft/tool-cluster-kit';
import { freePort } from '@lolraft/tool-process-kit';
import type { Surroundings } from './surroundings.js';

export interface GrpcSurroundings {
  /** Each node's TLS options. Default: no TLS. */
  readonly tls?: (node: string) => TlsOptions;
  readonly reflection?: boolean;
}

/** `GrpcTransport` on loopback, and `MemoryStorage`. */
export function grpcMemory({ tls, reflection = false }: GrpcSurroundings = {}): Surroundings {
  return {
    name: 'over gRPC, in memory',
    async create(nodes): Promise<World> {
      const ports = new Map<string, number>();
      for (const node of nodes) ports.set(node, await freePort());
      const listen = (node: string): string => `127.0.0.1:${ports.get(node) ?? 0}`;
      return {
        ...memoryWorld(),
        address: (node) => `${tls === undefined ? 'grpc' : 'grpcs'}://${listen(node)}`,
        transport: (node) =>
          new GrpcTransport({ listen: listen(node), reflection, ...(tls === undefined ? {} : { tls: tls(node) }) }),
        client: () => new GrpcClientTransport(),
      };
    },
  };
}
