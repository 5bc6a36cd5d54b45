import type { Log } from '@lolraft/node';
import { restoreProgressOf } from '@lolraft/node/internal';
import {
  AbortedError,
  type Clock,
  GroupExistsError,
  type GroupId,
  InvalidArgumentError,
  type MemberOption,
  type NewGroupOptions,
  RESTORE_GAP,
  type RestoreSource,
} from '@lolraft/raft-core';
import { Semaphore } from '@lolraft/raft-core/internal';
import { type Admission, NOT_ADMITTED } from './admission.js';
import { type Decision, decide, recordOf } from './decide.js';
import type { CreateGroupOptions } from './options.js';
import type { Replicas } from './replicas.js';
import { type Reservation, reservationOf } from './reservations.js';
import { mainMembership, type Membership, type ReportDeps, reportOf } from './report.js';
import { MAY_LACK_GROUPS, STILL_RESTORING } from './restore-gate.js';
import { type Survey, survey, type SurveyDeps } from './survey.js';

/** Surveys at a time. Sent at once, the requests for many groups would time out at a busy node, and be repeated. */
const CONCURRENT_SURVEYS = 16;
const NOT_A_MEMBER = 'the group does not exist yet, and only a call of createGroup on one of its members creates it';

/** Why a node is to get a replica. */
export type Request =
  /** A call of `createGroup`. Its timeout does not end a survey, so that its error can name the missing node. */
  | ({ readonly type: 'call'; readonly surveySignal: AbortSignal } & Pick<CreateGroupOptions, 'members' | 'restore'>)
  /** The backup of the cluster has the group. */
  | { readonly type: 'restore'; readonly restore: string; readonly members: readonly string[] }
  /** The option `groups` names the group. */
  | { readonly type: 'option' }
  /** A peer has sent a message for the group. A message never bootstraps a group. */
  | { readonly type: 'message' };

/** Whether this node has a replica, or why the attempt has to be repeated. */
export type Attempt = boolean | { readonly reason: string; readonly isOfRestore?: true };

interface CreatorDeps extends Omit<SurveyDeps, 'signal'>, ReportDeps {
  readonly admission: Admission;
  readonly clock: Clock;
  readonly replicas: Replicas;
  readonly openBackup: (id: GroupId, file: string, signal: AbortSignal) => Promise<RestoreSource>;
  readonly log: Log;
}

/** Creates the replicas of new groups, and those that a node lacks, by the rules of `decide.ts`. */
export class ReplicaCreator {
  /** When an attempt last got its result while others waited for their turn. */
  queueMovedAt = -Infinity;
  readonly #deps: CreatorDeps;
  readonly #surveys = new Semaphore(CONCURRENT_SURVEYS);
  #waiting = 0;

  constructor(deps: CreatorDeps) {
    this.#deps = deps;
  }

  /** The attempts that wait for their turn. */
  get waiting(): number {
    return this.#waiting;
  }

  /**
   * Tries once to create this node's replica. Only one attempt for a group may run at a time.
   * @throws {RaftError} or the error of the app's factory.
   */
  async attempt(id: GroupId, request: Request, signal: AbortSignal): Promise<Attempt> {
    const { host, replicas, attempts, reservations } = this.#deps;
    const { surveySignal = signal } = request.type === 'call' ? request : {};
    const members = 'members' in request ? request.members : undefined;
    const restore = 'restore' in request ? request.restore : undefined;
    const isDeleted = (await reservations.deleted()).has(id);
    if (isDeleted || replicas.find(id) !== undefined || host.removedReplica(id) !== undefined) {
      if (request.type === 'call' && restore !== undefined) throw usedNameError(id, restore);
      return !isDeleted && replicas.find(id) !== undefined;
    }
    const release = await this.#takeTurn(signal);
    const main = mainMembership(host);
    const restorer = restore !== undefined && host.id;
    const description = JSON.stringify([main.index, members && [...members].sort(), restorer]);
    if (request.type !== 'message') attempts.set(id, description);
    try {
      const own = await reportOf(this.#deps, id);
      const ask = (reservation?: Reservation): Promise<Survey> =>
        survey({ ...this.#deps, signal: surveySignal }, id, main, own, reservation);
      const found = await ask();
      const decision = decide(found, own);
      const mayWait = ['call', 'option'].includes(request.type) && !['member', 'deleted'].includes(decision.type);
      const progress = restoreProgressOf(found.reports);
      if (mayWait && progress.state === 'pending') {
        this.queueMovedAt = this.#deps.clock.now();
        return { reason: STILL_RESTORING, isOfRestore: true };
      }
      if (decision.type === 'wait') return decision;
      if (this.#waiting > 0) this.queueMovedAt = this.#deps.clock.now();
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      if (decision.type !== 'unused') {
        release();
        return await this.#follow(id, request, decision, signal);
      }
      const record = recordOf(initialMembersOf(main, members, restorer));
      if (!record.some((member) => member.id === host.id)) {
        if (restore !== undefined)
          throw new InvalidArgumentError(`members must have ${host.id}, which has the backup: call this on a member`);
        if (request.type === 'call') this.#deps.log.warn({ group: id }, NOT_A_MEMBER);
        return false;
      }
      if (request.type === 'message') return false;
      if (restore === undefined && main.index >= RESTORE_GAP) {
        if (progress.state !== 'complete') return { reason: MAY_LACK_GROUPS, isOfRestore: true };
        if (!progress.isEndRecorded && !this.#mayBeginAfterOlderRestore(id, request)) return false;
      }
      if (!this.#deps.admission.check()) return { reason: NOT_ADMITTED };
      const reservation = reservationOf(id, host.storeId);
      await reservations.add([reservation]);
      const { incomplete } = await ask(reservation);
      if (incomplete !== undefined) return { reason: incomplete };
      // A node that has joined meanwhile may have copied the reservations before this one.
      if (mainMembership(host).index !== main.index) return { reason: 'the members of main have changed' };
      // The user's code may hang, and must not keep other groups from their surveys.
      release();
      const source = restore === undefined ? undefined : await this.#deps.openBackup(id, restore, signal);
      return await this.#create(id, request, bootstrapOptions(record, source), signal);
    } finally {
      release();
      attempts.delete(id);
    }
  }

  /** What the nodes know of a group now. */
  async survey(id: GroupId, signal: AbortSignal): Promise<Survey> {
    const own = await reportOf(this.#deps, id);
    return await survey({ ...this.#deps, signal }, id, mainMembership(this.#deps.host), own);
  }

  async #takeTurn(signal: AbortSignal): Promise<() => void> {
    this.#waiting++;
    return await this.#surveys.take(signal).finally(() => this.#waiting--);
  }

  /** Acts on the decision for a name that is already used: creates a replica only if the group lists this node. */
  async #follow(id: GroupId, request: Request, decision: Decision, signal: AbortSignal): Promise<Attempt> {
    const { log } = this.#deps;
    if (request.type === 'call' && request.restore !== undefined) throw usedNameError(id, request.restore);
    if (decision.type === 'member') {
      const { record, replica } = decision;
      return await this.#create(
        id,
        request,
        record ? bootstrapOptions(record) : { initial: 'existing', replica },
        signal,
      );
    }
    if (decision.type === 'gone')
      log.warn({ group: id }, 'the nodes or disks that had this group have left. Its name stays used: choose another');
    return false;
  }

  /** 0.4.0 has restored only `main`, and recorded nothing. An empty group would take the name that its backup needs. */
  #mayBeginAfterOlderRestore(id: GroupId, request: Request): boolean {
    const text =
      request.type === 'option'
        ? 'so the option groups creates no group. Restore it by createGroup, or run "raftctl complete-restore"'
        : 'which has only main. This group begins empty';
    this.#deps.log.warn({ group: id }, `the cluster began with a backup, ${text}`);
    return request.type === 'call';
  }

  async #create(id: GroupId, request: Request, options: ReplicaOptions, signal: AbortSignal): Promise<Attempt> {
    const { replicas } = this.#deps;
    if (request.type !== 'call' && !(await replicas.prepare(id, options.replica, signal)))
      return { reason: 'the function app has not returned' };
    await replicas.create(id, options, signal);
    return true;
  }
}

type ReplicaOptions = Omit<NewGroupOptions, 'app'>;

function bootstrapOptions(members: readonly MemberOption[], restore?: RestoreSource): ReplicaOptions {
  return { initial: 'new', members, restore };
}

function usedNameError(id: GroupId, file: string): GroupExistsError {
  return new GroupExistsError(`the name ${id} is used in this cluster, so ${file} is not read: choose another name`);
}

/** @param restorer the node with the backup, which may be a learner of `main`. @throws {InvalidArgumentError} */
function initialMembersOf(
  { members }: Membership,
  ids: readonly string[] | undefined,
  restorer: string | false,
): Membership['members'] {
  if (ids === undefined)
    return members.filter(({ id, role }) => role === 'voter' || role === 'incoming' || id === restorer);
  const unknown = ids.find((id) => !members.some((member) => member.id === id));
  if (unknown !== undefined)
    throw new InvalidArgumentError(`members has ${unknown}, which is no node of this cluster: add it with raftctl`);
  return members.filter(({ id }) => ids.includes(id));
}
