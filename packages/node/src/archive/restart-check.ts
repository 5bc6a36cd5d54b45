import { checkAt } from '@lolraft/raft-core/internal';
import type { ArchiveDeps } from './deps.js';
import { readLog } from './log-reader.js';
import type { LogUpload } from './log-upload.js';
import { type Backup, segmentsAfter } from './parts.js';
import type { ReplayStart } from './replay-start.js';
import { DatedBatch } from './segment.js';
import { readReplayBuild } from './verified.js';

/**
 * Finds out, during one term of the leader, whether a backup from before `ReplayStart` still leads to the present state
 * with the code of this process. For a log of calls that is never known. For a log of changes it holds if the backup
 * has the same `AppComparison.replayBuild`, and the archived log up to `ReplayStart` is intact and has no `keep`.
 */
export class RestartCheck {
  readonly #deps: ArchiveDeps;
  readonly #upload: LogUpload;
  readonly #replayStart: ReplayStart;
  /** The name of the last backup that has failed the check. */
  #failed: string | undefined;

  constructor(deps: ArchiveDeps, upload: LogUpload, replayStart: ReplayStart) {
    this.#deps = deps;
    this.#upload = upload;
    this.#replayStart = replayStart;
  }

  /** Call it regularly: it is false too while the log that it must read is still being uploaded. */
  async mayNeedOtherCode(backup: Backup, replayBuild: string | undefined): Promise<boolean> {
    const { archive, signal } = this.#deps;
    const { index } = this.#replayStart;
    if (backup.index >= index) return false;
    if (replayBuild === undefined || backup.name === this.#failed) return true;
    if ((this.#upload.end ?? -1) < index) return false;
    if ((await readReplayBuild(archive, backup, signal)) !== replayBuild || !(await this.#isPlainLog(backup, index))) {
      this.#failed = backup.name;
      return true;
    }
    // After the term, this node may have installed a snapshot, which raises the start again.
    if (!signal.aborted) this.#replayStart.limitTo(backup.index);
    return false;
  }

  /** Whether the archive has all entries from the backup up to `to`, and none of them is a `keep`. */
  async #isPlainLog(backup: Backup, to: number): Promise<boolean> {
    const { archive, history, signal } = this.#deps;
    let reached = backup.index;
    const segments = await segmentsAfter(archive, history, reached, signal);
    for await (const read of readLog(archive, segments, { after: reached, to }, signal)) {
      if (!(read instanceof DatedBatch)) return false;
      while (reached < read.batch.lastIndex) if (checkAt(read.batch, ++reached)?.type === 'keep') return false;
    }
    return reached >= to;
  }
}
