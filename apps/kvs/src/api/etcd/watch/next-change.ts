import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { raceAbort } from '@lolraft/raft-core/internal';
import type { Watch } from '../../../service/watch/cohort.js';
import { WATCH_BYTES } from '../../../service/watch/stream-watch.js';
import type { WatchService } from '../../../service/watch/watch-service.js';
import type { WatchFilter } from '../../../service/watch/watch-sink.js';

/**
 * Waits until this node has applied a matching change, or the start revision is compacted.
 * @param gone Aborts the wait.
 * @throws {AbortedError | OverloadedError | ClosedError | GroupNotFoundError | UnavailableError}
 */
export async function nextChange(service: WatchService, filter: WatchFilter, gone: AbortSignal): Promise<void> {
  let fail: (error: Error) => void = () => undefined;
  const { hub, leave, reserve } = service.join(DEFAULT_GROUP, { hasLeader: true, fail: (error) => fail(error) });
  let watch: Watch | undefined;
  let reserved = 0;
  try {
    reserve(WATCH_BYTES);
    reserved = WATCH_BYTES;
    const changed = new Promise<void>((resolve, reject) => {
      fail = reject;
      const take = ({ changes }: { readonly changes: readonly unknown[] }): number => {
        resolve();
        return changes.length;
      };
      watch = hub.begin(filter, { take, compacted: () => resolve(), failed: reject });
    });
    await raceAbort(changed, gone);
  } finally {
    reserve(-reserved);
    if (watch !== undefined) hub.end(watch);
    leave();
  }
}
