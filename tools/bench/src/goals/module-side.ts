import { cpSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { type Side, startCluster } from '../load/pairs.js';
import { loadModule } from '../module/load.js';

export const APPS = fileURLToPath(new URL('apps', import.meta.url));
/** The compiled source of the benchmark, from which some of the apps import. */
const SOURCE = fileURLToPath(new URL('..', import.meta.url));

/** The requests of a module in `apps`. Its nodes and its client use the lolraft of `checkout`, or this one. */
export function moduleSide(name: string, checkout?: string): Side {
  return async (options, defer) => {
    let folder = APPS;
    if (checkout !== undefined) {
      const project = makeDataFolder(undefined, 'project');
      defer(project.remove);
      cpSync(SOURCE, project.path, { recursive: true });
      symlinkSync(path.join(checkout, 'node_modules'), path.join(project.path, 'node_modules'));
      folder = path.join(project.path, path.relative(SOURCE, APPS));
    }
    const module = path.join(folder, `${name}.js`);
    const { cluster, addresses } = await startCluster('app', { ...options, module }, defer);
    const { connect, setup, request } = await loadModule(cluster.compiled as string);
    const client = connect(addresses);
    defer(() => client.close());
    await setup?.(client);
    let next = 0;
    return { name, cluster, needsWarmup: true, call: () => Promise.resolve(request(client, next++)) };
  };
}
