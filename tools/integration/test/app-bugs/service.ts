import { fileURLToPath } from 'node:url';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { createToken } from '@lolraft/transport-ws';
import { ProcessCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { connect } from 'lolraft';
import * as apps from './apps.js';

export { failure } from './failure.js';

const MAIN = fileURLToPath(new URL('main.js', import.meta.url));

interface ServiceOptions {
  /** Of Node. */
  readonly flags?: readonly string[];
  readonly scheme?: 'ws' | 'wss' | 'grpc' | 'grpcs';
  /** Requires tokens, and gives the nodes one with this role. The client's has the role `write`. */
  readonly role?: 'write' | 'admin';
}

/** Processes with small heaps, and a client. */
export async function startService<N extends keyof typeof apps>(name: N, ids = ['n1'], options: ServiceOptions = {}) {
  const { flags = [], scheme = 'ws', role } = options;
  const cluster = await new ProcessCluster({ scheme }).add(...ids);
  const authority = new Authority('cluster');
  const tlsOf = (id?: string) =>
    /^(wss|grpcs)$/.test(scheme) ? { tls: { ca: authority.cert, ...(id !== undefined && authority.issue(id)) } } : {};
  const tokens = role && [createToken('node', role, Date.now() + 1e9), createToken('user', 'write', Date.now() + 1e9)];
  const access = tokens && { tokens: tokens.map(({ record }) => record), certificates: [] };
  const [own, user] = tokens?.map(({ token }) => ({ credential: token })) ?? [];
  const members = Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address]));
  const sqlite = name === 'database' || name === 'reports' ? SQLITE_BINDING : undefined;
  await cluster.startAll(({ id, dataDir: folder }) => [
    process.execPath,
    '--max-old-space-size=96',
    '--max-semi-space-size=2',
    ...flags,
    MAIN,
    JSON.stringify({ name, id, members, folder, sqlite, access, ...own, ...tlsOf(id) }),
  ]);
  const network = scheme.startsWith('grpc') ? { transport: new GrpcClientTransport(tlsOf()) } : tlsOf();
  const client = connect(apps[name], cluster.addresses, { timeout: 120_000, ...network, ...user });
  const service = {
    cluster,
    client,
    restarts: 0,
    output: () => ids.map((id) => cluster.log(id)).join('\n'),
    logged: (pattern: RegExp, id = 'n1') =>
      until(
        () => pattern.exec(cluster.log(id)) ?? undefined,
        () => `${String(pattern)}:\n${cluster.log(id).slice(-3_000)}`,
      ),
    /** Restarts each process that ends, until the promise has settled. */
    async supervise<T>(promise: Promise<T>): Promise<T> {
      let isSettled = false;
      void Promise.allSettled([promise]).then(() => (isSettled = true));
      await until(async () => {
        for (const { id } of cluster.nodes.filter((node) => !node.process!.isRunning)) {
          service.restarts++;
          await cluster.launch(id);
        }
        return isSettled;
      }, service.output);
      return promise;
    },
    async [Symbol.asyncDispose]() {
      await client.close();
      await cluster[Symbol.asyncDispose]();
    },
  };
  return service;
}
