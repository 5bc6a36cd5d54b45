import type { ClientTransport } from '@lolraft/raft-core';
import type { LinkProxy } from '@lolraft/raft-testkit/link';
import { type Command, freePort } from '@lolraft/tool-process-kit';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { WsClientTransport } from '@lolraft/transport-ws';
import { Links } from './links.js';
import { startNodeProxy } from './node-proxy.js';

export type Scheme = 'ws' | 'grpc';

/** How a node is connected to a network. */
export interface Endpoint {
  readonly address: string;
  /** Flags of `serve`. */
  readonly flags: readonly string[];
  /** A command that runs its arguments on the node's host, without a new process. */
  readonly launcher?: Command;
}

/** Connects nodes and clients, and applies the states of `links`. */
export interface Network {
  readonly links: Links;
  readonly transport: ClientTransport;
  attach(id: string): Promise<Endpoint>;
  close(): Promise<void>;
}

/** Has a proxy before each node. A proxy identifies the dialler only of a WebSocket, so gRPC links are never cut. */
export function loopbackNetwork(scheme: Scheme = 'ws'): Network {
  const links = new Links();
  const proxies: LinkProxy[] = [];
  return {
    links,
    transport: scheme === 'ws' ? new WsClientTransport() : new GrpcClientTransport(),
    async attach(id) {
      const listen = await freePort();
      const port = scheme === 'ws' ? await freePort() : listen;
      if (port !== listen) proxies.push(await startNodeProxy(id, port, listen, links));
      return { address: `${scheme}://127.0.0.1:${port}`, flags: ['--listen', `127.0.0.1:${listen}`] };
    },
    async close() {
      await Promise.all(proxies.map((proxy) => proxy.close()));
    },
  };
}
