import type { RaftGroup, RaftHost } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { CheckedOptions } from './options.js';

/** Milliseconds that a shutdown waits for its snapshots. */
const SNAPSHOT_TIMEOUT = 10_000;

/** Returns the function that takes the snapshots of a graceful shutdown. If they fail, the logs still have all data. */
export function snapshotsOnClose(
  host: RaftHost,
  options: CheckedOptions,
  isWanted: (group: RaftGroup) => boolean,
): () => Promise<void> {
  // A snapshot would make a divergence permanent. Without one, a replay with the correct code may repair it.
  const diverged = new Set(host.status().flatMap(({ group, divergence }) => (divergence === undefined ? [] : [group])));
  host.events.on('diverged', ({ group }) => diverged.add(group));
  host.events.on('repaired', ({ group }) => diverged.delete(group));
  return async () => {
    if (options.storage === 'memory') return;
    const groups = [...host.groups.values()].filter(
      (group) => group.failure === undefined && !diverged.has(group.id) && isWanted(group),
    );
    let timer: NodeJS.Timeout | undefined;
    try {
      await new Promise((resolve, reject) => {
        timer = setTimeout(() => reject(new Error(`it took over ${SNAPSHOT_TIMEOUT} ms`)), SNAPSHOT_TIMEOUT);
        Promise.all(groups.map((group) => group.checkpoint())).then(resolve, reject);
      });
    } catch (error) {
      options.log(`no snapshot at this shutdown, so the next start may take longer: ${errorMessage(error)}`);
    } finally {
      clearTimeout(timer);
    }
  };
}
