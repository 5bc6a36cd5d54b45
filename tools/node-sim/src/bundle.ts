// Links the product with simulated adapters. In one bundle, a lazy import needs no I/O, and so takes no real time.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** By package: the exports that `world/adapters.ts` replaces. */
const ADAPTERS: Readonly<Record<string, string>> = {
  '@lolraft/data-directory': 'openStorage',
  '@lolraft/snapshot-fs': 'FsSnapshots',
  '@lolraft/snapshot-s3': 'S3Archive',
  '@lolraft/transport-ws': 'WsClientTransport, WsTransport',
  '@lolraft/transport-ws/client/internal': 'WsClientTransport',
};
const WATCHDOG = /app.dist.src.guard.watchdog\.js$/;
const EXTERNAL = [
  'rocksdb',
  'bufferutil',
  'utf-8-validate',
  'pino',
  '@prometheus-io/client',
  '@grpc/*',
  'grpc-health-check',
  'esbuild',
];

const adapters: Plugin = {
  name: 'adapters',
  setup(bundler) {
    const namespace = 'simulated';
    bundler.onResolve(
      { filter: new RegExp(`^(${Object.keys(ADAPTERS).join('|')})$`), namespace: 'file' },
      ({ path }) => ({ path, namespace }),
    );
    bundler.onLoad({ filter: /./, namespace }, ({ path }) => {
      // The rest of snapshot-s3 would load the AWS SDK.
      const rest = path === '@lolraft/snapshot-s3' ? '' : `export * from '${path}';`;
      return {
        contents: `${rest} export { ${ADAPTERS[path] ?? ''} } from './adapters.js';`,
        resolveDir: pathOf('world'),
      };
    });
  },
};

/** These checks measure the real process, which would make a run depend on more than its seed. */
const withoutProcessChecks: Plugin = {
  name: 'process-checks',
  setup(bundler) {
    bundler.onLoad({ filter: /node.dist.src.health.(container-check|delay-monitor)\.js$/ }, () => ({
      contents: `export const containerCheck = () => ({ name: 'containerMemory', problem() {} });
        export class DelayMonitor { checks = []; [Symbol.dispose]() {} }`,
    }));
  },
};

/** The product's watchdog runs in simulated time. */
const watchdogThread: Plugin = {
  name: 'watchdog thread',
  setup: (bundler) =>
    bundler.onResolve({ filter: /^(node:worker_threads|\.\/heap-budget\.js)$/ }, ({ importer }) =>
      WATCHDOG.test(importer) ? { path: pathOf('world/watchdog-thread.js') } : undefined,
    ),
};

/** Lets a scenario lower the size above which a backup of shards is staged. Its backups have a few kilobytes. */
const joinLimit: Plugin = {
  name: 'join limit',
  setup: (bundler) =>
    bundler.onLoad({ filter: /sharding.dist.src.backup.join-shards\.js$/ }, async ({ path }) => ({
      contents: `${(await readFile(path, 'utf8')).replaceAll(/(?<!const )\bMAX_JOINED_BYTES\b/g, 'joinLimit($&)')}
        import { joinLimit } from ${JSON.stringify(pathOf('world/staging.js'))};`,
    })),
};

/** Wraps a class of the product in its function of `world/probes.ts`. */
function probe(filter: RegExp, name: string): Plugin {
  const wrap = `import { probe${name} } from ${JSON.stringify(pathOf('world/probes.js'))}; ${name} = probe${name}(${name});`;
  return {
    name,
    setup: (bundler) =>
      bundler.onLoad({ filter }, async ({ path }) => ({ contents: `${await readFile(path, 'utf8')}\n${wrap}` })),
  };
}

/** Returns the command as CommonJS. */
export async function bundle(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [pathOf('command.js')],
    bundle: true,
    write: false,
    platform: 'node',
    target: 'node26',
    banner: { js: "'use strict';" },
    define: { 'import.meta.url': JSON.stringify(import.meta.url) },
    external: EXTERNAL,
    plugins: [
      adapters,
      withoutProcessChecks,
      watchdogThread,
      joinLimit,
      probe(WATCHDOG, 'Watchdog'),
      probe(/app.dist.src.host.replica\.js$/, 'Replica'),
      probe(/app-sqlite.dist.src.sql.binding\.js$/, 'Connection'),
      probe(/sharding.dist.src.group.shard-app\.js$/, 'ShardApp'),
    ],
    logLevel: 'error',
  });
  return outputFiles.map(({ text }) => text).join('');
}
