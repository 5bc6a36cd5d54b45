import { type CheckedBackup, findRestorePoint, listBackups } from '@lolraft/node/internal';
import type { Archive } from '@lolraft/raft-core';
import { gauge } from '@lolraft/raft-testkit';
import { logProgress } from '../modes/output.js';
import { CountingArchive } from './counting-archive.js';
import { DAY, HISTORY, HOUR, SteadyWrites } from './steady-writes.js';

/** Small, so that a month fits in memory. */
const LIGHT = { commands: 1, commandBytes: 32 };
/** An hour of these nearly fills a merged segment. */
const HEAVY = { commands: 28, commandBytes: 256 };

/** An archive after days of steady writes, which have ended a few hours ago. */
export class AgedArchive {
  /** The most at any time. */
  objects = 0;
  restoreRequests = 0;
  readonly #archive = new CountingArchive();
  readonly #writes: SteadyWrites;

  private constructor(writes: SteadyWrites) {
    this.#writes = writes;
  }

  /** It runs one day longer, because the retention keeps the whole day in which it begins. */
  static async create(days: number, schedule: CheckedBackup, snapshot: Uint8Array): Promise<AgedArchive> {
    const milliseconds = (days + 1) * DAY;
    const end = (Math.floor(Date.now() / HOUR) - 2) * HOUR;
    const aged = new AgedArchive(new SteadyWrites(schedule, snapshot, end - milliseconds));
    const archive = aged.#archive;
    const beforeMerge = async (): Promise<void> => {
      aged.objects = Math.max(aged.objects, archive.objects.size);
      if (end - Date.now() <= HOUR) await aged.#countRestore(undefined);
    };
    await aged.#writes.run(archive, { ...LIGHT, milliseconds, beforeMerge });
    for (const { date } of (await listBackups(archive)).slice(0, -1)) await aged.#countRestore(new Date(date - 1));
    return aged;
  }

  async #countRestore(at: Date | undefined): Promise<void> {
    const requests = await this.#archive.count(async () => {
      const point = await findRestorePoint(this.#archive, { at }, { onProgress: () => undefined, warn: logProgress });
      for await (const _ of point.read());
    });
    this.restoreRequests = Math.max(
      this.restoreRequests,
      Object.values(requests).reduce((a, b) => a + b),
    );
  }

  /** A running cluster takes the objects as its own old ones, if it was restored: its indexes are higher then. */
  async copyTo(target: Archive, history: string): Promise<void> {
    for (const [name, bytes] of this.#archive.objects) await target.put(name.replace(HISTORY, history), [bytes]);
  }

  /** See `Gauged.stallMs`: during the next backup, pruning and merge of an hour. */
  async longestBlock(folder: Archive): Promise<number> {
    await this.copyTo(folder, HISTORY);
    return (await gauge(() => this.#writes.run(folder, { ...HEAVY, milliseconds: 1.1 * HOUR }))).stallMs;
  }
}
