import { rejects } from 'node:assert/strict';
import { ProcessCluster, quickProgram } from '@lolraft/tool-process-kit';
import type { BUILDS } from './growing.js';

const NODE = await quickProgram(new URL('growing-node.js', import.meta.url));

export function newCluster(...ids: string[]): Promise<ProcessCluster> {
  return new ProcessCluster({ isReady: (_, output) => output.includes('has started') }).add(...ids);
}

export function launch(cluster: ProcessCluster, id: string, build: keyof typeof BUILDS, mebibytes: number) {
  const members = Object.fromEntries(cluster.nodes.map((node) => [node.id, node.address]));
  const { dataDir: folder, httpPort } = cluster.node(id);
  const options = JSON.stringify({ id, folder, members, http: `127.0.0.1:${httpPort}` });
  return cluster.start(id, [process.execPath, `--max-old-space-size=${mebibytes}`, NODE, build, options]);
}

export function untilRefused(add: () => Promise<unknown>): Promise<void> {
  return rejects(
    async () => {
      for (;;) await add();
    },
    { appCode: 'MEMORY_FULL' },
  );
}
