/*
 * The continuous backup of the groups other than `main`, by the leader of `main`. They have no log in the archive.
 *
 * 1. A group is listed (`group-lister.ts`) before its first backup. That follows one `logInterval` after it is noticed.
 *    A slow creation may use up that time, so a group that changes in the next `logInterval` is saved once more, which
 *    covers its first writes. It is saved again on the schedule, and after a change of its voters or app version.
 * 2. A group that fails or is lost is reported, keeps its backups, and stops no other. A group that is listed as ended
 *    needs no backup, so it is not reported if a new leader cannot confirm its end, as while a node is down.
 * 3. A backup is deleted only after a newer one was read back, or once the retention has passed since the group ended.
 *    As for `main`, the leader first looks for the parts of a clone (`foreign-check.ts`).
 * 4. Each backup is bound to a new entry of `main`, which is stored first (`group-parts.ts`). So the logs of clones
 *    differ, even if `main` is idle, and a restore gives the groups of one cluster.
 */
import type { RaftClient } from '@lolraft/raft-client';
import { groupsText, saveGroup } from '@lolraft/raft-client/internal';
import { type GroupId, RaftError, systemClock } from '@lolraft/raft-core';
import { backoff, errorMessage, Semaphore, waitAtMost } from '@lolraft/raft-core/internal';
import { GroupCensus } from '../backup/group-census.js';
import type { Log } from '../log/log.js';
import { throttled } from './backups.js';
import { type ArchiveDeps, checkIntervalOf, pauseAfter, sleep } from './deps.js';
import { tagOf } from './entry-id.js';
import { type ForeignCheck, MAX_KNOWN_PARTS } from './foreign-check.js';
import type { GroupLister, GroupSource } from './group-lister.js';
import { listGroupBackups, newGroupBackup, verifyGroupBackup } from './group-parts.js';
import type { LogUpload } from './log-upload.js';
import { lastSegments, listBackups } from './parts.js';
import { retainedBackups, type ScheduledBackup } from './retention.js';
import { isDamage } from './segment.js';

/** Groups that are worked on at a time. */
const CONCURRENCY = 4;
/** Milliseconds between two looks at what is due. They send no request. */
const POLL_INTERVAL = 250;
/** Milliseconds for the snapshot of one group. */
const SNAPSHOT_TIMEOUT = 600_000;
/** Milliseconds for which a backup of `main` waits for the first attempt at each group. */
const FIRST_ROUND_TIMEOUT = 300_000;
/** The longest pause after a failure, in milliseconds. */
const MAX_RETRY = 300_000;
/** Milliseconds for which a group may fail before that is reported. Its leader may be changing. */
const GRACE = 3_000;
/** Milliseconds by which a backup may be late although no request has failed. */
const BACKUP_DELAY = 3 * 3_600_000;
const LOST = ', because its nodes have left: restore its last backup under another name, and end it with deleteGroup';

interface Job {
  /** See `GroupSource.names`. */
  local: string;
  /** The next attempt, by `performance.now`. Infinity if only the schedule can make the group due. */
  dueAt: number;
  /** Since when a backup is wanted ahead of the schedule, by `performance.now`. */
  changedAt: number | undefined;
  isStored: boolean;
  hasEnded?: boolean;
  isSaving?: boolean;
  /** The index of the group's first backup, until the second look at it. */
  firstIndex?: number | undefined;
  attempts: number;
  /** Since when the attempts have failed, by `performance.now`, and the last result of `causeOf`. */
  failure?: { readonly since: number; readonly cause: string } | undefined;
}

/** The cause of a failure as text. It has only the error's code, because a snapshot's error may quote app data. */
function causeOf(error: unknown): string {
  if (!(error instanceof RaftError)) return ': read the log';
  const { code } = error;
  const isRefused = code === 'PERMISSION_DENIED' || code === 'UNAUTHENTICATED';
  return `, because of ${code}: ${isRefused ? 'give each node a credential with the role admin' : 'read the log'}`;
}

/** Backs up the groups other than `main`, during one term of the leader. */
export class GroupBackups {
  readonly #deps: ArchiveDeps;
  readonly #source: GroupSource;
  readonly #lister: GroupLister;
  readonly #upload: LogUpload;
  readonly #log: Log;
  readonly #jobs = new Map<GroupId, Job>();
  readonly #examining = new Semaphore(CONCURRENCY);
  readonly #saving = new Semaphore(CONCURRENCY);
  /** A separate limit for groups that have failed, because each may take a timeout. */
  readonly #retrying = new Semaphore(CONCURRENCY);
  readonly #firstRound = Promise.withResolvers<undefined>();
  readonly #startedAt = performance.now();
  /** The backups of each group, the newest first. */
  #backups = new Map<GroupId, ScheduledBackup[]>();
  /** Of each group, the newest backup that was read back since its last pruning. */
  readonly #verified = new Map<GroupId, ScheduledBackup>();
  #nextPruningAt = 0;
  #pruningProblem: string | undefined;
  #nextAuditAt = 0;
  #nextListingAt = 0;
  #nextSurveyAt = 0;
  #hasRun = false;
  #isRestored = false;

  constructor(deps: ArchiveDeps, source: GroupSource, lister: GroupLister, upload: LogUpload, log: Log) {
    this.#deps = deps;
    this.#source = source;
    this.#lister = lister;
    this.#upload = upload;
    this.#log = log;
  }

  /** Milliseconds since the oldest of the groups' newest backups. Undefined if no group has one. */
  get age(): number | undefined {
    const dates = [...this.#jobs].flatMap(([id, { isStored }]) => (isStored && this.#of(id)[0]?.date) || []);
    return dates.length === 0 ? undefined : Math.max(0, Date.now() - dates.reduce((a, b) => Math.min(a, b)));
  }

  /** Lets a backup of `main` wait for the first attempt at each group, because it makes the history restorable. */
  untilFirstRound(): Promise<unknown> {
    return waitAtMost(systemClock(), this.#firstRound.promise, FIRST_ROUND_TIMEOUT, this.#deps.signal);
  }

  /** Stores the term's list. Never rejects, as the log must not wait for it. `run` retries, and reports a failure. */
  async listTerm(): Promise<void> {
    await this.#list().catch((err: unknown) => this.#log.debug({ err }, 'the groups are not listed yet'));
  }

  /** Lists, saves and prunes the groups until the signal fires. */
  async run(foreignCheck: ForeignCheck): Promise<void> {
    const { report, schedule, signal } = this.#deps;
    const setProblem = (text: string | undefined): void => {
      if (!signal.aborted) report.set('groups', text);
    };
    for (let failures = 0; !signal.aborted; ) {
      // Until the upload has begun, the history may have another log.
      const client = this.#upload.end === undefined ? undefined : this.#source.client();
      try {
        if (client !== undefined) await this.#step(client);
        await this.#tryPruning(foreignCheck);
        failures = 0;
        setProblem(this.#problem() ?? this.#pruningProblem);
      } catch (error) {
        failures++;
        setProblem(`gets no backup of the groups: ${errorMessage(error)}`);
        this.#firstRound.resolve(undefined);
      }
      const retry = { min: Math.min(schedule.logInterval, POLL_INTERVAL), max: checkIntervalOf(schedule) };
      await sleep(failures === 0 ? retry.min : backoff(retry, failures, Math.random), signal);
    }
  }

  async #step(client: RaftClient): Promise<void> {
    const { signal } = this.#deps;
    // Changes share a list.
    if (performance.now() >= this.#nextListingAt) await this.#list();
    if (!this.#lister.isSurveyed && performance.now() >= this.#nextSurveyAt) await this.#survey(client);
    if (!this.#isRestored) return;
    if (performance.now() >= this.#nextAuditAt) await this.#audit();
    await this.#noticeChanges();
    const due = [...this.#jobs].filter(([id, job]) => this.#isDue(id, job));
    const census = due.length === 0 ? undefined : await GroupCensus.open(client, signal);
    const saving: Promise<void>[] = [];
    const examine = async ([id, job]: [GroupId, Job]): Promise<void> => {
      // The step does not wait for a backup, so that a slow one hides no new group.
      if (census !== undefined && (await this.#examine(census, id, job))) saving.push(this.#saveLater(client, id, job));
    };
    await Promise.all(due.map((each) => this.#attempt(this.#examining, ...each, () => examine(each))));
    if (this.#hasRun) return;
    await this.#list();
    void Promise.all(saving).then(() => this.#firstRound.resolve(undefined));
    this.#hasRun = true;
  }

  /** Stores a list at a new entry, as clones can begin a term with equal ones. The first list precedes its upload. */
  async #list(): Promise<void> {
    const { schedule, signal } = this.#deps;
    const upload = this.#upload;
    await this.#lister.store((isFirst) => {
      this.#nextListingAt = performance.now() + schedule.logInterval;
      return isFirst ? upload.ownLog.newEntry(signal) : upload.storeNewEntry();
    }, signal);
  }

  /** Asks the nodes for the state of the cluster's own restore, and for names that a new leader has yet to copy. */
  async #survey(client: RaftClient): Promise<void> {
    const { schedule, signal } = this.#deps;
    const census = await GroupCensus.open(client, signal);
    const { state } = await census.restoreProgress();
    // A group that is being restored lacks members, and others do not exist yet.
    if (state === 'pending') return;
    for (const id of await census.names()) this.#lister.addName(id);
    this.#lister.isSurveyed = state === 'complete';
    this.#isRestored = true;
    this.#nextSurveyAt = performance.now() + schedule.logInterval;
  }

  #of(id: GroupId): ScheduledBackup[] {
    return this.#backups.get(id) ?? [];
  }

  #forget({ name }: ScheduledBackup, id: GroupId): ScheduledBackup[] {
    const others = this.#of(id).filter((each) => each.name !== name);
    this.#backups.set(id, others);
    return others;
  }

  /** Lists the backups in the archive again, so that one that has vanished becomes due. */
  async #audit(): Promise<void> {
    const { archive, history, schedule, signal } = this.#deps;
    const startedAt = performance.now();
    this.#backups = await listGroupBackups(archive, history, signal);
    await this.#lister.audit(signal);
    this.#nextAuditAt = performance.now() + Math.max(checkIntervalOf(schedule), pauseAfter(startedAt));
  }

  /** Prunes if that is due, and only records a failure, so that it delays no backup. */
  async #tryPruning(foreignCheck: ForeignCheck): Promise<void> {
    const { schedule } = this.#deps;
    if (!schedule.prune || !foreignCheck.mayPrune || performance.now() < this.#nextPruningAt) return;
    try {
      await this.#prune(foreignCheck);
      this.#pruningProblem = undefined;
    } catch (error) {
      this.#pruningProblem = `gets no pruning of the groups: ${errorMessage(error)}`;
      this.#nextPruningAt = performance.now() + checkIntervalOf(schedule);
    }
  }

  /** Rule 3. Deletes the expired backups of the groups. */
  async #prune(foreignCheck: ForeignCheck): Promise<void> {
    const { archive, history, signal } = this.#deps;
    const startedAt = performance.now();
    const expired = [...this.#backups.keys()].flatMap((id) =>
      this.#expiredOf(id).map((backup) => [id, backup] as const),
    );
    if (expired.length === 0) {
      this.#verified.clear();
      return;
    }
    // A clone's entry is stored before its backup, so this listing has it.
    const segments = await lastSegments(archive, history, MAX_KNOWN_PARTS, signal);
    const mayPrune = await foreignCheck.check({ backups: await listBackups(archive, history, signal), segments });
    this.#nextPruningAt = performance.now() + pauseAfter(startedAt);
    for (const [id, backup] of mayPrune ? expired : []) {
      await archive.delete(backup.name, signal);
      this.#forget(backup, id);
    }
  }

  /** The backups of a group that may be deleted, the oldest first. */
  #expiredOf(id: GroupId): ScheduledBackup[] {
    const { schedule } = this.#deps;
    const [backups, listed] = [this.#of(id), this.#lister.list?.groups.get(id)];
    // Until this term has examined the group, its state may be from the list of a clone.
    const hasEnded = listed?.state === 'ended' && this.#jobs.get(id)?.hasEnded === true;
    if (hasEnded && Date.now() - listed.since > schedule.retentionTime) return backups.toReversed();
    const verified = this.#verified.get(id);
    if (verified === undefined || !backups.some(({ name }) => name === verified.name)) return [];
    const retained = retainedBackups(backups, verified, schedule, Date.now());
    return backups.filter((backup) => !retained.includes(backup)).reverse();
  }

  async #noticeChanges(): Promise<void> {
    const now = performance.now();
    const names = await this.#source.names();
    for (const id of new Set([...names.keys(), ...(this.#lister.list?.groups.keys() ?? [])])) {
      const local = names.get(id) ?? '';
      const job = this.#jobs.get(id);
      const changedAt = this.#hasRun ? now : undefined;
      if (job === undefined) this.#jobs.set(id, { local, dueAt: now, changedAt, isStored: false, attempts: 0 });
      else if (job.local !== local) Object.assign(job, { local, dueAt: now, changedAt: job.changedAt ?? now });
    }
  }

  #isDue(id: GroupId, job: Job): boolean {
    if (job.isSaving === true) return false;
    return job.dueAt === Infinity ? job.isStored && this.#isOld(id) : performance.now() >= job.dueAt;
  }

  /** Whether the schedule calls for a new backup. A wrong clock may have dated the last one in the future. */
  #isOld(id: GroupId, delay = 0): boolean {
    return Math.abs(Date.now() - (this.#of(id)[0]?.date ?? -Infinity)) >= this.#deps.schedule.every + delay;
  }

  /** Finds what has become of a group. @returns whether to save it now. */
  async #examine(census: GroupCensus, id: GroupId, job: Job): Promise<boolean> {
    const { schedule } = this.#deps;
    const unconfirmed = (err: unknown): undefined => {
      if (job.isStored || this.#lister.list?.groups.get(id)?.state !== 'ended') throw err;
      this.#log.debug({ group: id, err }, 'the end of the group is not confirmed yet');
    };
    const fate = job.local === 'deleted' ? 'ended' : await census.fateOf(id).catch(unconfirmed);
    if (fate === undefined) {
      job.failure = undefined;
      this.#retryLater(job, MAX_RETRY);
      return false;
    }
    job.isStored = fate === 'stored';
    job.hasEnded = this.#lister.note(id, fate) === 'ended';
    const wantedAt = (job.changedAt ?? Infinity) + schedule.logInterval;
    const isWanted = job.changedAt === undefined ? this.#isOld(id) : performance.now() >= wantedAt;
    if (job.isStored && isWanted) return true;
    job.failure = fate === 'lost' && !job.hasEnded ? { since: -Infinity, cause: LOST } : undefined;
    // The name is reserved before the group is stored.
    if (!job.isStored && !job.hasEnded) this.#retryLater(job, checkIntervalOf(schedule));
    else job.dueAt = job.isStored ? wantedAt : Infinity;
    return false;
  }

  async #save(client: RaftClient, id: GroupId, job: Job): Promise<void> {
    const { archive, history, schedule, signal } = this.#deps;
    const { local, firstIndex } = job;
    const isFirst = this.#of(id).length === 0;
    const markSaved = (): void => {
      Object.assign(job, { attempts: 0, failure: undefined, firstIndex: undefined });
      if (job.local === local) Object.assign(job, { dueAt: Infinity, changedAt: undefined });
    };
    if (this.#lister.list?.groups.get(id)?.state !== 'stored') await this.#list();
    const parts = saveGroup(client.group(id), { timeout: SNAPSHOT_TIMEOUT, signal });
    try {
      const first = await parts.next();
      const index = first.value?.index;
      if (!isFirst && index === firstIndex) {
        markSaved();
        return;
      }
      // The entry follows the snapshot, so a restore to a date or an entry gets no later write.
      const entry = await this.#upload.storeNewEntry();
      const stamp = { index: entry.index, tag: tagOf(entry), date: Date.now() };
      const backup = newGroupBackup(history, id, stamp, schedule.every);
      async function* bytes(): AsyncGenerator<Uint8Array, void> {
        for (let part = first; part.done !== true; part = await parts.next()) yield part.value.bytes;
      }
      await archive.put(backup.name, throttled(bytes(), signal), signal);
      await verifyGroupBackup(id, throttled(archive.get(backup.name, signal), signal)).catch(async (error: unknown) => {
        this.#forget(backup, id);
        // An audit lists the backup again, so its age must not end the attempts.
        job.changedAt ??= -Infinity;
        if (isDamage(error) && schedule.prune) await archive.delete(backup.name, signal);
        throw error;
      });
      // An audit may have listed the backup meanwhile.
      this.#forget(backup, id).unshift(backup);
      this.#verified.set(id, backup);
      markSaved();
      if (isFirst) Object.assign(job, { dueAt: 0, changedAt: performance.now(), firstIndex: index });
    } finally {
      await parts.return();
    }
  }

  /** Saves a group when its turn comes. Never rejects. */
  async #saveLater(client: RaftClient, id: GroupId, job: Job): Promise<void> {
    job.isSaving = true;
    await this.#attempt(job.failure ? this.#retrying : this.#saving, id, job, () => this.#save(client, id, job));
    job.isSaving = false;
  }

  /** Runs the work in its turn, and records a failure. */
  async #attempt(turns: Semaphore, id: GroupId, job: Job, work: () => Promise<void>): Promise<void> {
    const { signal } = this.#deps;
    let since = performance.now();
    try {
      const release = await turns.take(signal);
      since = performance.now();
      await work().finally(release);
    } catch (err) {
      if (signal.aborted) return;
      this.#retryLater(job, MAX_RETRY);
      const cause = causeOf(err);
      if (job.failure?.cause !== cause) this.#log.warn({ group: id, err }, 'the group cannot be saved for a backup');
      job.failure = { since: job.failure?.since ?? since, cause };
    }
  }

  #retryLater(job: Job, max: number): void {
    job.dueAt = performance.now() + backoff({ min: Math.min(POLL_INTERVAL, max), max }, ++job.attempts, Math.random);
  }

  #problem(): string | undefined {
    const now = performance.now();
    const isLate = (id: GroupId): boolean => now - this.#startedAt > BACKUP_DELAY && this.#isOld(id, BACKUP_DELAY);
    const failing = [...this.#jobs].filter(
      ([id, { failure, isStored, changedAt }]) =>
        now - (failure?.since ?? now) > GRACE || (isStored && changedAt === undefined && isLate(id)),
    );
    const byCause = Map.groupBy(failing, ([, { failure }]) => failure?.cause ?? " in time: check the storage's speed");
    const texts = [...byCause].map(([cause, jobs]) => `no backup of ${groupsText(jobs.map(([id]) => id))}${cause}`);
    return texts.length === 0 ? undefined : `gets ${texts.join('. It gets ')}`;
  }
}
