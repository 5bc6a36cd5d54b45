// A worker of node:cluster that starts a node, and reports the result. OPTIONS has the JSON of `WorkerOptions`.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { defineApp, type NodeOptions, type RaftError, start } from '../../src/index.js';

export interface WorkerOptions extends Pick<NodeOptions, 'id' | 'members' | 'folder' | 'http'> {
  /** The port of the program's own server, on which the node is mounted. */
  readonly mountAt?: number;
}

export type WorkerResult = { readonly code: string; readonly message?: string };

const { mountAt, ...options } = JSON.parse(process.env['OPTIONS'] ?? '') as WorkerOptions;
const app = defineApp({ name: 'seats', state: () => ({ sold: 0 }), commands: { sell: (state) => ++state.sold } });
const server = mountAt === undefined ? undefined : createServer().listen(mountAt, '127.0.0.1');
if (server !== undefined) await once(server, 'listening');
const mounted = server && { transport: new WsTransport({ server }), clientTransport: new WsClientTransport() };
const result: WorkerResult = await start({ ...options, app, ...mounted })
  .then((node) => node.commands.sell())
  .then(
    () => ({ code: 'SERVES' }),
    (error: unknown) => ({ code: (error as RaftError).code, message: String(error) }),
  );
process.send?.(result);
