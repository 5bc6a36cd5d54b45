/*
 * Restores the groups of a backup, after `main`. Each step can be repeated after a crash. These rules hold:
 *
 * 1. No group is restored before every node has stored the list of the backup's groups. So the loss of the disk with
 *    the backup hides no group.
 * 2. A group begins with all its intended voters, as one of `createGroup` does: see rule 8 of `decide.ts`.
 * 3. If the node with the backup is no intended voter, it is one more at first. Its leave needs the role admin.
 * 4. That node deletes the file of a group only when all members have the data.
 * 5. A node records a complete restore only if it, or another node, has seen each group serve. Otherwise it records the
 *    groups that do not, and keeps checking them.
 * 6. What keeps a node from going on is in its report, so that `status` and `init --from` show it.
 */
import { createReadStream } from 'node:fs';
import type { Log } from '@lolraft/node';
import {
  hasAllGroups,
  ONLY_MAIN,
  type RestoreRecord,
  restoreProgressOf,
  type StagedGroups,
} from '@lolraft/node/internal';
import type { RaftClient } from '@lolraft/raft-client';
import {
  DEFAULT_GROUP,
  type GroupId,
  RaftError,
  type RaftHost,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import {
  backoff,
  errorMessage,
  type GroupsContents,
  hostOfReplica,
  readResourceHeader,
  Semaphore,
  waitFor,
  forEachLimited,
} from '@lolraft/raft-core/internal';
import { isDeleted, newestMembership } from './decide.js';
import { mainMembership, type Membership, type Report } from './report.js';
import { otherStores } from './reservation-fetcher.js';
import { deletionMarkOf, type Reservations } from './reservations.js';
import { MAY_LACK_GROUPS, type RestoreGate, STILL_RESTORING } from './restore-gate.js';
import { fetchBackupContents } from './service.js';
import type { Survey } from './survey.js';

/** Groups that are handled at a time. Most of them wait for their first election. */
const CONCURRENCY = 48;
/** Files that are read at a time, each by an instance of the app. */
const CONCURRENT_IMPORTS = 8;
/** Milliseconds between two rounds, and between two checks whether the members of a group have its data. */
const RETRY = { min: 50, max: 1_000 };
const POLL = { min: 100, max: 500 };
/** Milliseconds between two checks of the groups that do not serve. */
const RECHECK_INTERVAL = 3_000;
/** Milliseconds for which one round waits for the members of a group. */
const ROUND_TIMEOUT = 10_000;

export interface RestorerDeps {
  readonly host: RaftHost;
  readonly client: RaftClient;
  readonly staged: StagedGroups;
  readonly gate: RestoreGate;
  readonly reservations: Reservations;
  readonly survey: (id: GroupId) => Promise<Survey>;
  /** Creates the group from the file, unless its name is used. */
  readonly create: (id: GroupId, file: string, members: readonly string[]) => Promise<unknown>;
  readonly leave: (id: GroupId) => Promise<void>;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/**
 * The former voters that the cluster has, and other voters of `main` in place of the rest.
 * @param position spreads the groups over those.
 */
export function membersAfterRestore(
  former: readonly string[],
  { members }: Membership,
  position: number,
): Membership['members'] {
  const kept = members.filter(({ id }) => former.includes(id));
  const others = members.filter((member) => member.role !== 'learner' && !kept.includes(member));
  const start = position % Math.max(1, others.length);
  return [...kept, ...others.slice(start), ...others.slice(0, start)].slice(0, Math.max(1, former.length));
}

/** Whether the group serves, or its users have ended it since. */
function isRestored(reports: readonly Report[]): boolean {
  const has = (state: Report['state']): boolean => reports.some((report) => report.state === state);
  return reports.some(({ serves }) => serves === true) || isDeleted(reports) || (has('removed') && !has('stored'));
}

/** The nodes of the group's members that lack its first entry. */
function nodesWithoutData(reports: readonly Report[]): string[] {
  const hasData = ({ state, membership }: Report): boolean => state === 'removed' || (membership?.index ?? 0) > 0;
  return (newestMembership(reports)?.members ?? [])
    .map(({ id }): string => hostOfReplica(id))
    .filter((node) => !reports.some((report) => report.node === node && hasData(report)));
}

export class GroupRestorer {
  readonly #deps: RestorerDeps;
  readonly #imports = new Semaphore(CONCURRENT_IMPORTS);
  /** The last error that was logged for each group. */
  readonly #logged = new Map<GroupId, string>();

  constructor(deps: RestorerDeps) {
    this.#deps = deps;
  }

  /** Runs rounds of the restore until this node has nothing more to do, or the signal fires. Never rejects. */
  async run(): Promise<void> {
    const { gate, signal } = this.#deps;
    for (let rounds = 1; !signal.aborted; rounds++) {
      try {
        if (await this.#round()) break;
      } catch (error) {
        this.#noteFailure(DEFAULT_GROUP, error);
      }
      const pause = gate.lost.length > 0 ? RECHECK_INTERVAL : backoff(RETRY, rounds, Math.random);
      await waitFor(systemClock(), pause, signal);
    }
    gate.obstacles.clear();
  }

  /** Records the restore as complete, because the operator gives up the missing groups. @throws {RaftError} */
  async declareComplete(): Promise<void> {
    const { gate } = this.#deps;
    if (gate.isRestored === false) return;
    const record = await gate.read();
    if (gate.isRestored === undefined || record?.state === 'pending')
      throw new UnavailableError(`${STILL_RESTORING}: repeat this when it has ended`, 'not_applied');
    await gate.write({ ...record, state: 'complete' });
  }

  /** Runs one round of the restore. @returns whether it was the last. */
  async #round(): Promise<boolean> {
    const { host, gate, survey } = this.#deps;
    const record = await gate.read();
    if (record === undefined || record.state === 'complete') return true;
    if (record.state === 'partial' && gate.lost.length === 0) return true;
    if (gate.isRestored === undefined) return false;
    if (!gate.isRestored) {
      await gate.write(undefined);
      return true;
    }
    const { reports, incomplete } = await survey(DEFAULT_GROUP);
    if (incomplete !== undefined) {
      if (gate.seen === 'restoring') gate.seen = undefined;
      gate.obstacles.set(DEFAULT_GROUP, { text: incomplete, isDenied: false });
      return false;
    }
    gate.obstacles.delete(DEFAULT_GROUP);
    if (record.state !== 'pending') return await this.#follow(record, reports);
    const lacksList = reports.some(({ restore, backup }) => restore === 'unknown' && backup === undefined);
    // With the option `restore`, several nodes have the backup. They take turns.
    const isFirst = !reports.some(({ node, restore }) => restore === 'pending' && node < host.id);
    if (isFirst && !lacksList) await this.#restoreAll(record.contents ?? ONLY_MAIN);
    return false;
  }

  /** The round of a node that has no files to restore. @returns whether it was the last. */
  async #follow(record: RestoreRecord, reports: readonly Report[]): Promise<boolean> {
    const { gate } = this.#deps;
    const { state, isEndRecorded, backup } = restoreProgressOf(reports);
    if (state === 'pending') gate.seen = 'restoring';
    const contents = record.contents ?? (await this.#copyContents(reports));
    if (state === 'pending') return false;
    if (isEndRecorded) {
      await gate.write({ state: 'complete', contents, lost: backup?.lost });
      return true;
    }
    if (contents !== undefined) {
      await this.#conclude(contents, record.lost ?? backup?.lost ?? contents.saved);
      return false;
    }
    gate.seen = 'nothing';
    if (state !== 'complete') return false;
    await gate.write(undefined);
    return true;
  }

  /** Copies the list of the backup's groups from another node. Undefined if no node has the list. */
  async #copyContents(reports: readonly Report[]): Promise<GroupsContents | undefined> {
    const { host, client, gate, signal } = this.#deps;
    const source = otherStores(host).find(({ store }) => reports.some((each) => each.store === store && each.backup));
    if (source === undefined) return undefined;
    const contents = await fetchBackupContents(client, source, signal);
    await this.#reserveEnded(contents);
    await gate.write({ state: 'unknown', contents });
    return contents;
  }

  #reserveEnded({ ended }: GroupsContents): Promise<void> {
    return this.#deps.reservations.add(ended.map(deletionMarkOf));
  }

  /** Records the result of the restore, by rule 5. @param unconfirmed the groups that no node has seen serve. */
  async #conclude(contents: GroupsContents, unconfirmed: readonly GroupId[]): Promise<void> {
    const { gate, survey, log, signal } = this.#deps;
    const remaining = new Set(unconfirmed);
    await forEachLimited(unconfirmed, CONCURRENCY, (id) =>
      this.#attempt(id, async () => {
        if (isRestored((await survey(id)).reports)) remaining.delete(id);
        return undefined;
      }),
    );
    const lost = [...remaining];
    if (signal.aborted || (lost.length > 0 && lost.length === gate.lost.length)) return;
    const isComplete = lost.length === 0 && hasAllGroups(contents);
    await gate.write({ state: isComplete ? 'complete' : 'partial', contents, lost });
    if (lost.length === 0 && !isComplete) log.warn({}, gate.problem() ?? MAY_LACK_GROUPS);
  }

  async #restoreAll(contents: GroupsContents): Promise<void> {
    const { gate, staged } = this.#deps;
    await this.#reserveEnded(contents);
    await forEachLimited(contents.saved, CONCURRENCY, async (id, position) => {
      if (!gate.unrestored.has(id)) return;
      await this.#attempt(id, async () => {
        const obstacle = await this.#restore(id, position);
        if (obstacle !== undefined) return obstacle;
        await staged.drop(id);
        gate.unrestored.delete(id);
        return undefined;
      });
    });
    if (gate.unrestored.size === 0) await this.#conclude(contents, contents.saved);
  }

  /** Restores one group from its staged file. @returns what the group still waits for. */
  async #restore(id: GroupId, position: number): Promise<string | undefined> {
    const { host, staged, reservations, survey, create, leave, signal } = this.#deps;
    const file = staged.fileOf(id);
    const { voters } = (await readResourceHeader(createReadStream(file))).configuration;
    const former = voters.map((voter) => hostOfReplica(voter.id));
    const intended = membersAfterRestore(former, mainMembership(host), position).map((member) => member.id);
    const release = await this.#imports.take(signal);
    await create(id, file, [...new Set([...intended, host.id])]).finally(release);
    const isOwn = (await reservations.storesOf(id)).includes(host.storeId);
    const isHere = (): boolean => (host.findGroup(id)?.state ?? 'removing') !== 'removing';
    const deadline = performance.now() + ROUND_TIMEOUT;
    // The wait is skipped if another node has restored the group, this node has left it, or it is deleted.
    for (let checks = 1; isOwn && isHere(); checks++) {
      await waitFor(systemClock(), backoff(POLL, checks, Math.random), signal);
      const { reports } = await survey(id);
      const behind = nodesWithoutData(reports);
      if (isRestored(reports) && behind.length === 0) {
        if (!intended.includes(host.id)) await leave(id);
        break;
      }
      if (signal.aborted || performance.now() > deadline)
        return `group ${id} waits for ${behind.length === 0 ? 'a leader' : behind.join(', ')}`;
    }
    return undefined;
  }

  /** Runs a step for a group, and notes its failure, or the obstacle that it returns. Never rejects. */
  async #attempt(id: GroupId, step: () => Promise<string | undefined>): Promise<void> {
    const { gate, signal } = this.#deps;
    if (signal.aborted) return;
    try {
      const text = await step();
      if (typeof text === 'string') gate.obstacles.set(id, { text, isDenied: false });
      else gate.obstacles.delete(id);
    } catch (error) {
      this.#noteFailure(id, error);
    }
  }

  /** Records a failed step as an obstacle. Only the log gets the error's message, which may quote data of the app. */
  #noteFailure(id: GroupId, err: unknown): void {
    const { host, gate, log, signal } = this.#deps;
    if (signal.aborted) return;
    const isDenied = err instanceof RaftError && ['PERMISSION_DENIED', 'UNAUTHENTICATED'].includes(err.code);
    const text = isDenied
      ? `${host.id} lacks the rights to restore group ${id} (${err.code}): give the nodes a credential with the role ` +
        'admin, and restart them. The restore then goes on'
      : `a step for group ${id} has failed: read the log of ${host.id}`;
    gate.obstacles.set(id, { text, isDenied });
    if (this.#logged.get(id) === errorMessage(err)) return;
    this.#logged.set(id, errorMessage(err));
    log.error({ group: id, err }, 'a step of the restore has failed on this node, which keeps trying');
  }
}
