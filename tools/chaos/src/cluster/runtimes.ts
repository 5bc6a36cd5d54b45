import { execFile } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { buildCommit } from '@lolraft/tool-process-kit';

const exec = promisify(execFile);

const REPO = fileURLToPath(new URL('../../../../../', import.meta.url));
const KVS = 'apps/kvs/bin/kvs.cjs';

/** A file to run, and its name in the output. */
export interface Executable {
  readonly name: string;
  readonly file: string;
}

/** The executables that the nodes of a cluster run. */
export interface Runtimes {
  /** Versions of Node.js; at least one. */
  readonly engines: readonly Executable[];
  readonly current: Executable;
  readonly released?: Executable | undefined;
}

export const OWN_RUNTIME: Runtimes = {
  engines: [{ name: `Node ${process.version}`, file: process.execPath }],
  current: { name: 'this build', file: path.join(REPO, KVS) },
};

/** One start of one node. */
export interface Start {
  /** The node's position, from 0. */
  readonly position: number;
  readonly nodes: number;
  /** Earlier starts of that node. */
  readonly restarts: number;
}

/** A node gets the next version of Node.js at each start, so it replays a log that it wrote with another one. */
export function engineFor({ engines }: Runtimes, { position, restarts }: Start): Executable {
  const engine = engines[(position + restarts) % engines.length];
  if (engine === undefined) throw new Error('there is no version of Node.js to run');
  return engine;
}

/**
 * The first node always runs the released build and the last one never, so the cluster is mixed at all times. The
 * others change their build at each start, as in an upgrade and its rollback. They begin with the released one, so
 * every new group has a member of that build, and begins at a cluster version that both builds support.
 */
export function buildFor({ current, released = current }: Runtimes, { position, nodes, restarts }: Start): Executable {
  if (position === 0) return released;
  return position === nodes - 1 || restarts % 2 === 1 ? current : released;
}

/**
 * Fetches and builds what a run needs.
 * @param versions major versions of Node.js; none for that of this process.
 * @param commit a released commit to run beside this build.
 */
export async function prepareRuntimes(versions: readonly number[], commit?: string): Promise<Runtimes> {
  const engines: Executable[] = [];
  for (const version of versions) engines.push(await fetchEngine(version));
  return {
    engines: engines.length === 0 ? OWN_RUNTIME.engines : engines,
    current: OWN_RUNTIME.current,
    released:
      commit === undefined ? undefined : { name: `build ${commit}`, file: path.join(await buildCommit(commit), KVS) },
  };
}

async function fetchEngine(major: number): Promise<Executable> {
  const about = ['--print', "process.version + ' ' + process.execPath"];
  const { stdout } = await (process.version.startsWith(`v${major}.`)
    ? exec(process.execPath, about)
    : exec('npm', ['exec', '--yes', `--package=node@${major}`, '--', 'node', ...about]));
  const [version = '', file = ''] = stdout.trimEnd().split(/ (.*)/);
  if (!version.startsWith(`v${major}.`)) throw new Error(`npm gave Node ${version} instead of Node ${major}`);
  return { name: `Node ${version}`, file };
}
