import type { EntryBatch } from '@lolraft/raft-core';
import { packRuns } from './entry-runs.js';
import type { GroupLog, StoredChange } from './group-log.js';
import type { Groups } from './groups.js';

type ReadBlock = (log: GroupLog, from: number, to: number) => Promise<EntryBatch>;

/**
 * Collects the live entries of an old segment, to be rewritten along with other writes. Otherwise a quiet group would
 * prevent the deletion of segments that other groups filled.
 */
export class Mover {
  readonly segment: number;
  readonly #read: ReadBlock;
  readonly #logs: Iterator<GroupLog, undefined>;
  #log: GroupLog | undefined;
  /** Blocks of `#log` that start before this index have been visited. */
  #next = 0;

  constructor(segment: number, groups: Groups, read: ReadBlock) {
    this.segment = segment;
    this.#read = read;
    this.#logs = groups.all();
    this.#advance();
  }

  get isDone(): boolean {
    return this.#log === undefined;
  }

  /**
   * The next entries, of about `bytes` bytes. The caller must write them before any other change to the logs.
   * @param deadline The time of `performance.now()` after which no further block is read.
   * @throws {CorruptionError} if an entry is damaged. Neither its segment nor a later one could ever be deleted.
   */
  async take(bytes: number, deadline = Infinity): Promise<StoredChange[]> {
    const changes: StoredChange[] = [];
    while (this.#log !== undefined && bytes > 0) {
      const log = this.#log;
      const { blocks } = log;
      let position = blocks.find(this.#next);
      while (position < blocks.length && blocks.place(position).segment !== this.segment) position++;
      if (position === blocks.length) {
        this.#advance();
        continue;
      }
      const last = blocks.last(position);
      this.#next = last + 1;
      for (const { run, bytes: pieces } of packRuns([await this.#read(log, blocks.first(position), last)], true)) {
        changes.push({ change: { group: log.group, entries: run }, bytes: pieces });
        bytes -= run.byteLength;
      }
      if (performance.now() >= deadline) break;
    }
    return changes;
  }

  #advance(): void {
    const next: IteratorResult<GroupLog, undefined> = this.#logs.next();
    this.#log = next.value;
    this.#next = 0;
  }
}
