import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { type ProcessCluster, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { defineApp } from 'lolraft';
import { FIXTURES, ROOT } from '../../src/fixtures.js';

/** The path of kvs in the released checkout, which the soak builds. */
const KVS = process.env['LOL_RELEASED_KVS'];
export const RELEASED = KVS === undefined ? undefined : path.join(KVS, '../../../..');

export const IDS = ['n1', 'n2', 'n3'];

/** The app definition for clients of `fixtures/programs/rolling.mjs`. */
export const calls = defineApp({
  name: 'rolling',
  state: () => ({}),
  commands: { add: (_, n: number) => n },
  queries: { count: () => 0 },
});

/** Installs a fixture program for the builds `old` and `new`. Returns the command line of a node. */
export function installRolling(cluster: ProcessCluster, kind: string, released: string, file = 'rolling.mjs') {
  for (const [build, root] of Object.entries({ old: released, new: ROOT })) {
    mkdirSync(path.join(cluster.folder, build));
    symlinkSync(path.join(root, 'node_modules'), path.join(cluster.folder, build, 'node_modules'));
    copyFileSync(path.join(FIXTURES, 'programs', file), path.join(cluster.folder, build, 'main.mjs'));
  }
  const members = JSON.stringify(Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address])));
  const binding = SQLITE_BINDING.startsWith('node:')
    ? SQLITE_BINDING
    : path.resolve(ROOT, 'node_modules', SQLITE_BINDING);

  return (id: string, build: string, ...more: string[]): [string, ...string[]] => {
    const program = path.join(cluster.folder, build, 'main.mjs');
    return [process.execPath, program, kind, id, cluster.node(id).dataDir, members, binding, ...more];
  };
}
