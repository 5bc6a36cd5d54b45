import { RaftClient } from '@lolraft/raft-client';
import { ends } from '@lolraft/tool-process-kit';
import type { Cluster } from './cluster.js';
import { bytes } from './journal.js';

const AT_ONCE = 20;

/** Writes `w0`, `w1` and so on. Each is applied once, even if the leader changes. */
export async function fill(cluster: Cluster, count: number, prefix = 'w'): Promise<void> {
  const { ids, world } = cluster;
  await using client = new RaftClient({
    transport: world.client(),
    endpoints: ids.map((id) => world.address(id)),
    timeout: 120_000,
  });
  for (let done = 0; done < count; done += AT_ONCE) {
    const some = Array.from({ length: Math.min(AT_ONCE, count - done) }, (_, i) => bytes(`${prefix}${done + i}`));
    await ends(Promise.all(some.map((each) => client.write(each))), 'writes');
  }
}
