import type { SnapshotPart } from '@lolraft/raft-core';
import { verifyBackupBytes } from '../backup/restore-source.js';
import { type ArchiveDeps, checkIntervalOf, sleep } from './deps.js';
import type { LogUpload } from './log-upload.js';
import { type Backup, listBackups, newBackup, newestSegments, SHARDS, segmentsAfter, unbroken } from './parts.js';
import { isDamage, PARALLEL_REQUESTS } from './segment.js';
import { retainedBackups } from './retention.js';

/** @limit Bytes of log after which a backup is due early, unless the last backup was more than half as large. */
const MAX_LOG_BYTES = 256 * 1024 * 1024;
/** @limit Bytes per second at which a leader writes a backup, and reads it back. */
const BACKUP_RATE = 50 * 1024 * 1024;
/** A listing of a long log takes many requests, so audits take at most this share of the time. */
const AUDIT_SHARE = 0.01;
/** Milliseconds for which a gap is reported, although a backup has ended it. */
const GAP_NOTICE = 900_000;

export interface BackupSource {
  /** A backup of the present state. */
  save(signal: AbortSignal): AsyncIterable<SnapshotPart>;
  /** See `Backup.version`. A replay across versions needs the old code, so each version gets a backup. */
  version(): string;
}

/** Takes the backups that are due, and deletes old ones, during one term of the leader. */
export class Backups {
  readonly #deps: ArchiveDeps;
  readonly #source: BackupSource;
  /** Undefined with shards. */
  readonly #log: LogUpload | undefined;
  #newest: Backup | undefined;
  #nextAuditAt = 0;
  /** Whether the newest entry cannot be restored until the next backup. */
  #isBroken = false;
  /** Bytes of log since the newest backup, less those that `LogUpload` had counted at the audit. */
  #logBytes = 0;
  #gapAt = -Infinity;

  constructor(deps: ArchiveDeps, source: BackupSource, log: LogUpload | undefined) {
    this.#deps = deps;
    this.#source = source;
    this.#log = log;
  }

  async step(): Promise<void> {
    if (this.#log?.hasGap === true || performance.now() >= this.#nextAuditAt) await this.#runAudit();
    if (!this.#isBroken && performance.now() - this.#gapAt > GAP_NOTICE) this.#deps.report.set('gap');
    const newest = this.#newest;
    const isDue =
      newest?.version !== this.#source.version() ||
      this.#isBroken ||
      // A wrong clock may have dated it in the future.
      Math.abs(Date.now() - newest.date) >= this.#deps.schedule.every ||
      this.#logBytes + (this.#log?.bytes ?? 0) > Math.max(MAX_LOG_BYTES, 2 * newest.size);
    if (!isDue) return;
    const backup = await this.#take();
    this.#isBroken = false;
    this.#nextAuditAt = 0;
    await this.#prune(backup);
  }

  /** Checks that the archive still has the last backup and the log since. */
  async #runAudit(): Promise<void> {
    const { archive, history, report, schedule, signal } = this.#deps;
    const startedAt = performance.now();
    const { end = 0, hasGap = false, bytes = 0 } = this.#log ?? {};
    const [backup] = await listBackups(archive, history, signal);
    const segments = backup && this.#log ? await segmentsAfter(archive, history, backup.index, signal) : [];
    const chain = unbroken(segments, backup?.index ?? 0);
    const reached = (chain.at(-1) ?? backup)?.index ?? end;
    this.#logBytes = chain.reduce((sum, { size }) => sum + size, 0) - bytes;
    const isLost = (backup?.index ?? -1) < (this.#newest?.index ?? -1);
    const pause = Math.min(600_000, (performance.now() - startedAt) / AUDIT_SHARE);
    this.#nextAuditAt = performance.now() + Math.max(checkIntervalOf(schedule), pause);
    report.newestBackup = this.#newest = backup;
    if (!isLost && reached >= end && !hasGap) return;
    if (this.#log !== undefined) this.#log.hasGap = false;
    this.#isBroken = true;
    this.#gapAt = performance.now();
    report.set('gap', 'has a gap in its log, up to a new backup: see "raftctl archive ls"');
  }

  async #take(): Promise<Backup> {
    const { archive, history, signal } = this.#deps;
    const version = this.#source.version();
    const parts = this.#source.save(signal)[Symbol.asyncIterator]();
    let backup: Backup;
    try {
      const first = await parts.next();
      const { index, size } =
        version === SHARDS ? { index: (this.#newest?.index ?? 0) + 1, size: 0 } : (first.value as SnapshotPart);
      backup = newBackup({ history, index, date: Date.now(), size, version });
      async function* bytes(): AsyncGenerator<Uint8Array, void> {
        for (let part = first; part.done !== true; part = await parts.next()) yield part.value.bytes;
      }
      await archive.put(backup.name, throttled(bytes(), signal), signal);
    } finally {
      await parts.return?.();
    }
    await verifyBackupBytes(throttled(archive.get(backup.name, signal), signal)).catch(async (error: unknown) => {
      if (isDamage(error)) await archive.delete(backup.name, signal);
      throw error;
    });
    return backup;
  }

  /** It deletes the oldest first, so an interruption leaves no gap. The verified backup always stays. */
  async #prune(verified: Backup): Promise<void> {
    const { archive, history, schedule, signal } = this.#deps;
    const backups = await listBackups(archive, history, signal);
    const retained = retainedBackups(backups, verified, schedule, Date.now());
    const oldest = retained.at(-1) ?? verified;
    const kept = new Set([verified, ...retained].map(({ name }) => name));
    for (const { name } of backups.toReversed()) if (!kept.has(name)) await archive.delete(name, signal);
    const names: string[] = [];
    for await (const { name, index } of newestSegments(archive, history, signal))
      if (index <= oldest.index) names.push(name);
    while (names.length > 0)
      await Promise.all(names.splice(-PARALLEL_REQUESTS).map((name) => archive.delete(name, signal)));
  }
}

async function* throttled(source: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncGenerator<Uint8Array, void> {
  let dueAt = performance.now();
  for await (const chunk of source) {
    yield chunk;
    dueAt = Math.max(dueAt, performance.now() - 100) + (1_000 * chunk.length) / BACKUP_RATE;
    if (dueAt > performance.now()) await sleep(dueAt - performance.now(), signal);
  }
}
