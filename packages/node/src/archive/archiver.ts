/*
 * Continuous backup (rule 27). `parts.ts` lists the objects, and `choose-history.ts` has the rule of a restore.
 *
 * A node is in one of three states, and `#update` moves it between them:
 *
 * - Idle: its group does not run.
 * - Member: `MemberCheck` finds the history of its era, and marks its access there. A new era or group begins anew.
 * - Leader: it knows its history, and its last entry is of its own term. It uploads the log, takes backups and prunes,
 *   until the term ends or the history proves to have another log.
 *
 * What must hold, and why it does:
 *
 * 1. A history has one log. Only applied entries are uploaded, and those are equal on all nodes. Before a node adds
 *    any, it compares the end of the history with its own log. So two leaders may overlap, and need no lock. A clone
 *    can still add another log. Each segment is linked to the entry before it, so that shows: the leader then begins a
 *    new history (`foreign-check.ts`), and a restore of the old one demands a choice (`forks.ts`).
 * 2. Each upload continues the previous one. If the entries between are lost, that is a gap: the leader reports it, and
 *    takes a backup. `raftctl compact` and the end of a log of calls wait for the upload, so that they cause none.
 * 3. The newest verified backup and the log after it are never deleted. Other objects are deleted only after their
 *    replacement was read back.
 * 4. The code that runs can restore the latest state. So a backup follows a new version, a `keep`, and a restart after
 *    which a replay may need other code; see `RestartCheck`. A crash loop delays the last kind.
 * 5. The group never waits for the archive. A job that fails is reported and repeated, also for a broken invariant.
 * 6. A node that stops takes no command once its last upload is due, also if it leads later. So that upload has all
 *    writes that it has acknowledged as a leader.
 *
 * The contents of the archive are input: they may be damaged, and other nodes change them. No assertion relies on them.
 */
import { type Archive, type RaftGroup, type RaftHost, type StoredState, systemClock } from '@lolraft/raft-core';
import { waitAtMost, waitFor } from '@lolraft/raft-core/internal';
import type { Log } from '../log/log.js';
import type { AppParts } from '../run/composition.js';
import type { BackupSource } from './backups.js';
import { type ArchiveDeps, ArchiveProblem } from './deps.js';
import { idIn } from './entry-id.js';
import { GroupBackups } from './group-backups.js';
import { TermLists } from './group-lister.js';
import { POLL_INTERVAL, startLeaderWork } from './leader-work.js';
import { LogLag } from './log-lag.js';
import { LogTail } from './log-tail.js';
import { LogUpload } from './log-upload.js';
import { MemberCheck } from './member-check.js';
import type { BackupSchedule } from './options.js';
import type { Origin } from './origin.js';
import { historyOf } from './own-history.js';
import { OwnLog } from './own-log.js';
import { lastSegments, listBackups, SHARDS } from './parts.js';
import type { RecordOptions } from './record-writer.js';
import { ReplayStart } from './replay-start.js';
import { ArchiveReport } from './report.js';
import { RestartCheck } from './restart-check.js';
import { setMaxListeners } from 'node:events';
import { SwitchBackup } from './switch-backup.js';

/** Milliseconds that a shutdown waits for the last upload of the log. */
const FLUSH_TIMEOUT = 3_000;
/** Milliseconds that a shutdown waits for pending writes before its last upload. Without a majority, they never end. */
const SETTLE_TIMEOUT = 1_000;
const SETTLE_POLL = 5;
const BARRIER_TIMEOUT = 10_000;

export interface ArchiverOptions extends Omit<RecordOptions, 'origin'> {
  readonly archive: Archive;
  readonly schedule: BackupSchedule;
  /** The only group, or the directory of shards. Its leader does the work. */
  readonly group: string;
  readonly app: AppParts;
  /** The data directory before the start. */
  readonly stored: StoredState;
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
  /** Tracks how far the archived log lags. Undefined with shards. */
  readonly lag: LogLag | undefined;
}

interface TermWork extends Work {
  readonly history: string;
  readonly upload: LogUpload | undefined;
  readonly groups: GroupBackups | undefined;
  readonly startedAt: number;
}

/** Continuous backup on one node. The group never waits for it. */
export class Archiver {
  readonly report: ArchiveReport;
  readonly #options: ArchiverOptions;
  readonly #tail = new LogTail();
  readonly #switchBackup: SwitchBackup;
  readonly #startedAt = performance.now();
  #member: MemberWork | undefined;
  #term: TermWork | undefined;
  #replayStart = new ReplayStart(0, 0);
  /** Writes the lists of the groups. Undefined unless the node runs groups beside `main`. */
  readonly #lists: TermLists | undefined;
  #host: RaftHost | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: ArchiverOptions) {
    this.#options = options;
    this.#switchBackup = new SwitchBackup(options.app, options.log);
    this.#lists = options.app.otherGroups && new TermLists(options.archive, options.app.otherGroups);
    this.report = new ArchiveReport(options.archive.location, options.log);
  }

  /** @param origin the backup with which this node has created the cluster, now or earlier. */
  start(host: RaftHost, origin: Origin | undefined): void {
    const { group: id, app, stored } = this.#options;
    this.#host = host;
    const own = this.#group;
    const hasLog = own !== undefined && app.saveShards === undefined;
    if (hasLog) {
      const lastStored = Math.max(own.log.baseIndex, ...stored.groups.map(({ lastIndex }) => lastIndex));
      this.#replayStart = new ReplayStart(lastStored, own.status().appliedIndex);
    }
    // With shards, a follower needs the tail to tell its history from that of a clone.
    host.events.on('batchApplied', ({ group, index, entries }) => {
      const current = group === id ? this.#group : undefined;
      if (current === undefined) return;
      if (hasLog) this.#switchBackup.onApplied(current, host.clusterId);
      const batch = current.log.cached(index - entries + 1, index, Infinity);
      if (batch === undefined) return;
      this.#tail.add(batch, Date.now());
      if (hasLog) this.#replayStart.onApplied(batch);
      this.#lists?.noteApplied(idIn(batch, index));
    });
    // A term may be shorter than the interval of `#update`.
    host.events.on('state', ({ group, role, term }) => {
      if (group === id && role === 'leader') this.#lists?.noteLed(term);
    });
    if (own?.status().role === 'leader') this.#lists?.noteLed(own.status().term);
    host.backupStatus = () => {
      const groupsAge = this.#term?.groups?.age;
      const savesGroups = app.otherGroups && { savesGroups: true };
      return { ...this.report.status(), ...savesGroups, ...(groupsAge !== undefined && { groupsAge }) };
    };
    this.#timer = setInterval(() => this.#update(host, origin), POLL_INTERVAL).unref();
  }

  /** See `RaftHost.isArchived`. Any member may ask. The log continues as in `LogUpload.open`. */
  readonly isArchived = async (group: string, index: number): Promise<boolean> => {
    const { archive, app, log } = this.#options;
    if (group !== this.#options.group || app.saveShards !== undefined) return true;
    const member = this.#member;
    const history = member?.check.history;
    if (member === undefined || history === undefined) return false;
    try {
      const [segment] = await lastSegments(archive, history, 1, member.stop.signal);
      const last = segment ?? (await listBackups(archive, history, member.stop.signal))[0];
      return last !== undefined && last.index >= index;
    } catch (err) {
      log.debug({ err }, 'the archive cannot be listed');
      return false;
    }
  };

  get #group(): RaftGroup | undefined {
    return this.#host?.groups.get(this.#options.group as RaftGroup['id']);
  }

  /** Uploads the last entries, for up to `FLUSH_TIMEOUT`, and stops all work. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#lists?.beginClose();
    this.#term?.stop.abort();
    // The node may close before the first check of its era has begun or ended.
    if (this.#host !== undefined && this.#isMemberStale(this.#host, this.#group)) this.#replaceMember(this.#host);
    const member = this.#member;
    if (member !== undefined && this.#options.app.saveShards === undefined) await this.#flush(member);
    this.#switchBackup.drop();
    member?.stop.abort();
  }

  /** Lists the groups after the host has closed. If all nodes stop, this node may have led a term after `close`. */
  async listLastTerm(): Promise<void> {
    const stored = this.#lists
      ?.storeAfterClose(AbortSignal.timeout(FLUSH_TIMEOUT))
      .catch((err: unknown) => this.#options.log.warn({ err }, 'the last list of the groups is not in the archive'));
    await waitAtMost(systemClock(), Promise.resolve(stored), FLUSH_TIMEOUT);
  }

  async #flush({ group, stop, check }: MemberWork): Promise<void> {
    const isSettled = await endWrites(group);
    let err: unknown = new Error('the archive responds too slowly');
    const store = async (): Promise<void> => {
      const history = await check.lookUpHistory();
      const unstored = new Error('the archive has no history yet that this log continues');
      if (history === undefined) return void (err = group.status().appliedIndex > 0 ? unstored : undefined);
      const deps = { ...this.#depsOf(group, stop), history };
      const upload = new LogUpload(deps, this.#tail);
      const knownEnd = this.#term?.history === history ? this.#term.upload?.end : undefined;
      err = await this.#flushWithList(deps, upload, knownEnd).then(
        (isStored) => (isStored ? undefined : unstored),
        (error: unknown) => error,
      );
      if (err === undefined) this.#lists?.noteFlushed(history);
      await this.#switchBackup.step(deps, upload.end !== undefined);
    };
    await waitAtMost(
      systemClock(),
      store().catch((error: unknown) => (err = error)),
      FLUSH_TIMEOUT,
    );
    if (!isSettled) err ??= new Error('some writes were still pending');
    if (err !== undefined) this.#options.log.warn({ err }, 'the last entries may not be in the archive');
  }

  #flushWithList(deps: ArchiveDeps, upload: LogUpload, knownEnd?: number): Promise<boolean> {
    return this.#lists?.flush(deps, upload, knownEnd) ?? upload.flush(knownEnd);
  }

  #isMemberStale(host: RaftHost, group: RaftGroup | undefined): boolean {
    return this.#member?.group !== group || this.#member?.key !== historyOf(host.clusterId, group?.log.lastTerm ?? 0);
  }

  /** Stops the present work, and creates that of a member anew. Its `MemberCheck` does not run yet. */
  #replaceMember(host: RaftHost, origin?: Origin): void {
    const group = this.#runningGroup;
    this.#member?.stop.abort();
    this.#term?.stop.abort();
    this.#member = group && this.#newMember(group, host.clusterId, origin);
  }

  get #runningGroup(): RaftGroup | undefined {
    return this.#group?.failure === undefined ? this.#group : undefined;
  }

  #update(host: RaftHost, origin: Origin | undefined): void {
    const group = this.#runningGroup;
    if (this.#isMemberStale(host, group)) {
      this.#replaceMember(host, origin);
      void this.#member?.check.run();
    }
    const member = this.#member;
    const { history, leaderTerm } = member?.check ?? {};
    const leads = group?.isLeader === true && leaderTerm === group.log.lastTerm && history !== undefined;
    const key = leads ? `${history} ${leaderTerm}` : undefined;
    if (this.#term?.key !== key || this.#term?.stop.signal.aborted === true) {
      this.#term?.stop.abort();
      this.report.endTerm();
      this.#term = leads ? this.#lead(member as MemberWork, history, key as string) : undefined;
    }
    const term = this.#term;
    // This upload continues after the term, because the next leader's view of the switch may be of a later entry.
    if (member !== undefined && history !== undefined && this.#switchBackup.isDue) {
      const deps = { ...this.#depsOf(member.group, member.stop), history };
      void this.#switchBackup.step(deps, term?.upload?.end !== undefined);
    }
    if (term !== undefined) this.report.checkDates(this.#options.schedule, performance.now() - term.startedAt);
    if (member !== undefined) this.#trackLag(member, term?.upload?.end);
    this.report.checkLag(this.#options.schedule, member?.lag?.lag ?? 0);
    this.report.logNew();
  }

  /** Updates the lag, and stores a late log. @param end the end of the present term's upload, if it has begun. */
  #trackLag({ group, stop, check, lag }: MemberWork, end: number | undefined): void {
    if (lag === undefined) return;
    const { schedule, log } = this.#options;
    lag.noteApplied(group.status().appliedIndex, group.isLeader && !check.isLoading);
    if (end !== undefined) {
      lag.noteStored(end);
      return;
    }
    const store = async (): Promise<number> => {
      const history = check.history ?? (await check.lookUpHistory());
      if (history === undefined) return 0;
      const deps = { ...this.#depsOf(group, stop), history };
      const upload = new LogUpload(deps, this.#tail);
      await this.#flushWithList(deps, upload);
      return Math.max(upload.listedEnd, upload.end ?? 0);
    };
    // The lag is reported, and the checks of the member and the leader name the cause.
    lag.catchUp(schedule.logInterval, store).catch((err: unknown) => log.debug({ err }, 'the late log is not stored'));
  }

  #depsOf(group: RaftGroup, { signal }: AbortController): Omit<ArchiveDeps, 'history'> {
    const { archive, schedule } = this.#options;
    return { archive, schedule, report: this.report, group, signal };
  }

  #newMember(group: RaftGroup, cluster: string, origin: Origin | undefined): MemberWork {
    const stop = new AbortController();
    const { stored, app, label, hasRandomId } = this.#options;
    const hasShards = app.saveShards !== undefined;
    const options = {
      cluster,
      store: stored.store,
      ownLog: new OwnLog(group, this.#tail),
      hasShards,
      label,
      origin,
      hasRandomId,
    };
    const check = new MemberCheck(this.#depsOf(group, stop), options);
    return {
      key: historyOf(cluster, group.log.lastTerm),
      group,
      stop,
      check,
      lag: hasShards ? undefined : new LogLag(),
    };
  }

  #lead({ group, check }: MemberWork, history: string, key: string): TermWork {
    const { app, log } = this.#options;
    const stop = new AbortController();
    // Each job, and each of its parallel requests, adds a listener.
    setMaxListeners(0, stop.signal);
    const deps = { ...this.#depsOf(group, stop), history };
    const upload = app.saveShards === undefined ? new LogUpload(deps, this.#tail) : undefined;
    const replayStart = this.#replayStart;
    const lister = this.#lists?.listerOf(history, group.log.lastTerm);
    const groups = app.otherGroups && upload && lister && new GroupBackups(deps, app.otherGroups, lister, upload, log);
    const source = sourceOf(group, app, groups);
    const restartCheck = upload && new RestartCheck(deps, upload, replayStart);
    const mayNeedOtherCode: BackupSource['mayNeedOtherCode'] = (backup) =>
      restartCheck?.mayNeedOtherCode(backup, source.replayBuild?.()) ??
      // Shards have no log, but the code of a restart may lack the version of their last backup.
      backup.date < Date.now() - (performance.now() - this.#startedAt);
    startLeaderWork(deps, {
      source: withoutAppData({ ...source, mayNeedOtherCode, keptAt: () => replayStart.keptAt }, log),
      ownLog: new OwnLog(group, this.#tail),
      upload,
      groups,
      async barrier() {
        await app.barrier(group, { signal: stop.signal, timeout: BARRIER_TIMEOUT });
        replayStart.limitTo(group.status().appliedIndex);
      },
      onDivergence() {
        log.warn(
          {},
          `the history ${history} in the archive ${deps.archive.location} has another log than this cluster, which ` +
            'goes on in a history of its own. If a copy of this cluster runs, stop it or give it another archive',
        );
        stop.abort();
        check.leave(history);
      },
    });
    return { key, history, stop, upload, groups, startedAt: performance.now() };
  }
}

/** Rule 6: stops taking commands. Resolves with whether the writes that the group took here ended and are applied. */
async function endWrites(group: RaftGroup): Promise<boolean> {
  group.endCommands();
  const clock = systemClock();
  const end = clock.now() + SETTLE_TIMEOUT;
  // A write may be acknowledged at its commit, and only applied entries are uploaded.
  const isSettled = (): boolean => group.failure !== undefined || (group.pending.writes === 0 && !group.isAppBehind);
  while (!isSettled() && clock.now() < end) await waitFor(clock, SETTLE_POLL);
  return isSettled();
}

function sourceOf(
  group: RaftGroup,
  app: AppParts,
  groups: GroupBackups | undefined,
): Pick<BackupSource, 'save' | 'version' | 'replayBuild'> {
  const { saveShards } = app;
  if (saveShards !== undefined) return { save: saveShards, version: () => SHARDS };
  const { comparison } = app.group(group.id).app;
  return {
    version: () => String(comparison?.version?.() ?? 0),
    replayBuild: () => comparison?.replayBuild?.(),
    async *save(signal) {
      await groups?.untilFirstRound();
      await group.takeSnapshot();
      yield* group.readSnapshot(signal);
    },
  };
}

/** Hides the errors of `save`: they may quote keys and values, and a problem is shown without a token. */
function withoutAppData(source: BackupSource, log: Log): BackupSource {
  return {
    ...source,
    async *save(signal, options) {
      try {
        yield* source.save(signal, options);
      } catch (err) {
        if (!signal.aborted) log.warn({ err }, 'the state cannot be saved for a backup');
        throw new ArchiveProblem('gets no backup, because the state cannot be saved: read the log', { cause: err });
      }
    },
  };
}
