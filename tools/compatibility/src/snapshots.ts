import { type Cluster, MEMBERS } from './cluster.js';
import type { Service } from './services.js';

/** Has each node take a snapshot of each group, and drop the log before it. */
export async function takeSnapshots(
  cluster: Cluster,
  { isSharded, hasOnlyCheckpoints = false }: Service,
): Promise<void> {
  const shards = isSharded ? await cluster.run('raftctl', ['shards', 'ls']) : '';
  const groups = new Set(['main', ...(isSharded ? ['directory'] : []), ...(shards.match(/shard-\d+/g) ?? [])]);
  for (const group of groups) {
    await cluster.run('raftctl', ['tune', '--group', group, '--all', 'compaction.trailingEntries=0']);
    if (hasOnlyCheckpoints) await cluster.run('kvs', ['defrag']);
    else
      for (const { id } of MEMBERS)
        await cluster.run('kvs', ['snapshot', 'now', '--wait', '--group', group, '--node', cluster.urlOf(id)]);
  }
}
