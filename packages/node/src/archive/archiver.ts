import { type Archive, type RaftGroup, type RaftHost, systemClock } from '@lolraft/raft-core';
import { waitAtMost } from '@lolraft/raft-core/internal';
import type { Log } from '../log/log.js';
import type { AppParts } from '../run/composition.js';
import { type BackupSource, Backups } from './backups.js';
import { type ArchiveDeps, repeat, ArchiveProblem } from './deps.js';
import { LogTail } from './log-tail.js';
import { LogUpload } from './log-upload.js';
import { MemberCheck } from './member-check.js';
import type { BackupSchedule } from './options.js';
import { historyOf, SHARDS } from './parts.js';
import { ArchiveReport } from './report.js';

/** Milliseconds between two looks at the group's role. */
const POLL_INTERVAL = 100;
/** Milliseconds that a shutdown waits for the last upload of the log. */
const FLUSH_TIMEOUT = 3_000;
/** Milliseconds after which an upload of the log that has not ended is a problem. */
const SLOW_UPLOAD = 7_000;
const BARRIER_TIMEOUT = 10_000;
/** The longest pause after a failed backup, in milliseconds. Each attempt takes a snapshot. */
const MAX_BACKUP_RETRY = 300_000;

export interface ArchiverOptions {
  readonly archive: Archive;
  readonly schedule: BackupSchedule;
  /** The only group, or the directory of shards. Its leader does the work. */
  readonly group: string;
  readonly app: AppParts;
  /** The id of this node's data directory. */
  readonly store: string;
  readonly log: Log;
}

/** Background work that lasts while its key stays the same. */
interface Work {
  readonly key: string;
  readonly stop: AbortController;
}

interface MemberWork extends Work {
  readonly group: RaftGroup;
  readonly check: MemberCheck;
}

/** Continuous backup on one node. It only reads from the group, which never waits for it. */
export class Archiver {
  readonly report: ArchiveReport;
  readonly #options: ArchiverOptions;
  readonly #tail = new LogTail();
  #member: MemberWork | undefined;
  #term: Work | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: ArchiverOptions) {
    this.#options = options;
    this.report = new ArchiveReport(options.archive.location, options.log);
  }

  start(host: RaftHost): void {
    const { group: id, app } = this.#options;
    if (app.saveShards === undefined)
      host.events.on('batchApplied', ({ group, index, entries }) => {
        if (group !== id) return;
        const batch = host.groups.get(group)?.log.cached(index - entries + 1, index, Infinity);
        if (batch !== undefined) this.#tail.add(batch, Date.now());
      });
    host.backupStatus = () => this.report.status();
    this.#timer = setInterval(() => this.#update(host), POLL_INTERVAL).unref();
  }

  /** It first stores the last entries, unless that takes long. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#term?.stop.abort();
    const member = this.#member;
    if (member?.check.isAccepted === true && this.#options.app.saveShards === undefined) {
      const upload = new LogUpload(this.#depsOf(member.group, member.key, member.stop), this.#tail);
      let err: unknown = new Error('the archive responds too slowly');
      const flushing = upload.flush().then(
        () => (err = undefined),
        (error: unknown) => (err = error),
      );
      await waitAtMost(systemClock(), flushing, FLUSH_TIMEOUT);
      if (err !== undefined) this.#options.log.warn({ err }, 'the last entries may not be in the archive');
    }
    member?.stop.abort();
  }

  #update(host: RaftHost): void {
    const running = host.groups.get(this.#options.group as RaftGroup['id']);
    const group = running?.failure === undefined ? running : undefined;
    const history = historyOf(host.clusterId, group?.log.lastTerm ?? 0);
    if (this.#member?.group !== group || this.#member?.key !== history) {
      this.#member?.stop.abort();
      this.#member = group && this.#checkMember(group, history);
    }
    const leads = group?.isLeader === true && this.#member?.check.isAccepted === true;
    const term = leads ? `${history} ${group.log.lastTerm}` : undefined;
    if (this.#term?.key !== term) {
      this.#term?.stop.abort();
      this.report.endTerm();
      this.#term = leads ? this.#lead(group, history, term as string) : undefined;
    }
    this.report.logNew();
  }

  #depsOf(group: RaftGroup, history: string, { signal }: AbortController): ArchiveDeps {
    const { archive, schedule } = this.#options;
    return { archive, schedule, report: this.report, group, history, signal };
  }

  #checkMember(group: RaftGroup, history: string): MemberWork {
    const stop = new AbortController();
    const { store, app } = this.#options;
    const check = new MemberCheck(this.#depsOf(group, history, stop), store, app.saveShards !== undefined);
    void check.run();
    return { key: history, group, stop, check };
  }

  #lead(group: RaftGroup, history: string, key: string): Work {
    const { app, schedule } = this.#options;
    const stop = new AbortController();
    const deps = this.#depsOf(group, history, stop);
    const upload = app.saveShards === undefined ? new LogUpload(deps, this.#tail) : undefined;
    const backups = new Backups(deps, withoutAppData(sourceOf(group, app), this.#options.log), upload);
    void repeat(deps, 'backup', MAX_BACKUP_RETRY, async () => {
      // While the log cannot be stored, neither can a backup.
      if (upload === undefined || upload.end !== undefined) await backups.step();
      return POLL_INTERVAL;
    });
    let dueAt = 0;
    if (upload !== undefined)
      void repeat(deps, 'log', schedule.logInterval, async () => {
        const startedAt = performance.now();
        if (startedAt < dueAt && !upload.isBehind) return Math.min(POLL_INTERVAL, dueAt - startedAt);
        dueAt = 0;
        const slow = setTimeout(
          () => stop.signal.aborted || this.report.set('log', 'takes the log too slowly'),
          SLOW_UPLOAD,
        ).unref();
        try {
          if (upload.end === undefined)
            await upload.open(() => app.barrier(group, { signal: stop.signal, timeout: BARRIER_TIMEOUT }));
          await upload.upload();
          if (!stop.signal.aborted) this.report.completeAt = startedAt;
        } finally {
          clearTimeout(slow);
        }
        dueAt = startedAt + schedule.logInterval;
        return 0;
      });
    return { key, stop };
  }
}

function sourceOf(group: RaftGroup, app: AppParts): BackupSource {
  const { saveShards } = app;
  if (saveShards !== undefined) return { save: saveShards, version: () => SHARDS };
  const { comparison } = app.group(group.id).app;
  return {
    version: () => String(comparison?.version?.() ?? 0),
    async *save(signal) {
      await group.takeSnapshot();
      yield* group.readSnapshot(signal);
    },
  };
}

/** The error of a snapshot or a shard may quote keys and values, and a problem is shown without a token. */
function withoutAppData(source: BackupSource, log: Log): BackupSource {
  return {
    ...source,
    async *save(signal) {
      try {
        yield* source.save(signal);
      } catch (err) {
        if (!signal.aborted) log.warn({ err }, 'the state cannot be saved for a backup');
        throw new ArchiveProblem('gets no backup, because the state cannot be saved: read the log', { cause: err });
      }
    },
  };
}
