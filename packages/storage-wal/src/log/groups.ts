import type { GroupId } from '@lolraft/raft-core';
import type { Extent } from './block-index.js';
import type { GroupChange } from './group-change.js';
import { GroupLog } from './group-log.js';
import { SegmentUsage } from './segment-usage.js';

/** The logs of all groups. */
export class Groups {
  readonly usage = new SegmentUsage();
  readonly #logs = new Map<GroupId, GroupLog>();
  readonly #removed = new Set<GroupId>();

  get(group: GroupId): GroupLog | undefined {
    return this.#logs.get(group);
  }

  all(): MapIterator<GroupLog> {
    return this.#logs.values();
  }

  /** Groups that were removed and not created again. */
  get removed(): ReadonlySet<GroupId> {
    return this.#removed;
  }

  /** Applies a change that is durable. @param extent The location of its record. */
  apply(change: GroupChange, extent: Extent): void {
    const { group } = change;
    let log = this.#logs.get(group);
    if (change.isRemoved === true) {
      log?.blocks.cut(0);
      this.#logs.delete(group);
      this.#removed.add(group);
      return;
    }
    if (log === undefined) {
      log = new GroupLog(group, this.usage);
      log.apply(change, extent);
      this.#logs.set(group, log);
      this.#removed.delete(group);
    } else {
      log.apply(change, extent);
    }
  }
}
