import { until } from '@lolraft/tool-process-kit';
import type { Cluster } from './cluster.js';

interface AppStatus {
  readonly replicate: string;
  readonly switchWaitsFor?: readonly string[];
}

/** Waits until each group of a declared app logs changes. No operator helps a log of calls to end. */
export async function awaitChanges(cluster: Cluster): Promise<void> {
  let output = '';
  await until(
    async () => {
      output = await cluster.run('raftctl', ['app', 'status', '--json']);
      const { replicate, switchWaitsFor } = JSON.parse(output) as AppStatus;
      return replicate === 'changes' && switchWaitsFor === undefined;
    },
    () => `the app logs changes:\n${output}\n${cluster.servers.log('n1').slice(-2_000)}`,
  );
}
