import { createHash } from 'node:crypto';
import type { Archive } from '@lolraft/raft-core';
import { lastWriteOf, listRecords } from './histories.js';
import { type ClusterLabel, type HistoryRecord, type ParentLink, putRecord } from './history-record.js';
import { dateOfOrigin, type Origin } from './origin.js';
import { listMarked, type MarkedHistory } from './own-history.js';
import { endOf, lastSegments, listByHistory } from './parts.js';

/** Milliseconds after a restore from which dates, and not the archive's present end, show what the parent had. */
const LATE_RECORD = 60_000;

export interface RecordOptions {
  readonly label: ClusterLabel;
  readonly origin: Origin | undefined;
  /** Whether no other cluster can have this cluster's id, as after the manual bootstrap. */
  readonly hasRandomId: boolean;
}

/** Writes the record of this node's history if it is missing, or if this node knows more than it says. */
export class RecordWriter {
  record: HistoryRecord | undefined;
  readonly #archive: Archive;
  readonly #options: RecordOptions;
  readonly #signal: AbortSignal;

  constructor(archive: Archive, options: RecordOptions, signal: AbortSignal) {
    this.#archive = archive;
    this.#options = options;
    this.#signal = signal;
  }

  /**
   * @param earlier the histories with this cluster's id before `own`, the oldest first.
   * @param stores the ids of the members' data directories.
   */
  async ensure(own: MarkedHistory, earlier: readonly MarkedHistory[], stores: readonly string[]): Promise<void> {
    const [archive, signal] = [this.#archive, this.#signal];
    const ids = (await listByHistory(archive, `histories/${own.id}/`, signal)).get(own.id) ?? [];
    if (this.record?.ids.every((id) => ids.includes(id)) === true) return;
    const { label, origin } = this.#options;
    const all = await listRecords(archive, signal);
    const { record, backups = [] } = all.find(({ id }) => id === own.id) ?? {};
    const predecessor = this.#predecessorOf(own, earlier);
    const parentId = record?.parent === undefined ? (predecessor ?? (await this.#restoredFrom(own))) : undefined;
    const source = all.find(({ id }) => id === parentId);
    let parent: ParentLink | undefined = record?.parent;
    if (source !== undefined) {
      const [segment] = await lastSegments(archive, source.id, 1, signal);
      const { index, date } = lastWriteOf(source.backups, endOf(source.backups[0], segment) ?? { index: 0, date: 0 });
      const began = (predecessor === undefined ? origin && dateOfOrigin(origin) : backups.at(-1)?.date) ?? Infinity;
      const end = { index, date: Date.now() - began > LATE_RECORD ? Math.min(date, began) : date };
      parent = { history: source.id, id: source.record?.ids[0], end };
    }
    const name = record?.name ?? label.name ?? source?.record?.name;
    if (record !== undefined && record.parent === parent && record.name === name) {
      this.record = record;
      return;
    }
    const facts = { name, app: label.app, parent, date: Date.now() };
    // The stores are random. Members that write the same facts at once get one id from them, and so one record.
    const seed = JSON.stringify([own.id, stores, ids, name, parent?.history]);
    const newId = createHash('sha256').update(seed).digest('hex').slice(0, 32);
    await putRecord(archive, own.id, newId, facts, signal);
    this.record = { ...facts, ids: [newId] };
  }

  /**
   * The history before a recovery, or before all members got new directories. One of the same era with a present member
   * has another log, so this cluster does not continue it.
   */
  #predecessorOf(own: MarkedHistory, earlier: readonly MarkedHistory[]): string | undefined {
    const { hasRandomId } = this.#options;
    return earlier.findLast(({ era, hasMember }) => (hasMember ? era < own.era : hasRandomId))?.id;
  }

  async #restoredFrom(own: MarkedHistory): Promise<string | undefined> {
    const { origin } = this.#options;
    if (origin === undefined) return undefined;
    if (origin.history !== undefined && origin.history !== own.id) return origin.history;
    const marked = await listMarked(this.#archive, origin, this.#signal);
    return marked.findLast(({ id, hasMember }) => hasMember && id !== own.id)?.id;
  }
}
