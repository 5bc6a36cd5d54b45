import { setMaxListeners } from 'node:events';
import type { Log } from '@lolraft/node';
import type { StagedGroups } from '@lolraft/node/internal';
import type { RaftClient } from '@lolraft/raft-client';
import {
  AbortedError,
  ClosedError,
  DeadlineExceededError,
  DEFAULT_GROUP,
  type GroupId,
  groupId,
  GroupNotFoundError,
  type MemberOption,
  type MountedService,
  type RaftGroup,
  type RaftHost,
  type RestoreSource,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import {
  because,
  backoff,
  errorMessage,
  linkSignal,
  raceAbort,
  waitAtMost,
  waitFor,
} from '@lolraft/raft-core/internal';
import { Admission } from './admission.js';
import { type Attempt, ReplicaCreator, type Request } from './creator.js';
import { isDeleted, isUnknown } from './decide.js';
import { deleteGroup, DeletionWatcher } from './deletions.js';
import { join, leave, type MoveDeps } from './moves.js';
import { checkGroupName } from './names.js';
import { readChangeOptions, readCreateOptions } from './options.js';
import type { Replicas } from './replicas.js';
import { ReservationFetcher } from './reservation-fetcher.js';
import type { Reservations } from './reservations.js';
import { RestoreGate } from './restore-gate.js';
import { GroupRestorer } from './restorer.js';
import { groupsService } from './service.js';
import { mainMembership, type ReportDeps, serves } from './report.js';

/** Default timeouts in milliseconds, as those of a client's calls and of its membership changes. */
const CREATE_TIMEOUT = 10_000;
const MOVE_TIMEOUT = 600_000;
/** Milliseconds between two attempts to create a replica. */
const RETRY = { min: 20, max: 1_000 };
const RETRY_AFTER_ERROR = { min: 200, max: 10_000 };
/** Milliseconds after which a node logs why it still lacks a replica. */
const WARNING_DELAY = 5_000;
/** Milliseconds for which a node ignores the messages of a group that does not list it. */
const REPORT_INTERVAL = 3_000;
/** Milliseconds for which the response to a deletion waits for the end of the replica. */
const END_WAIT = 1_000;
const BLOCKED = 'the function app, or an earlier call for a group, has not returned';

interface GroupsDeps {
  readonly host: RaftHost;
  readonly replicas: Replicas;
  readonly reservations: Reservations;
  readonly staged: StagedGroups;
  /** The option `groups`. */
  readonly named: readonly string[];
  /** The option `timeout`. */
  readonly timeout: number | undefined;
  readonly openBackup: (id: GroupId, file: string, signal: AbortSignal) => Promise<RestoreSource>;
  readonly log: Log;
}

type Wait = Exclude<Attempt, boolean>;

interface Running {
  readonly client: RaftClient;
  readonly creator: ReplicaCreator;
  readonly restorer: GroupRestorer;
}

/**
 * The operations of a node on its groups beside `main`. It runs one on a group at a time, repeats attempts, and ends
 * all of them when the node closes. Construct it before the host listens, so that it misses no `groupMissing` event.
 */
export class Groups {
  readonly service: MountedService;
  readonly #deps: GroupsDeps;
  readonly #clock = systemClock();
  readonly #closing = new AbortController();
  readonly #fetcher: ReservationFetcher;
  readonly #watcher: DeletionWatcher;
  readonly #reportDeps: ReportDeps;
  /** The running deletions of replicas, by group. */
  readonly #ending = new Map<GroupId, Promise<void>>();
  /** The running joins and leaves. The deletion of their group ends them, because they would wait for its leader. */
  readonly #moves = new Set<{ readonly id: GroupId; readonly deleted: AbortController }>();
  /** The tail of each group's queue of operations. */
  readonly #queues = new Map<GroupId, Promise<unknown>>();
  /** The groups of the option whose first attempt has not ended. Clients wait for them. */
  readonly #starting: Set<GroupId>;
  /** The groups that the node is trying to create, because a peer has sent a message for them. */
  readonly #reported = new Set<GroupId>();
  readonly #admission: Admission;
  #restoring: Promise<void> | undefined;
  #running: Running | undefined;

  constructor(deps: GroupsDeps) {
    const { host, named } = deps;
    this.#deps = deps;
    this.#fetcher = new ReservationFetcher({ ...deps, signal: this.#closing.signal });
    this.#watcher = new DeletionWatcher({ ...deps, sweep: () => this.#sweep(), signal: this.#closing.signal });
    const gate = new RestoreGate(deps.staged, () => mainMembership(host).index);
    this.#reportDeps = { ...deps, gate, fetcher: this.#fetcher, attempts: new Map() };
    this.#starting = new Set(named.map(groupId));
    setMaxListeners(0, this.#closing.signal);
    this.#admission = new Admission(host);
    host.events.on('groupMissing', ({ group, state }) => {
      if (state !== undefined || this.#reported.has(group)) return;
      this.#reported.add(group);
      if (this.#running !== undefined) void this.#createInBackground(group, 'message');
    });
    this.service = {
      ...groupsService(
        this.#reportDeps,
        (id) => waitAtMost(this.#clock, this.#end(id), END_WAIT),
        () => this.#requireRunning().restorer.declareComplete(),
      ),
      isStarting: () =>
        this.#running === undefined || this.#starting.size > 0 || deps.replicas.isStarting || gate.isRestoring,
      isGroupDeleted: (id) => deps.reservations.isDeleted(id),
    };
  }

  /** The node's own client. Undefined while the node starts. */
  get client(): RaftClient | undefined {
    return this.#running?.client;
  }

  get restore(): Pick<RestoreGate, 'problem' | 'severity'> {
    return this.#reportDeps.gate;
  }

  /** Describes each known group for the continuous backup: see `GroupSource.names`. */
  async describeAll(): Promise<Map<GroupId, string>> {
    const { host, reservations } = this.#deps;
    const deleted = await reservations.deleted();
    const describe = (id: GroupId): string => {
      if (deleted.has(id)) return 'deleted';
      const configuration = host.groups.get(id)?.configuration;
      if (configuration === undefined) return host.removedReplica(id) === undefined ? '' : 'removed';
      return `${configuration.voters.map((voter) => voter.id).join()} ${configuration.appVersion ?? 0}`;
    };
    return new Map((await reservations.names()).map((id) => [id, describe(id)]));
  }

  async startStored(): Promise<void> {
    await this.#reportDeps.gate.read();
    await this.#deps.replicas.startStored((id, error) => void this.#startInBackground(id, error));
  }

  /** Repeats a failed start until the replica runs or is removed. It logs each error that differs from the last. */
  async #startInBackground(id: GroupId, firstError: unknown): Promise<void> {
    const { replicas, log } = this.#deps;
    const { signal } = this.#closing;
    const isStopped = (): boolean => !signal.aborted && replicas.find(id)?.state === 'stopped';
    let logged: string | undefined;
    const report = (err: unknown): void => {
      if (!isStopped() || errorMessage(err) === logged) return;
      logged = errorMessage(err);
      log.error({ group: id, err }, 'the group cannot start on this node, which keeps trying');
    };
    const attempt = async (): Promise<void> => {
      const group = replicas.find(id);
      if (group?.state === 'stopped' && (await replicas.prepare(id, group.replica, signal)))
        await replicas.start(group);
    };
    report(firstError);
    for (let failures = 1; isStopped(); failures++) {
      await waitFor(this.#clock, backoff(RETRY_AFTER_ERROR, failures, Math.random), signal);
      if (this.#running !== undefined) await this.#enqueue(id, signal, attempt).catch(report);
    }
  }

  /** Starts background work. Call it once stored groups have started. It awaits no peer, as peers may start later. */
  begin(client: RaftClient, initialMembers: readonly MemberOption[]): void {
    const creator = new ReplicaCreator({
      ...this.#deps,
      ...this.#reportDeps,
      admission: this.#admission,
      clock: this.#clock,
      client,
      initialMembers,
    });
    this.#fetcher.begin(client);
    const { signal } = this.#closing;
    const { gate } = this.#reportDeps;
    const restorer = new GroupRestorer({
      ...this.#deps,
      ...this.#reportDeps,
      client,
      signal,
      survey: (id) => creator.survey(id, signal),
      create: (id, restore, members) => {
        // A short wait is normal, as for the calls of `createGroup` on other nodes.
        const reportAt = this.#clock.now() + WARNING_DELAY;
        return this.#repeat(id, { type: 'restore', restore, members }, signal, ({ reason }) => {
          if (this.#clock.now() < reportAt) return;
          gate.obstacles.set(id, { text: `group ${id} waits, because ${reason}`, isDenied: false });
        });
      },
      leave: (id) => this.leave(id, undefined),
    });
    this.#running = { client, creator, restorer };
    this.#restoring = restorer.run();
    this.#watcher.begin(client);
    for (const id of this.#starting) void this.#createInBackground(id, 'option');
    for (const id of this.#reported) void this.#createInBackground(id, 'message');
  }

  /** Ends all waits for other nodes. */
  abort(): void {
    this.#closing.abort();
  }

  /** Ends all operations, and closes the instances of the app. Call it after the host has closed. */
  async close(): Promise<void> {
    this.abort();
    await Promise.all([...this.#queues.values(), this.#restoring, this.#fetcher.ended(), this.#watcher.ended()]);
    await this.#deps.replicas.close();
  }

  async create(name: string, input: unknown): Promise<boolean> {
    const id = checkGroupName(name);
    const { timeout = this.#deps.timeout, signal, ...request } = readCreateOptions(input, this.#warn);
    let reason = BLOCKED;
    const expired = new AbortController();
    const expire = (): void => {
      if (timeout === undefined && this.#extendsTimeout) timer = this.#clock.setTimer(CREATE_TIMEOUT, expire);
      else expired.abort();
    };
    let timer = this.#clock.setTimer(
      timeout ?? (request.restore === undefined ? CREATE_TIMEOUT : MOVE_TIMEOUT),
      expire,
    );
    try {
      return await this.#untilClosed(signal, async (surveySignal) => {
        const ended = AbortSignal.any([surveySignal, expired.signal]);
        const isHere = await this.#repeat(
          id,
          { type: 'call', ...request, surveySignal },
          ended,
          ({ reason: why, isOfRestore }) => {
            reason = isOfRestore === true ? why : `that needs all nodes, and ${why}`;
          },
        );
        // Until a majority has stored the group, it would not survive a stop of this node.
        const group = this.#deps.host.groups.get(id);
        reason = 'its other members have not created their replicas yet. Repeat the call, or read their logs';
        if (group !== undefined && request.restore !== undefined) {
          reason = 'no majority of its members has the data yet. They go on by themselves: see "raftctl status"';
          await this.#untilServing(group, ended);
        } else if (group?.status().membership.index === 0) await group.waitForLeader({ signal: ended });
        return isHere;
      });
    } catch (error) {
      if (!(error instanceof AbortedError) || !expired.signal.aborted) throw error;
      const isStored = this.#deps.replicas.find(id) !== undefined;
      const waiting = this.#running?.creator.waiting ?? 0;
      if (reason === BLOCKED && waiting > 0) reason = `${waiting} groups wait for their creation: repeat the call`;
      const message = `group ${id} is ${isStored ? 'stored, but not ready' : 'not created'}: ${reason}`;
      throw new UnavailableError(message, isStored ? 'unknown' : 'not_applied');
    } finally {
      timer.cancel();
    }
  }

  /** Waits until a restored group serves. A leader is not enough: blank replicas elect the node with the backup. */
  async #untilServing(group: RaftGroup, signal: AbortSignal): Promise<void> {
    for (let checks = 1; !serves(group.status()); checks++) {
      if (group.failure !== undefined) throw group.failure;
      if (signal.aborted) throw new AbortedError('unknown', signal.reason);
      await waitFor(this.#clock, backoff(RETRY, checks, Math.random), signal);
    }
  }

  /** Whether the default timeout restarts: initial members may start much later, or the queue of calls still moves. */
  get #extendsTimeout(): boolean {
    const movedAt = this.#running?.creator.queueMovedAt ?? -Infinity;
    return !this.#admission.hasSeenLeader || this.#clock.now() - movedAt < CREATE_TIMEOUT;
  }

  join(name: string, input: unknown): Promise<void> {
    return this.#move('joinGroup', join, name, input);
  }

  leave(name: string, input: unknown): Promise<void> {
    return this.#move('leaveGroup', leave, name, input);
  }

  async remove(name: string): Promise<void> {
    const id = checkGroupName(name);
    const { host, replicas } = this.#deps;
    await this.#untilClosed(undefined, (signal) =>
      this.#enqueue(id, signal, async ({ creator }) => {
        const isOwn = replicas.find(id) !== undefined || host.removedReplica(id) !== undefined;
        // A member may not have created its replica yet, and must not do so later.
        if (!isOwn && isUnknown(await creator.survey(id, signal))) throw new GroupNotFoundError(id);
        await replicas.remove(id);
      }),
    );
  }

  async delete(name: string, input: unknown): Promise<void> {
    const id = checkGroupName(name);
    const { timeout = this.#deps.timeout ?? CREATE_TIMEOUT, signal: callerSignal } = readChangeOptions(
      'deleteGroup',
      input,
      this.#warn,
    );
    const deadline = this.#clock.now() + timeout;
    await this.#untilClosed(callerSignal, async (signal) => {
      const { client, creator } = this.#requireRunning();
      let mayBeMarked = false;
      for (let failures = 1; ; failures++) {
        if (signal.aborted) throw new AbortedError(mayBeMarked ? 'unknown' : 'not_applied', signal.reason);
        try {
          await deleteGroup(
            { admission: this.#admission, ...this.#deps, client, signal },
            id,
            await creator.survey(id, signal),
          );
          return;
        } catch (error) {
          if (!(error instanceof UnavailableError)) throw error;
          mayBeMarked ||= (await this.#deps.reservations.deleted()).has(id) || error.outcome === 'unknown';
          if (this.#clock.now() >= deadline)
            throw mayBeMarked
              ? new UnavailableError(
                  `the deletion of group ${id} may have begun: repeat it. ${error.message}`,
                  'unknown',
                )
              : error;
        }
        await waitFor(this.#clock, backoff(RETRY, failures, Math.random), signal);
      }
    });
  }

  /** The names that this node knows to be taken, without `main`. Each is in one of the lists. */
  async names(): Promise<{ readonly used: GroupId[]; readonly deleted: GroupId[] }> {
    const { host, reservations } = this.#deps;
    const known = new Set([...(await reservations.names()), ...host.listGroups().map(({ id }) => id)]);
    const deleted = await reservations.deleted();
    const used = [...known].filter((id) => id !== DEFAULT_GROUP && !deleted.has(id));
    return { used: used.sort(), deleted: [...deleted].sort() };
  }

  /** Begins to delete each marked replica, also one that a running operation may yet create. */
  async #sweep(): Promise<void> {
    const { host, reservations } = this.#deps;
    const present = new Set([...host.listGroups().map(({ id }) => id), ...this.#queues.keys()]);
    present.delete(DEFAULT_GROUP);
    if (present.size === 0) return;
    for (const id of present.intersection(await reservations.deleted())) void this.#end(id);
  }

  /** Deletes the replica of a marked group. It logs a failure, and the next sweep tries again. */
  #end(id: GroupId): Promise<void> {
    const { replicas, log } = this.#deps;
    const { signal } = this.#closing;
    for (const move of this.#moves) if (move.id === id) move.deleted.abort();
    // `begin` starts a sweep.
    if (this.#running === undefined) return Promise.resolve();
    const remove = async (): Promise<void> => {
      const isStored = replicas.find(id) !== undefined;
      await replicas.remove(id);
      if (isStored) log.info({ group: id }, 'the group is deleted');
    };
    const ending =
      this.#ending.get(id) ??
      this.#enqueue(id, signal, remove)
        .catch((err: unknown) => {
          if (!signal.aborted) log.error({ group: id, err }, 'the replica is not deleted yet. The node keeps trying');
        })
        .finally(() => this.#ending.delete(id));
    this.#ending.set(id, ending);
    return ending;
  }

  async #move(
    what: string,
    move: (deps: MoveDeps, id: GroupId) => Promise<void>,
    name: string,
    input: unknown,
  ): Promise<void> {
    const id = checkGroupName(name);
    const { timeout = MOVE_TIMEOUT, signal: callerSignal } = readChangeOptions(what, input, this.#warn);
    const deadline = this.#clock.now() + timeout;
    const running = { id, deleted: new AbortController() };
    const call = (signal: AbortSignal): Promise<void> => {
      setMaxListeners(0, signal);
      const remaining = () => ({ signal, timeout: deadline - this.#clock.now() });
      const operation = async ({ client, creator }: Running, ended: AbortSignal): Promise<void> => {
        if ((await this.#deps.reservations.deleted()).has(id)) throw new GroupNotFoundError(id);
        // The client would search for a leader until the timeout, if one of its addresses is out of date.
        if (this.#deps.replicas.find(id) === undefined) {
          const { reports, incomplete } = await creator.survey(id, signal);
          if (isDeleted(reports) || (incomplete === undefined && reports.every(({ state }) => state !== 'stored')))
            throw new GroupNotFoundError(id);
        }
        await this.#admission.wait(remaining());
        await move({ ...this.#deps, client: client.group(id), remaining, ended }, id);
      };
      return this.#within(timeout, id, signal, (ended) => this.#enqueue(id, ended, (parts) => operation(parts, ended)));
    };
    this.#moves.add(running);
    try {
      await this.#untilClosed(callerSignal, (signal) => call(AbortSignal.any([signal, running.deleted.signal])));
    } catch (error) {
      throw running.deleted.signal.aborted ? new GroupNotFoundError(id) : error;
    } finally {
      this.#moves.delete(running);
    }
  }

  /** Ends the waits that have no timeout of their own: for the queue, and for the function `app`. */
  async #within<T>(
    timeout: number,
    id: GroupId,
    signal: AbortSignal,
    call: (ended: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const ended = new AbortController();
    setMaxListeners(0, ended.signal);
    const unlink = linkSignal(signal, ended);
    const timer = this.#clock.setTimer(timeout, () => ended.abort());
    try {
      return await call(ended.signal);
    } catch (error) {
      if (!(error instanceof AbortedError) || signal.aborted) throw error;
      throw new DeadlineExceededError('unknown', `in group ${id}, ${BLOCKED}`);
    } finally {
      timer.cancel();
      unlink();
    }
  }

  /** Creates this node's replica of a group, if it should have one. It repeats an attempt that has failed. */
  async #createInBackground(id: GroupId, type: 'option' | 'message'): Promise<void> {
    const { log } = this.#deps;
    const { signal } = this.#closing;
    let warnAt = this.#clock.now() + WARNING_DELAY;
    const onWait = ({ reason: why }: Wait): void => {
      if (this.#clock.now() < warnAt || !this.#admission.hasSeenLeader) return;
      warnAt = Infinity;
      log.warn({ group: id, why }, 'the group is not created yet');
    };
    for (let failures = 1; !signal.aborted; failures++)
      try {
        await this.#repeat(id, { type }, signal, onWait);
        break;
      } catch (err) {
        if (failures === 1 && !this.#closing.signal.aborted)
          log.error({ group: id, err }, 'the group cannot be created on this node, which keeps trying');
        if (type === 'option') this.#starting.delete(id);
        await waitFor(this.#clock, backoff(RETRY_AFTER_ERROR, failures, Math.random), signal);
      }
    if (type === 'option') this.#starting.delete(id);
    else await this.#awaitNextMessage(id);
  }

  /** The host reports a group once, but a message to a former member may come before the group adds this node again. */
  async #awaitNextMessage(id: GroupId): Promise<void> {
    const { host, replicas } = this.#deps;
    if (replicas.find(id) === undefined) await waitFor(this.#clock, REPORT_INTERVAL, this.#closing.signal);
    this.#reported.delete(id);
    host.reportAgain(id);
  }

  /** Repeats the attempt to create a replica until it has a result. @param onWait is called before each retry. */
  async #repeat(id: GroupId, request: Request, signal: AbortSignal, onWait: (wait: Wait) => void): Promise<boolean> {
    for (let failures = 1; ; failures++) {
      const result = await this.#enqueue(id, signal, ({ creator }) => creator.attempt(id, request, signal));
      if (typeof result === 'boolean') return result;
      onWait(result);
      await waitFor(this.#clock, backoff(RETRY, failures, Math.random), signal);
    }
  }

  /** Queues an operation on a group. An abort ends the wait in the queue; a running operation handles it by itself. */
  #enqueue<T>(id: GroupId, signal: AbortSignal, operation: (running: Running) => Promise<T>): Promise<T> {
    const before = this.#queues.get(id) ?? Promise.resolve();
    const done = raceAbort(before, signal).then(() => {
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      return operation(this.#requireRunning());
    });
    const tail: Promise<unknown> = Promise.allSettled([before, done]).then(
      () => this.#queues.get(id) === tail && this.#queues.delete(id),
    );
    this.#queues.set(id, tail);
    return done;
  }

  #requireRunning(): Running {
    if (this.#running !== undefined) return this.#running;
    throw because('STARTING', new UnavailableError('the node is starting', 'not_applied'));
  }

  /** Runs a call with a signal that also fires when the node closes. */
  async #untilClosed<T>(signal: AbortSignal | undefined, call: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const ended = new AbortController();
    setMaxListeners(0, ended.signal);
    const links = [linkSignal(signal, ended), linkSignal(this.#closing.signal, ended)];
    try {
      return await call(ended.signal);
    } catch (error) {
      if (error instanceof AbortedError && this.#closing.signal.aborted)
        throw new ClosedError('the node', error.outcome);
      // The error of a closed snapshot store says `not_applied`, although earlier steps of the call may have effects.
      if (error instanceof ClosedError && this.#closing.signal.aborted) throw new ClosedError('the node', 'unknown');
      throw error;
    } finally {
      for (const unlink of links) unlink();
    }
  }

  readonly #warn = (text: string): void => this.#deps.log.warn({}, text);
}
