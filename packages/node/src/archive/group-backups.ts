/*
 * The continuous backup of the groups other than `main`, by the leader of `main`. They have no log in the archive.
 *
 * 1. A group is marked as soon as it is noticed, and saved one `logInterval` later, which covers its first writes. It
 *    is saved again on the schedule, and after a change of its voters.
 * 2. A group that fails is reported, keeps its backups, and stops no other.
 * 3. A backup is deleted only after a newer one was read back, or once the retention has passed since the group ended.
 * 4. The history is marked as listed only when it names every group, and the cluster's own restore is complete.
 */
import type { RaftClient } from '@lolraft/raft-client';
import { groupsText, saveGroup } from '@lolraft/raft-client/internal';
import { type GroupId, systemClock } from '@lolraft/raft-core';
import { backoff, errorMessage, waitAtMost } from '@lolraft/raft-core/internal';
import { GroupCensus, isRestoreComplete } from '../backup/group-census.js';
import { verifyBackupBytes } from '../backup/restore-source.js';
import type { Log } from '../log/log.js';
import { throttled } from './backups.js';
import { type ArchiveDeps, checkIntervalOf, pauseAfter, sleep } from './deps.js';
import {
  type ArchivedGroup,
  type ArchivedGroups,
  listedName,
  listGroups,
  markName,
  newGroupBackup,
} from './group-parts.js';
import { retainedBackups } from './retention.js';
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
/** Milliseconds for which the previous leader may still write. */
const HANDOVER = 30_000;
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
  attempts: number;
  /** Since when the attempts have failed, by `performance.now`. */
  failure?: { readonly since: number } | undefined;
}

/** The work of one term. */
export class GroupBackups {
  readonly #deps: ArchiveDeps;
  readonly #source: GroupSource;
  readonly #log: Log;
  readonly #jobs = new Map<GroupId, Job>();
  readonly #firstRound = Promise.withResolvers<void>();
  readonly #startedAt = performance.now();
  #archived: ArchivedGroups = { groups: new Map() };
  /** The backups of the last audit, and those that this node has written since. */
  #known = new Set<string>();
  #auditedAt = 0;
  #foreignAt = -Infinity;
  #nextAuditAt = 0;
  #nextListingAt = 0;
  #hasRun = false;
  #isRestored = false;

  constructor(deps: ArchiveDeps, source: GroupSource, log: Log) {
    this.#deps = deps;
    this.#source = source;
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

  /** Ends when the signal fires. @param isOwnHistory whether the history is known to have this cluster's log. */
  async run(isOwnHistory: () => boolean): Promise<void> {
    const { report, schedule, signal } = this.#deps;
    for (let failures = 0; !signal.aborted; ) {
      const client = isOwnHistory() ? this.#source.client() : undefined;
      try {
        if (client !== undefined) await this.#step(client);
        failures = 0;
        if (!signal.aborted) report.set('groups', this.#problem());
      } catch (error) {
        failures++;
        if (!signal.aborted) report.set('groups', `gets no backup of the groups: ${errorMessage(error)}`);
        this.#firstRound.resolve();
      }
      const retry = { min: Math.min(schedule.logInterval, POLL_INTERVAL), max: checkIntervalOf(schedule) };
      await sleep(failures === 0 ? retry.min : backoff(retry, failures, Math.random), signal);
    }
  }

  async #step(client: RaftClient): Promise<void> {
    const { signal } = this.#deps;
    if (!this.#isRestored) {
      const { states } = await (await GroupCensus.open(client, signal)).restoreProgress();
      // A group that is being restored lacks members, and others do not exist yet.
      if (states.includes('pending')) return;
      this.#isRestored = true;
    }
    if (performance.now() >= this.#nextAuditAt) await this.#audit();
    await this.#noticeChanges();
    const due = [...this.#jobs].filter(([id, job]) => this.#isDue(id, job));
    if (due.length > 0) {
      const census = await GroupCensus.open(client, signal);
      // All marks come first, so that a slow backup hides no group.
      const stored: [GroupId, Job][] = [];
      await this.#forEach(due, async (id, job) => {
        if (await this.#examine(census, id, job)) stored.push([id, job]);
      });
      await this.#markListed(client);
      await this.#forEach(stored, (id, job) => this.#save(client, id, job));
    } else await this.#markListed(client);
    this.#hasRun = true;
    this.#firstRound.resolve();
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
    const names = [...this.#archived.groups.values()].flatMap(({ backups }) => backups.map(({ name }) => name));
    // A copy of the cluster whose `main` is idle has the same log, so only its groups show it.
    if (this.#auditedAt > this.#startedAt + HANDOVER && names.some((name) => !this.#known.has(name)))
      this.#foreignAt = startedAt;
    [this.#known, this.#auditedAt] = [new Set(names), startedAt];
    this.#nextAuditAt = performance.now() + Math.max(checkIntervalOf(schedule), pauseAfter(startedAt));
    for (const { ended, backups } of schedule.prune ? this.#archived.groups.values() : [])
      if (Date.now() - (ended ?? Infinity) > schedule.retentionTime)
        for (const { name } of backups.splice(0)) await archive.delete(name, signal);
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
      const date = Date.now();
      await archive.put(markName(history, id, type, date), [Buffer.from('\n')], signal);
      group[type] = date;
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
    const group = this.#of(id);
    const parts = saveGroup(client.group(id), { timeout: SNAPSHOT_TIMEOUT, signal });
    try {
      const first = await parts.next();
      const index = (group.backups[0]?.index ?? 0) + 1;
      // It is dated after the snapshot, so a restore to a date never gets a later write.
      const backup = newGroupBackup(history, id, { index, date: Date.now(), every: schedule.every });
      async function* bytes(): AsyncGenerator<Uint8Array, void> {
        for (let part = first; part.done !== true; part = await parts.next()) yield part.value.bytes;
      }
      this.#known.add(backup.name);
      await archive.put(backup.name, throttled(bytes(), signal), signal);
      await verifyBackupBytes(throttled(archive.get(backup.name, signal), signal)).catch(async (error: unknown) => {
        if (isDamage(error) && schedule.prune) await archive.delete(backup.name, signal);
        throw error;
      });
      group.backups.unshift(backup);
      if (schedule.prune) {
        const retained = retainedBackups(group.backups, backup, schedule, Date.now());
        for (const old of group.backups.toReversed())
          if (!retained.includes(old)) await archive.delete(old.name, signal);
        group.backups = retained;
      }
      Object.assign(job, { dueAt: Infinity, changedAt: undefined, attempts: 0, failure: undefined });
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
    if (!isRestoreComplete((await census.restoreProgress()).states)) return;
    // A new node may lead before it has copied the names.
    if ((await census.names()).some((id) => !this.#jobs.has(id))) return;
    const date = Date.now();
    await archive.put(listedName(history, date), [Buffer.from('\n')], signal);
    this.#archived.listed = date;
  }

  async #forEach(jobs: readonly [GroupId, Job][], work: (id: GroupId, job: Job) => Promise<void>): Promise<void> {
    const { report, signal } = this.#deps;
    // Those that have failed come last, because each may take a timeout.
    const queue = jobs.toSorted(([, a], [, b]) => Number(a.failure !== undefined) - Number(b.failure !== undefined));
    const next = queue.values();
    const worker = async (): Promise<void> => {
      for (const [id, job] of next) {
        const since = performance.now();
        if (signal.aborted) return;
        await work(id, job).catch((err: unknown) => {
          if (signal.aborted) return;
          if (job.failure === undefined) this.#log.warn({ group: id, err }, 'the group cannot be saved for a backup');
          job.failure ??= { since };
          this.#retryLater(job, MAX_RETRY);
          report.set('groups', this.#problem());
        });
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, worker));
  }

  #retryLater(job: Job, max: number): void {
    job.dueAt = performance.now() + backoff({ min: Math.min(POLL_INTERVAL, max), max }, ++job.attempts, Math.random);
  }

  /** It quotes no error, because that of a snapshot may have data of the app. */
  #problem(): string | undefined {
    const now = performance.now();
    const isLate = (id: GroupId): boolean => now - this.#startedAt > BACKUP_DELAY && this.#isOld(id, BACKUP_DELAY);
    const failing = [...this.#jobs].flatMap(([id, { failure, isStored, changedAt }]) =>
      now - (failure?.since ?? now) > GRACE || (isStored && changedAt === undefined && isLate(id)) ? id : [],
    );
    if (now - this.#foreignAt < this.#deps.schedule.every)
      return 'gets backups of these groups from a copy of this cluster too: stop it, or give it another archive';
    if (failing.length === 0) return undefined;
    return `gets no backup of ${groupsText(failing)}, and keeps the last: read the log, or end a lost one by deleteGroup`;
  }
}
