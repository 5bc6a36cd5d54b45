/*
 * The continuous backup of the groups other than `main`, by the leader of `main`. They have no log in the archive.
 *
 * 1. A group is marked as soon as it is noticed, and saved one `logInterval` later, which covers its first writes. It
 *    is saved again on the schedule, and after a change of its voters.
 * 2. A group that fails is reported, keeps its backups, and stops no other.
 * 3. A backup is deleted only after a newer one was read back, or once the retention has passed since the group ended.
 *    As for `main`, the leader first looks for the parts of a clone (`foreign-check.ts`).
 * 4. The history is marked as listed only when it names every group, and the cluster's own restore is complete.
 * 5. Each object is bound to a new entry of `main` (`group-parts.ts`). So the logs of clones differ, even if `main` is
 *    idle, and a restore gives the groups of one cluster.
 */
import type { RaftClient } from '@lolraft/raft-client';
import { groupsText, saveGroup } from '@lolraft/raft-client/internal';
import { type GroupId, RaftError, systemClock } from '@lolraft/raft-core';
import { backoff, errorMessage, Semaphore, waitAtMost } from '@lolraft/raft-core/internal';
import { GroupCensus } from '../backup/group-census.js';
import { verifyBackupBytes } from '../backup/restore-source.js';
import type { Log } from '../log/log.js';
import { throttled } from './backups.js';
import { type ArchiveDeps, checkIntervalOf, pauseAfter, sleep } from './deps.js';
import { tagOf } from './entry-id.js';
import { type ForeignCheck, MAX_KNOWN_PARTS } from './foreign-check.js';
import {
  type ArchivedGroup,
  type ArchivedGroups,
  listedName,
  listGroups,
  markName,
  newGroupBackup,
  type Stamp,
} from './group-parts.js';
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

/** What a node knows of the groups of its cluster. */
export interface GroupSource {
  /** Undefined while the node starts. */
  client(): RaftClient | undefined;
  /** All used names, each with a text that changes with the state or the voters of this node's replica. */
  names(): Promise<ReadonlyMap<GroupId, string>>;
}

interface Job {
  /** See `GroupSource.names`. */
  local: string;
  /** The next attempt, by `performance.now`. Infinity if only the schedule can make the group due. */
  dueAt: number;
  /** Since when a backup is wanted ahead of the schedule, by `performance.now`. */
  changedAt: number | undefined;
  isStored: boolean;
  isSaving?: boolean;
  attempts: number;
  /** Since when the attempts have failed, by `performance.now`, and the last result of `causeOf`. */
  failure?: { readonly since: number; readonly cause: string } | undefined;
}

/** It has only the code of the error, because the message of a snapshot's error may have data of the app. */
function causeOf(error: unknown): string {
  if (!(error instanceof RaftError)) return ': read the log';
  const { code } = error;
  const isRefused = code === 'PERMISSION_DENIED' || code === 'UNAUTHENTICATED';
  return `, because of ${code}: ${isRefused ? 'give each node a credential with the role admin' : 'read the log'}`;
}

/** The work of one term. */
export class GroupBackups {
  readonly #deps: ArchiveDeps;
  readonly #source: GroupSource;
  readonly #upload: LogUpload;
  readonly #log: Log;
  readonly #jobs = new Map<GroupId, Job>();
  readonly #examining = new Semaphore(CONCURRENCY);
  readonly #saving = new Semaphore(CONCURRENCY);
  /** For groups that have failed, because each may take a timeout. */
  readonly #retrying = new Semaphore(CONCURRENCY);
  readonly #firstRound = Promise.withResolvers<undefined>();
  readonly #startedAt = performance.now();
  #archived: ArchivedGroups = { groups: new Map() };
  /** Of each group, the newest backup that was read back since its last pruning. */
  readonly #verified = new Map<GroupId, ScheduledBackup>();
  #nextPruningAt = 0;
  #pruningProblem: string | undefined;
  #nextAuditAt = 0;
  #nextListingAt = 0;
  #hasRun = false;
  #isRestored = false;

  constructor(deps: ArchiveDeps, source: GroupSource, upload: LogUpload, log: Log) {
    this.#deps = deps;
    this.#source = source;
    this.#upload = upload;
    this.#log = log;
  }

  /** Milliseconds since the oldest of the groups' newest backups. Undefined if no group has one. */
  get age(): number | undefined {
    const dates = [...this.#jobs].flatMap(([id, { isStored }]) => (isStored && this.#of(id).backups[0]?.date) || []);
    return dates.length === 0 ? undefined : Math.max(0, Date.now() - dates.reduce((a, b) => Math.min(a, b)));
  }

  /** A history can be restored once it has a backup of `main`, so that one waits for the groups. */
  untilFirstRound(): Promise<unknown> {
    return waitAtMost(systemClock(), this.#firstRound.promise, FIRST_ROUND_TIMEOUT, this.#deps.signal);
  }

  /** Ends when the signal fires. */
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
    if (!this.#isRestored) {
      const { state } = await (await GroupCensus.open(client, signal)).restoreProgress();
      // A group that is being restored lacks members, and others do not exist yet.
      if (state === 'pending') return;
      this.#isRestored = true;
    }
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
    await this.#markListed(client);
    if (!this.#hasRun) void Promise.all(saving).then(() => this.#firstRound.resolve(undefined));
    this.#hasRun = true;
  }

  #of(id: GroupId): ArchivedGroup {
    const group = this.#archived.groups.get(id) ?? { backups: [] };
    this.#archived.groups.set(id, group);
    return group;
  }

  /** A backup that has vanished is due again afterwards. */
  async #audit(): Promise<void> {
    const { archive, history, schedule, signal } = this.#deps;
    const startedAt = performance.now();
    this.#archived = await listGroups(archive, history, signal);
    this.#nextAuditAt = performance.now() + Math.max(checkIntervalOf(schedule), pauseAfter(startedAt));
  }

  /** A failure delays no backup. */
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

  /** Rule 3. */
  async #prune(foreignCheck: ForeignCheck): Promise<void> {
    const { archive, history, signal } = this.#deps;
    const startedAt = performance.now();
    const expired = [...this.#archived.groups].flatMap(([id, group]) =>
      this.#expiredOf(id, group).map((backup) => [group, backup] as const),
    );
    if (expired.length === 0) {
      this.#verified.clear();
      return;
    }
    // A clone's entry is stored before its backup, so this listing has it.
    const segments = await lastSegments(archive, history, MAX_KNOWN_PARTS, signal);
    const mayPrune = await foreignCheck.check({ backups: await listBackups(archive, history, signal), segments });
    this.#nextPruningAt = performance.now() + pauseAfter(startedAt);
    for (const [group, backup] of mayPrune ? expired : []) {
      await archive.delete(backup.name, signal);
      group.backups = group.backups.filter((each) => each !== backup);
    }
  }

  /** The oldest first. */
  #expiredOf(id: GroupId, { ended = Infinity, backups }: ArchivedGroup): ScheduledBackup[] {
    const { schedule } = this.#deps;
    if (Date.now() - ended > schedule.retentionTime) return backups.toReversed();
    const verified = this.#verified.get(id);
    if (verified === undefined || !backups.some(({ name }) => name === verified.name)) return [];
    const retained = retainedBackups(backups, verified, schedule, Date.now());
    return backups.filter((backup) => !retained.includes(backup)).reverse();
  }

  /** Call it after the content of an object was read. So a restore to a date or an entry gets no later write. */
  async #stamp(): Promise<Stamp> {
    const entry = await this.#upload.storeNewEntry();
    return { index: entry.index, tag: tagOf(entry), date: Date.now() };
  }

  async #noticeChanges(): Promise<void> {
    const now = performance.now();
    for (const [id, local] of await this.#source.names()) {
      const job = this.#jobs.get(id);
      const changedAt = this.#hasRun ? now : undefined;
      if (job === undefined) this.#jobs.set(id, { local, dueAt: now, changedAt, isStored: false, attempts: 0 });
      else if (job.local !== local) Object.assign(job, { local, dueAt: now, changedAt: job.changedAt ?? now });
    }
  }

  #isDue(id: GroupId, job: Job): boolean {
    if (this.#of(id).ended !== undefined) {
      Object.assign(job, { isStored: false, failure: undefined });
      return false;
    }
    if (job.isSaving === true) return false;
    return job.dueAt === Infinity ? job.isStored && this.#isOld(id) : performance.now() >= job.dueAt;
  }

  /** A wrong clock may have dated the backup in the future. */
  #isOld(id: GroupId, delay = 0): boolean {
    return Math.abs(Date.now() - (this.#of(id).backups[0]?.date ?? -Infinity)) >= this.#deps.schedule.every + delay;
  }

  /** Marks what has become of a group. @returns whether to save it now. */
  async #examine(census: GroupCensus, id: GroupId, job: Job): Promise<boolean> {
    const { archive, history, schedule, signal } = this.#deps;
    const group = this.#of(id);
    const mark = async (type: 'created' | 'ended'): Promise<void> => {
      const stamp = await this.#stamp();
      await archive.put(markName(history, id, type, stamp), [Buffer.from('\n')], signal);
      group[type] = stamp.date;
    };
    const fate = await census.fateOf(id);
    job.isStored = fate === 'stored';
    if (fate === 'stored' && group.created === undefined) await mark('created');
    // A lost group comes back with a restore, from its last backup.
    if (fate === 'ended' || (fate === 'lost' && group.backups.length === 0)) await mark('ended');
    const wantedAt = (job.changedAt ?? Infinity) + schedule.logInterval;
    const isWanted = job.changedAt === undefined ? this.#isOld(id) : performance.now() >= wantedAt;
    if (job.isStored && isWanted) return true;
    job.failure = undefined;
    // The name is reserved before the group is stored.
    if (fate === 'unused') this.#retryLater(job, checkIntervalOf(schedule));
    else job.dueAt = job.isStored ? wantedAt : Infinity;
    return false;
  }

  async #save(client: RaftClient, id: GroupId, job: Job): Promise<void> {
    const { archive, history, schedule, signal } = this.#deps;
    const { local } = job;
    const parts = saveGroup(client.group(id), { timeout: SNAPSHOT_TIMEOUT, signal });
    try {
      const first = await parts.next();
      const backup = newGroupBackup(history, id, await this.#stamp(), schedule.every);
      async function* bytes(): AsyncGenerator<Uint8Array, void> {
        for (let part = first; part.done !== true; part = await parts.next()) yield part.value.bytes;
      }
      await archive.put(backup.name, throttled(bytes(), signal), signal);
      // An audit may have listed it meanwhile.
      const others = (): ScheduledBackup[] => this.#of(id).backups.filter(({ name }) => name !== backup.name);
      await verifyBackupBytes(throttled(archive.get(backup.name, signal), signal)).catch(async (error: unknown) => {
        this.#of(id).backups = others();
        // An audit lists it again, so its age must not end the attempts.
        job.changedAt ??= -Infinity;
        if (isDamage(error) && schedule.prune) await archive.delete(backup.name, signal);
        throw error;
      });
      this.#of(id).backups = [backup, ...others()];
      this.#verified.set(id, backup);
      Object.assign(job, { attempts: 0, failure: undefined });
      if (job.local === local) Object.assign(job, { dueAt: Infinity, changedAt: undefined });
    } finally {
      await parts.return();
    }
  }

  async #markListed(client: RaftClient): Promise<void> {
    const { archive, history, schedule, signal } = this.#deps;
    if (this.#archived.listed !== undefined || performance.now() < this.#nextListingAt) return;
    if ([...this.#jobs].some(([id, job]) => job.failure !== undefined && this.#of(id).created === undefined)) return;
    this.#nextListingAt = performance.now() + schedule.logInterval;
    const census = await GroupCensus.open(client, signal);
    if ((await census.restoreProgress()).state !== 'complete') return;
    // A new node may lead before it has copied the names.
    if ((await census.names()).some((id) => !this.#jobs.has(id))) return;
    const stamp = await this.#stamp();
    await archive.put(listedName(history, stamp), [Buffer.from('\n')], signal);
    this.#archived.listed = stamp.date;
  }

  /** Never rejects. */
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
      const cause = causeOf(err);
      if (job.failure?.cause !== cause) this.#log.warn({ group: id, err }, 'the group cannot be saved for a backup');
      job.failure = { since: job.failure?.since ?? since, cause };
      this.#retryLater(job, MAX_RETRY);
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
