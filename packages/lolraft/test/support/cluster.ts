import { type InitRequest, requestInit } from '@lolraft/raft-core/internal';
import { freePorts, LocalCluster } from '@lolraft/tool-process-kit';
import { afterEach } from 'mocha';
import {
  type DeclaredApp,
  type DeclaredNode,
  defineApp,
  RaftError,
  start,
  type NodeOptions,
  WsClientTransport,
} from '../../src/index.js';

/** A counter, for tests in which the app does not matter. */
export const counter = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  commands: { add: (state, amount: number) => (state.count += amount) },
  queries: { count: (state) => state.count },
});
export type CounterNode = DeclaredNode<typeof counter>;

/** Addresses of `ids` at ports that were free a moment ago. */
export async function freeMembers(ids: readonly string[]): Promise<Record<string, string>> {
  const ports = await freePorts(ids.length);
  return Object.fromEntries(ids.map((id, i) => [id, `ws://127.0.0.1:${ports[i]}`]));
}

/** What `raftctl init` sends. */
export async function init(address = '', request: InitRequest = {}): Promise<string> {
  const connection = await new WsClientTransport().connect(address, {});
  try {
    return await requestInit(connection, {}, request);
  } finally {
    await connection.close();
  }
}

/** The error with which a call rejects. */
export async function failure(call: Promise<unknown>): Promise<RaftError> {
  const error: unknown = await call.then(
    () => new Error('the call succeeded'),
    (reason: unknown) => reason,
  );
  if (error instanceof RaftError) return error;
  throw error;
}

/** Starts nodes in a folder for each test, and closes them after it. Call it inside of `describe`. */
export function testNodes(): TestNodes {
  const nodes = new TestNodes();
  afterEach(() => nodes[Symbol.asyncDispose]());
  return nodes;
}

class TestNodes extends LocalCluster {
  /** Starts a node: by default the only one of its cluster, on a free port. */
  async start<A extends DeclaredApp>(app: A, options: Partial<NodeOptions> = {}): Promise<DeclaredNode<A>> {
    return this.adopt(await start({ ...this.options(options.id ?? 'n1'), cluster: 'test', app, ...options }));
  }
}
