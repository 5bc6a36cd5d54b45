import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import {
  type Backup,
  type CheckedBackup,
  markVerified,
  newBackup,
  Pruning,
  putSegment,
  UPLOADS_PER_MERGE,
} from '@lolraft/node/internal';
import { type Archive, EntryBatch, EntryKind } from '@lolraft/raft-core';
import { encodeResource, openResource } from '@lolraft/raft-core/internal';
import { BenchError } from '../errors.js';
import { replaced } from './virtual-time.js';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
export const HISTORY = 'bench-0';
/** The term and the log time of every entry. */
const [TERM, LOG_TIME] = [1, 0];

interface Period {
  readonly milliseconds: number;
  /** The number of commands in each segment. Each command has `commandBytes` bytes. */
  readonly commands: number;
  readonly commandBytes: number;
  /** Called when the archive has the most segments. */
  readonly beforeMerge?: () => Promise<void>;
}

/** Stores what a leader under steady writes would, without waiting. The node's own code writes, merges and prunes. */
export class SteadyWrites {
  readonly #schedule: CheckedBackup;
  readonly #snapshot: Uint8Array;
  #date: number;
  #index = 1;
  #backup: Backup | undefined;

  constructor(schedule: CheckedBackup, snapshot: Uint8Array, date: number) {
    this.#schedule = schedule;
    this.#snapshot = snapshot;
    this.#date = date;
  }

  async run(archive: Archive, { milliseconds, commands, commandBytes, beforeMerge }: Period): Promise<void> {
    using _ = replaced(Date, { now: () => this.#date });
    const schedule = this.#schedule;
    const { signal } = new AbortController();
    const pruning = new Pruning({
      archive,
      history: HISTORY,
      schedule,
      signal,
      onDamage({ name }) {
        throw new BenchError('LOAD_FAILED', `${name} is damaged: check the disk`);
      },
    });
    const command = { kind: EntryKind.Command, session: 0, sequence: 0, payload: new Uint8Array(commandBytes) };
    const proposals = Array.from({ length: commands }, () => command);
    for (let upload = 1; upload * schedule.logInterval <= milliseconds; upload++) {
      if (this.#backup === undefined || this.#date - this.#backup.date >= schedule.every) {
        const snapshot = await this.#snapshotOfLastEntry();
        const size = snapshot.length;
        this.#backup = newBackup({ history: HISTORY, index: this.#index, date: this.#date, size, version: '1' });
        await archive.put(this.#backup.name, [snapshot]);
        await markVerified(archive, this.#backup, schedule.every, signal);
      }
      const { firstIndex: first, lastIndex, bytes } = EntryBatch.pack(this.#index + 1, TERM, LOG_TIME, proposals);
      this.#index = lastIndex;
      this.#date += schedule.logInterval;
      await putSegment(archive, HISTORY, [{ first, bytes, dates: [[lastIndex, this.#date]] }]);
      if (upload % UPLOADS_PER_MERGE !== 0) continue;
      await beforeMerge?.();
      await pruning.run(this.#backup);
    }
  }

  /** A backup must name the log's entry at its index. Otherwise a restore takes it for that of a clone. */
  async #snapshotOfLastEntry(): Promise<Uint8Array> {
    const { header, state } = await openResource(Readable.from([this.#snapshot]));
    return await buffer(encodeResource({ ...header, index: this.#index, term: TERM, time: LOG_TIME }, [], state));
  }
}
