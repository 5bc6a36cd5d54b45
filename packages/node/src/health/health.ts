import { withAdvice } from '@lolraft/raft-client/internal';
import {
  AppFailedError,
  ClosedError,
  CorruptionError,
  type GroupId,
  RaftError,
  type RaftGroup,
  type RaftHost,
  StorageFailedError,
} from '@lolraft/raft-core';
import { warnOfUnknownOptions, type FailedCheck, failedChecks } from '@lolraft/raft-core/internal';
import { ApplyLag } from './apply-lag.js';
import { type Barrier, CatchUp } from './catch-up.js';
import { type Check, type CheckResult, isPassed } from './check.js';
import { optionalGroupResults } from './optional-groups.js';
import { type CheckedGroup, type Placement, placementResults } from './placement.js';

export interface HealthOptions {
  /** The app's checks, in addition to the host's. A failed `live` check means that a restart helps. */
  readonly live?: readonly Check[];
  readonly ready?: readonly Check[];
  /** Warnings, listed with the `ready` checks. A failed one needs attention but does not affect readiness. */
  readonly notes?: readonly Check[];
  /** Milliseconds that the app may take to apply a committed entry. Default: 5,000. */
  readonly maxApplyLag?: number;
}

interface Watched {
  readonly group: RaftGroup;
  readonly catchUp: CatchUp;
  readonly lag: ApplyLag;
}

const DEFAULT_MAX_APPLY_LAG = 5_000;

const ok = (name: string): CheckResult => ({ name, problem: undefined });

/**
 * The liveness and readiness of a server. It is created before the host, so that a server can report that it is still
 * discovering its cluster.
 */
export class Health implements Disposable {
  readonly #options: HealthOptions;
  readonly #watched = new Map<GroupId, Watched>();
  #host: RaftHost | undefined;
  #placement: Placement | undefined;
  #unwatch: (() => void) | undefined;
  #isDraining = false;
  /** @internal If set before `attach`, only these groups decide about liveness and readiness. Others give warnings. */
  requiredGroups: readonly string[] | undefined;

  constructor(options: HealthOptions = {}) {
    warnOfUnknownOptions('Health', options, { live: true, ready: true, notes: true, maxApplyLag: true });
    this.#options = options;
  }

  /** Watches a host, once, from its start on. Without a `placement`, the host is ready only if all its groups are. */
  attach(host: RaftHost, barrier: Barrier, placement?: Placement): void {
    this.#host = host;
    this.#placement = placement;
    const limit = this.#options.maxApplyLag ?? DEFAULT_MAX_APPLY_LAG;
    const watch = (id: GroupId, group: RaftGroup): void => {
      if (!this.#isRequired(id)) return;
      this.#watched.set(id, { group, catchUp: new CatchUp(group, barrier), lag: new ApplyLag(limit) });
    };
    for (const [id, group] of host.groups) watch(id, group);
    const unsubscribers = [
      host.events.on('state', ({ group }) => {
        this.#watched.get(group)?.catchUp.checkLeader();
      }),
      host.events.on('repaired', ({ group }) => this.#watched.get(group)?.catchUp.awaitComparison()),
      // A group that is stopped on purpose does not make the host unhealthy.
      host.events.on('groupChanged', ({ group: id, change }) => {
        this.#watched.get(id)?.catchUp.stop();
        this.#watched.delete(id);
        if (change === 'started') watch(id, host.group(id));
      }),
    ];
    this.#unwatch = () => {
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
  }

  #isRequired(group: GroupId): boolean {
    return this.requiredGroups?.includes(group) ?? true;
  }

  /** Reports the server as not ready from now on, because it is shutting down. */
  drain(): void {
    this.#isDraining = true;
  }

  /** The liveness checks. If one fails, the process needs a restart. */
  live(): CheckResult[] {
    const failures = [...this.#watched.values()].map(({ group }) => group.failure);
    const storage = failures.find(isStorageFailure);
    return [
      // A response proves that the event loop runs.
      ok('event-loop'),
      { name: 'storage', problem: storage && failureText(storage) },
      ...(failures.some(isLostApp) ? [{ name: 'app', problem: 'the app is lost: read why in the log' }] : []),
      ...runChecks(this.#options.live),
    ];
  }

  /** The readiness checks: this node knows a leader for each of its groups, and has caught up with that leader. */
  ready(): CheckResult[] {
    const warnings = this.#notes().map((note) => ({
      name: note.name,
      problem: failedChecks([note])[0]?.text,
      isNote: true,
    }));
    const ready = runChecks(this.#options.ready);
    // A note that says "ok" would contradict a failed check of that kind.
    const failed = this.#options.ready?.filter((_, i) => ready[i]?.problem !== undefined) ?? [];
    const notes = warnings.filter(
      ({ name, problem }) => problem !== undefined || failed.every(({ kind }) => kind !== name),
    );
    const optional = [...(this.#host?.groups.values() ?? [])].filter(({ id }) => !this.#isRequired(id));
    return [
      ...this.#hostResults(),
      ...optionalGroupResults(optional.map((group) => group.status())),
      ...ready,
      ...notes,
    ];
  }

  /** @internal Whether `ready` passes. It runs no note, and a check that throws has failed. */
  isReady(): boolean {
    return isPassed(this.#hostResults()) && failedChecks(this.#options.ready ?? []).length === 0;
  }

  /** The readiness checks apart from the app's. */
  #hostResults(): CheckResult[] {
    const checks = [this.#shutdownResult(), { name: 'started', problem: this.#startProblem() }];
    const groups = new Map([...this.#watched].map(([id, watched]) => [id, checkGroup(id, watched)]));
    const groupResults =
      this.#placement === undefined
        ? [...groups.values()].flatMap(({ own, shared }) => [...own, ...shared])
        : placementResults(this.#placement, groups);
    return [...checks, ...groupResults];
  }

  /** @internal The failed checks that are about no group. A survey covers the others. */
  failedChecks(): FailedCheck[] {
    const { live = [], ready = [] } = this.#options;
    const shutdown = { name: 'shutdown', kind: 'shutdown', problem: () => this.#shutdownResult().problem };
    const placement = { name: 'placement', kind: 'notMember', problem: () => this.#placement?.problem?.() };
    const errors = failedChecks([shutdown, placement, ...live, ...ready]);
    return [...errors.map((check): FailedCheck => ({ ...check, severity: 'error' })), ...failedChecks(this.#notes())];
  }

  /** The notes that are no readiness checks, so that a check of both kinds is listed only once. */
  #notes(): Check[] {
    const { ready = [], notes = [] } = this.#options;
    return notes.filter((note) => !ready.includes(note));
  }

  #shutdownResult(): CheckResult {
    return { name: 'shutdown', problem: this.#isDraining ? 'the server is shutting down' : undefined };
  }

  #startProblem(): string | undefined {
    if (this.#host === undefined) return 'the node has not started yet';
    const isClosed = [...this.#watched.values()].some(({ group }) => group.failure instanceof ClosedError);
    return isClosed ? 'the node is closed' : undefined;
  }

  [Symbol.dispose](): void {
    this.#unwatch?.();
    for (const { catchUp } of this.#watched.values()) catchUp.stop();
  }
}

/** Describes a failure, but hides an app's error: it may quote data, and readers of a health check need no token. */
function failureText(failure: Error): string {
  return failure instanceof AppFailedError ? 'the app has failed: read why in the log' : withAdvice(failure);
}

/** Whether storage or the app's own files failed. A restart repeats a write, and gets damaged files from a peer. */
function isStorageFailure(failure: Error | undefined): boolean {
  if (!(failure instanceof AppFailedError)) return failure instanceof StorageFailedError;
  return failure.cause instanceof StorageFailedError || failure.cause instanceof CorruptionError;
}

/** Whether an app in another process has become unavailable. A restart of the node gets a new one. */
function isLostApp(failure: Error | undefined): boolean {
  return (
    failure instanceof AppFailedError && failure.cause instanceof RaftError && failure.cause.code === 'UNAVAILABLE'
  );
}

function runChecks(checks: readonly Check[] = []): CheckResult[] {
  return checks.map((check) => ({ name: check.name, problem: check.problem() }));
}

function checkGroup(id: GroupId, { group, catchUp, lag }: Watched): CheckedGroup {
  const status = group.status();
  const { leader, appliedIndex, commitIndex, membership, divergence } = status;
  const result = (check: string, problem: string | undefined): CheckResult => ({
    name: `group/${id}/${check}`,
    problem,
  });
  const leaderProblem =
    leader !== undefined
      ? undefined
      : membership.members.length === 0
        ? 'the node is waiting to be added'
        : 'no leader is known';
  const lagProblem = lag.problem(performance.now(), appliedIndex, commitIndex);
  const applyProblem = catchUp.isDone ? lagProblem : 'the node is not known to have what the leader had committed';
  const own = [result('running', group.failure && failureText(group.failure))];
  // A replica that continues to serve stays ready, because all nodes may report the same divergence.
  if (divergence !== undefined)
    own.push({ ...result('replica', withAdvice(divergence.message)), isNote: !divergence.repairing });
  else if (catchUp.awaitsComparison) own.push(result('replica', 'its first results are not compared yet'));
  return { status, own, shared: [result('leader', leaderProblem), result('applied', applyProblem)] };
}
