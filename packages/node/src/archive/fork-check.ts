import type { ArchiveDeps } from './deps.js';
import { endsText, hasData, historyText, listRecords, withEnds } from './histories.js';
import { isSameCluster } from './history-record.js';
import { listBackups } from './parts.js';

/** Unless the histories have changed, only one check of this many reads their records and ends. */
const FULL_CHECK_EVERY = 30;

/** Reports other histories of this cluster. The cluster does not stop, because the other may be a copy for tests. */
export class ForkCheck {
  readonly #deps: ArchiveDeps;
  #known = '';
  #skipped = 0;

  constructor(deps: ArchiveDeps) {
    this.#deps = deps;
  }

  async step(): Promise<void> {
    const { archive, history, report, signal } = this.#deps;
    const ids = new Set((await listBackups(archive, undefined, signal)).map((backup) => backup.history));
    const known = [...ids].sort().join();
    if (known === this.#known && ++this.#skipped < FULL_CHECK_EVERY) return;
    // Until its first backup, this history does not continue its parent.
    const problem = ids.has(history) && ids.size > 1 ? await this.#problem() : undefined;
    if (!signal.aborted) report.set('fork', problem);
    [this.#known, this.#skipped] = [known, 0];
  }

  async #problem(): Promise<string | undefined> {
    const { archive, history, signal } = this.#deps;
    const all = await listRecords(archive, signal);
    const own = all.find(({ id }) => id === history);
    const child = own?.children.find(hasData);
    if (child !== undefined)
      return (
        `shows that this cluster was continued elsewhere, as ${historyText(child)}. If that has replaced this ` +
        `cluster, stop this one. If it is a copy, give it another archive, and move backups/${child.id} out of this one`
      );
    const related = all.filter(
      ({ id, record }) => id !== history && (isSameEra(id, history) || isSameCluster(record, own?.record)),
    );
    const ends = (await withEnds(archive, related, signal)).filter(({ isEnd }) => isEnd);
    if (ends.length === 0) return undefined;
    return (
      `has another history of this cluster, so a restore will demand a choice: ${endsText(ends)}. It may have data ` +
      `that this cluster lacks: look at it in a drill. Then restore it, or move backups/${ends[0]?.id} out of the archive`
    );
  }
}

const isSameEra = (a: string, b: string): boolean => a.split('-', 2).join() === b.split('-', 2).join();
