import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, makeDataFolder, ServerProcess, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import type { Cluster } from '../cluster/cluster.js';
import { Servers } from '../cluster/servers.js';
import { KvsCluster, type KvsClusterOptions, profileFile } from '../kvs/kvs-cluster.js';
import { SQLITE_MARKER } from '../module/load.js';
import { prepareModule } from '../module/prepare.js';
import { profilingFlags } from '../profile/flags.js';
import { bundleSqliteNode } from './bundle-sqlite-node.js';

const PROGRAMS = { app: 'node.js', sqlite: 'sqlite-node.js', baseline: '../baseline/node.js' };
const LOG_LINES = 12;

export interface AppClusterOptions extends Omit<KvsClusterOptions, 'storage'> {
  /** The path of a user's module. Undefined means the benchmark's own app. */
  readonly module?: string | undefined;
  readonly sqliteBundle?: boolean;
  /** Runs instead of the target's program, with the same arguments. */
  readonly program?: URL;
  /** More options of `start`. Each start of a node reads them. */
  readonly startOptions?: object;
}

/** Compiled modules by path, so that all clusters of a run measure the same code. */
const prepared = new Map<string, string>();

/** Three processes of an app under `start`, or of the baseline. */
export async function startApp(
  { data, profile, module, sqliteBundle, program: ownProgram, startOptions = {} }: AppClusterOptions,
  target: keyof typeof PROGRAMS = 'app',
): Promise<Cluster> {
  if (module !== undefined && !prepared.has(module)) prepared.set(module, await prepareModule(module));
  const compiled = module === undefined ? undefined : prepared.get(module);
  const isModuleInSqlite = compiled !== undefined && existsSync(path.join(compiled, SQLITE_MARKER));
  const sqlite = isModuleInSqlite ? SQLITE_BINDING : undefined;
  const folder = makeDataFolder(data, 'app');
  const members = (await freePorts(3)).map((port, i) => ({ id: `n${i + 1}`, address: `ws://127.0.0.1:${port}` }));
  const addresses = JSON.stringify(Object.fromEntries(members.map(({ id, address }) => [id, address])));
  const source = fileURLToPath(ownProgram ?? new URL(PROGRAMS[target], import.meta.url));
  const isBundled = target === 'sqlite' && sqliteBundle === true;
  const program = isBundled ? await bundleSqliteNode(source, path.join(folder.path, 'bundle')) : source;
  const launch = (id: string): Promise<ServerProcess> => {
    const own = path.join(folder.path, id);
    const flags = profile === undefined ? [] : profilingFlags(profileFile(profile, id));
    const node = [
      program,
      id,
      own,
      addresses,
      ...(target === 'sqlite' ? [SQLITE_BINDING, JSON.stringify(startOptions)] : []),
      ...(target === 'app' ? [JSON.stringify({ sqlite, ...startOptions })] : []),
    ];
    const args = compiled === undefined ? node : ['--enable-source-maps', ...node, compiled];
    return ServerProcess.start(`app ${id}`, process.execPath, [...flags, ...args], `${own}.log`);
  };
  const servers = await Servers.start({ members, launch, signal: 'SIGTERM', onStopped: () => folder.remove() });
  const logTail = (id: string): string =>
    readFileSync(path.join(folder.path, `${id}.log`), 'utf8')
      .trimEnd()
      .split('\n')
      .slice(-LOG_LINES)
      .join('\n');
  return Object.assign(new KvsCluster(servers, target), { compiled, logTail });
}
