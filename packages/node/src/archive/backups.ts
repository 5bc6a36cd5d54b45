import type { MaybePromise, SnapshotPart } from '@lolraft/raft-core';
import { invariant, type ResourceHeader } from '@lolraft/raft-core/internal';
import { verifyBackupBytes } from '../backup/restore-source.js';
import { type ArchiveDeps, checkIntervalOf, pauseAfter, sleep } from './deps.js';
import type { ForeignCheck } from './foreign-check.js';
import type { LogUpload } from './log-upload.js';
import { type Backup, listBackups, newBackup, SHARDS, segmentsAfter, unbroken } from './parts.js';
import { hasGoneBack, putPositions, readPositions } from './positions.js';
import { isDamage } from './segment.js';
import { listVerified, markKey, markVerified } from './verified.js';

/** @limit Bytes of log after which a backup is due early, unless the last backup was more than half as large. */
const MAX_LOG_BYTES = 256 * 1024 * 1024;
/** @limit Bytes per second at which a leader writes a backup, and reads it back. */
const BACKUP_RATE = 50 * 1024 * 1024;
/** Milliseconds for which a gap is reported, although a backup has ended it. */
const GAP_NOTICE = 900_000;
const DAY = 86_400_000;
/** After `free` backups in a day, restarts bring one only after a pause in milliseconds, which doubles each time. */
const RESTART_BACKOFF = { free: 5, min: 5_000, max: 7_200_000 } as const;

export interface BackupSource {
  /** A backup of the present state. Only a backup of shards calls `onSaved`. */
  save(
    signal: AbortSignal,
    options?: { readonly onSaved?: (headers: readonly ResourceHeader[]) => void },
  ): AsyncIterable<SnapshotPart>;
  /** See `Backup.version`. A replay across versions needs the old code, so each version gets a backup. */
  version(): string;
  /** Whether a restore from this backup may need other code than that of this process. */
  mayNeedOtherCode(backup: Backup): MaybePromise<boolean>;
  /** See `AppComparison.replayBuild`. */
  replayBuild?(): string | undefined;
  /** See `ReplayStart.keptAt`. */
  keptAt(): number;
}

/** Takes the backups that are due, and reads them back, during one term of the leader. */
export class Backups {
  /** The newest backup that was read back. */
  verified: Backup | undefined;
  readonly #deps: ArchiveDeps;
  readonly #source: BackupSource;
  /** The upload of the log. Undefined with shards. */
  readonly #log: LogUpload | undefined;
  readonly #foreignCheck: ForeignCheck;
  /** The backups of the history, the newest first. */
  #backups: readonly Backup[] = [];
  readonly #damaged = new Set<string>();
  #nextAuditAt = 0;
  /** Whether the newest entry cannot be restored until the next backup. */
  #isBroken = false;
  /** Bytes of log since the newest backup, less those that `LogUpload` had counted at the audit. */
  #logBytes = 0;
  #gapAt = -Infinity;
  /** The last backup of this term. The `replayBuild` of another leader's backup is not known. */
  #taken: { readonly name: string; readonly replayBuild: string | undefined } | undefined;

  constructor(deps: ArchiveDeps, source: BackupSource, log: LogUpload | undefined, foreignCheck: ForeignCheck) {
    this.#foreignCheck = foreignCheck;
    this.#deps = deps;
    this.#source = source;
    this.#log = log;
  }

  async step(): Promise<void> {
    if (this.#log?.hasGap === true || performance.now() >= this.#nextAuditAt) await this.#runAudit();
    if (!this.#isBroken && performance.now() - this.#gapAt > GAP_NOTICE) this.#deps.report.set('gap');
    if (await this.#isDue()) {
      const logBytes = this.#log?.bytes ?? 0;
      this.#backups = [await this.#take(), ...this.#backups];
      this.#logBytes = -logBytes;
      this.#isBroken = false;
    }
    const [newest] = this.#backups;
    invariant(newest !== undefined, 'a history without a backup gets one');
    if (newest.name !== this.verified?.name) await this.#verify(newest);
  }

  async #isDue(): Promise<boolean> {
    const [newest] = this.#backups;
    if (newest?.version !== this.#source.version() || this.#isBroken || this.#foreignCheck.needsBackup) return true;
    // A wrong clock may have dated the backup in the future.
    const age = Math.abs(Date.now() - newest.date);
    return (
      age >= this.#deps.schedule.every ||
      newest.index < this.#source.keptAt() ||
      this.#logBytes + (this.#log?.bytes ?? 0) > Math.max(MAX_LOG_BYTES, 2 * newest.size) ||
      (age >= this.#restartPause() && (await this.#source.mayNeedOtherCode(newest)))
    );
  }

  /** The least age of the last backup before a restart causes one. It counts backups, to outlast crashes. */
  #restartPause(): number {
    const { free, min, max } = RESTART_BACKOFF;
    const period = Math.min(DAY, this.#deps.schedule.every);
    const { length } = this.#backups.filter(({ date }) => Math.abs(Date.now() - date) < period);
    return length < free ? 0 : Math.min(max, min * 2 ** (length - free));
  }

  /** Checks that the archive still has the last backup and the log since. */
  async #runAudit(): Promise<void> {
    const { archive, history, report, schedule, signal } = this.#deps;
    const startedAt = performance.now();
    const { end = 0, hasGap = false, bytes = 0 } = this.#log ?? {};
    const backups = (await listBackups(archive, history, signal)).filter(({ name }) => !this.#damaged.has(name));
    // At one index, a backup with a date in the future must not hide the one that has replaced it.
    const known = backups.findIndex(
      ({ name, index }) => name === this.#backups[0]?.name && index === backups[0]?.index,
    );
    if (known > 0) backups.unshift(...backups.splice(known, 1));
    const [backup] = backups;
    if (!backups.some(({ name }) => name === this.verified?.name)) {
      const marks = await listVerified(archive, history, signal);
      this.#setVerified(backups.find((each) => marks.has(markKey(each))));
    }
    const segments = backup && this.#log ? await segmentsAfter(archive, history, backup.index, signal) : [];
    await this.#foreignCheck.check({ backups, segments });
    const chain = unbroken(segments, backup?.index ?? 0);
    const reached = (chain.at(-1) ?? backup)?.index ?? end;
    this.#logBytes = chain.reduce((sum, { size }) => sum + size, 0) - bytes;
    const isLost = (backup?.index ?? -1) < (this.#backups[0]?.index ?? -1);
    this.#nextAuditAt = performance.now() + Math.max(checkIntervalOf(schedule), pauseAfter(startedAt));
    this.#backups = backups;
    if (!isLost && reached >= end && !hasGap) return;
    if (this.#log !== undefined) this.#log.hasGap = false;
    this.#isBroken = true;
    this.#gapAt = performance.now();
    report.set('gap', `has a gap in its log, up to a new backup: see "raftctl archive ls ${archive.location}"`);
  }

  async #take(): Promise<Backup> {
    const { archive, history, signal } = this.#deps;
    const [version, replayBuild] = [this.#source.version(), this.#source.replayBuild?.()];
    const [previous] = this.#backups;
    const earlier = previous?.version === SHARDS ? await readPositions(archive, previous, signal) : undefined;
    const { addOwn, onDivergence, ownLog } = this.#foreignCheck;
    const shards: ResourceHeader[] = [];
    const parts = this.#source.save(signal, { onSaved: (headers) => shards.push(...headers) })[Symbol.asyncIterator]();
    try {
      const first = await parts.next();
      const { index, size } =
        version === SHARDS ? { index: (this.#backups[0]?.index ?? 0) + 1, size: 0 } : (first.value as SnapshotPart);
      const backup = newBackup({ history, index, date: Date.now(), size, version });
      async function* bytes(): AsyncGenerator<Uint8Array, void> {
        for (let part = first; part.done !== true; part = await parts.next()) yield part.value.bytes;
        if (!signal.aborted && hasGoneBack(earlier ?? [], shards)) onDivergence();
        signal.throwIfAborted();
        // The positions are stored before the backup exists, so that no backup lacks them.
        if (shards.length > 0) await putPositions(archive, backup, shards, await ownLog.newEntry(signal), signal);
      }
      addOwn(backup);
      await archive.put(backup.name, throttled(bytes(), signal), signal);
      this.#foreignCheck.onBackup();
      this.#taken = { name: backup.name, replayBuild };
      return backup;
    } finally {
      await parts.return?.();
    }
  }

  async #verify(backup: Backup): Promise<void> {
    const { archive, schedule, signal } = this.#deps;
    try {
      await verifyBackupBytes(throttled(archive.get(backup.name, signal), signal));
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.#damaged.add(backup.name);
      this.#backups = this.#backups.slice(1);
      this.#isBroken = true;
      if (schedule.prune) await archive.delete(backup.name, signal);
      throw error;
    }
    const replayBuild = this.#taken?.name === backup.name ? this.#taken.replayBuild : undefined;
    await markVerified(archive, backup, schedule.every, signal, replayBuild);
    this.#setVerified(backup);
  }

  #setVerified(backup: Backup | undefined): void {
    this.verified = backup;
    if (!this.#deps.signal.aborted) this.#deps.report.newestBackup = backup;
  }
}

export async function* throttled(
  source: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void> {
  let dueAt = performance.now();
  for await (const chunk of source) {
    yield chunk;
    dueAt = Math.max(dueAt, performance.now() - 100) + (1_000 * chunk.length) / BACKUP_RATE;
    if (dueAt > performance.now()) await sleep(dueAt - performance.now(), signal);
  }
}
