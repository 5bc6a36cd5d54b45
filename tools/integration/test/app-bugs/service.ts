import { fileURLToPath } from 'node:url';
import { ProcessCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { type AppError, connect } from 'lolraft';
import * as apps from './apps.js';

const MAIN = fileURLToPath(new URL('main.js', import.meta.url));

/** Processes with small heaps, and a client. */
export async function startService<N extends keyof typeof apps>(name: N, ids = ['n1']) {
  const cluster = await new ProcessCluster().add(...ids);
  const members = Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address]));
  await cluster.startAll(({ id, dataDir: folder }) => [
    process.execPath,
    '--max-old-space-size=96',
    '--max-semi-space-size=2',
    MAIN,
    JSON.stringify({ name, id, members, folder, sqlite: name === 'database' ? SQLITE_BINDING : undefined }),
  ]);
  const client = connect(apps[name], cluster.addresses, { timeout: 120_000 });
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

/** The code and the message. */
export function failure(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'no failure',
    (error: unknown) => `${(error as AppError).appCode} ${(error as AppError).message}`,
  );
}
