import { until } from '@lolraft/tool-process-kit';
import type { Cluster } from './cluster.js';

/** The output of `raftctl shards ls`, once each range is served. It exits with 1 during an election. */
export function listShards(cluster: Cluster, ...flags: readonly string[]): Promise<string> {
  let listing = '';
  return until(
    async () => {
      try {
        return await cluster.run('raftctl', ['shards', 'ls', ...flags]);
      } catch (error) {
        const { code, stdout = '' } = error as { readonly code?: unknown; readonly stdout?: string };
        if (code !== 1 || stdout === '') throw error;
        listing = stdout;
        return undefined;
      }
    },
    () => `each range is served:\n${listing}`,
  );
}
