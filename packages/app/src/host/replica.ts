import { setMaxListeners } from 'node:events';
import { type AppHost, type AppliedCommand, bytesCodec, type CodedApp, systemClock } from '@lolraft/raft-core';
import { onAbort, complete, type Stepwise } from '@lolraft/raft-core/internal';
import { Deploy } from '../changes/deploy.js';
import { LeaderEvaluator } from '../changes/evaluator.js';
import type { DeclaredApp } from '../declaration.js';
import { versionOf } from '../define-app.js';
import { errorStack } from '../errors.js';
import { inspectService } from '../inspect/inspect-service.js';
import { LiveQueries } from '../live/live-queries.js';
import { watchService } from '../live/watch-service.js';
import type { Engine, EngineOptions } from '../machine/engine.js';
import { Machine } from '../machine/machine.js';
import { memoryLimitOf, memoryUsedBy } from '../machine/memory.js';
import { DERIVED_IDS_SINCE, isMessage } from '../machine/messages.js';
import { digestIn } from '../machine/response.js';
import { type Guard, Runner } from '../machine/runner.js';
import { changedCommands, type Manifest } from '../manifest.js';
import { keyOrderOf } from '../state/stored-state.js';
import { type AppReport, type MemoryUse, sumTaskCounts } from '../status.js';
import { CommandReporter } from './command-reporter.js';
import { oldSpaceBytes } from '../guard/heap-size.js';
import { runLead } from './lead.js';
import type { AppClock, Leader } from './leader.js';
import { MemberWatch, type Sample } from './member-watch.js';
import { newDescription, runSameCode } from './members.js';
import { versionsInUse } from '../calls/needed-versions.js';
import { sourceWarnings } from '../calls/source-warnings.js';
import { Requests } from './requests.js';
import { Scheduler } from './scheduler.js';
import { countByList } from './task-reports.js';
import { Upgrader, warnOfOtherMigration } from '../calls/upgrade.js';
import type { Workers } from './workers.js';
import { BugReports } from '../guard/bug-reports.js';
import { CallLimits } from '../guard/call-limits.js';
import type { ErrorHook } from '../guard/error-hook.js';
import type { Incidents } from '../guard/incidents.js';
import { noticeService } from '../guard/notices.js';
import { expireKeys } from './expire-keys.js';

export interface ReplicaOptions extends EngineOptions {
  readonly workers: Workers;
  readonly clock?: AppClock | undefined;
  readonly guard?: Guard | undefined;
  readonly onError?: ErrorHook | undefined;
  /** Those of the node. Without them, calls have no limits, as a virtual clock needs it. */
  readonly incidents?: Incidents | undefined;
  /** The seed for the random numbers of commands. Random by default. */
  readonly seed?: string | undefined;
  /** Default: `oldSpaceBytes`. */
  readonly heapBytes?: number | undefined;
  /** On shards: a runner with more rules. It replaces `guard`. */
  readonly runner?: Runner | undefined;
  /** On shards: whether this group serves a key. */
  readonly serves?: ((key: string) => boolean) | undefined;
  /** On shards: what the groups of this host know of the other hosts. */
  readonly samples?: Map<string, Sample> | undefined;
}

/**
 * Change this whenever the encoding of responses or snapshots changes, so that mixed builds report no false
 * divergence.
 */
const COMPARISON_FORMAT = 'declared app 1';

/** The nodes that have logged their `sourceWarnings`. All groups of a host have the same workers. */
const warned = new WeakSet<Workers>();

/** A declared app in one group on one node: its state machine, and the work of its leader. */
export class Replica {
  readonly machine: Machine;
  readonly requests: Requests;
  readonly commands: CommandReporter;
  readonly watches: LiveQueries;
  /** The app that the node runs. */
  readonly app: CodedApp<Uint8Array, Uint8Array>;
  /** The scheduler of this node's most recent leader term. */
  scheduler: Scheduler | undefined;
  readonly #options: ReplicaOptions;
  readonly #clock: AppClock;
  /** Milliseconds since 1970. */
  readonly #startedAt: number;
  readonly #heapBytes: number;
  #hasCheckedSource = false;
  #hasWarnedOfKeyOrder = false;
  readonly #upgrader = new Upgrader();
  readonly #runner: Runner;
  /** Only for code that replicates changes. */
  readonly #evaluator: LeaderEvaluator | undefined;
  #deploy: Deploy | undefined;
  /** The handovers in progress. It outlasts a term, because a stopping node may be elected. */
  #handovers = 0;

  /** @throws {InvalidArgumentError} if `defineApp` did not return `declared`. */
  constructor(declared: DeclaredApp, options: ReplicaOptions) {
    const runner = options.runner ?? new Runner(options.log, options.guard);
    this.#options = options;
    this.#runner = runner;
    this.#clock = options.clock ?? systemAppClock();
    this.#startedAt = this.#clock.date();
    this.machine = new Machine(versionOf(declared), runner, options);
    this.#heapBytes = options.heapBytes ?? oldSpaceBytes();
    this.machine.memoryLimit = memoryLimitOf(this.#heapBytes);
    const members: MemberWatch = new MemberWatch({
      clock: this.#clock,
      log: options.log,
      samples: options.samples,
      changed: () => {
        this.machine.memoryLimit = memoryLimitOf(Math.min(this.#heapBytes, members.smallestHeap));
        this.scheduler?.wake();
        this.#deployIfNeeded()?.changed();
      },
    });
    const { calls } = options.workers;
    this.requests = new Requests(this.machine, runner, members, calls, () => this.#clock.date(), options.seed);
    this.commands = new CommandReporter(calls, this.requests.seed, this.machine.latest.tracing);
    this.machine.onCommand = this.commands.ran;
    const appliedIndex = (): number | undefined => this.machine.lastIndex;
    runner.bugs = new BugReports({
      log: options.log,
      onError: options.onError,
      // The nodes of a test cluster share their seed.
      isOwn: (seed) => seed === this.requests.seed && (options.seed === undefined || this.scheduler?.leads === true),
      appliedIndex,
    });
    this.requests.raise.onEnd = () => this.scheduler?.wake();
    this.requests.classError = () => this.#upgrader.classError;
    const { engine, latest } = this.machine;
    this.#evaluator = latest.migrations && new LeaderEvaluator(this.machine, runner, () => this.requests.build.mayRun);
    this.watches = new LiveQueries(this.machine, this.requests, options.log);
    this.app = engine === undefined ? this.#port() : this.#portWith(engine);
  }

  /** As far as this node has applied its log. */
  report(): AppReport {
    const { descriptions, problem, ahead } = this.requests.members;
    const buildProblem = this.requests.build.problem;
    const applied = this.machine.meta.migrations?.length ?? 0;
    const lacked = [...descriptions].flatMap(([id, { build }]) =>
      build !== undefined && build.rank >= 0 && build.rank < applied ? [[id, applied - build.rank] as const] : [],
    );
    const waitingTasks = this.scheduler?.waitingTasks ?? [];
    return {
      ...this.requests.status(),
      tasks: sumTaskCounts(countByList(this.machine.tasks, this.#clock.date() - ahead)),
      idempotencyBytes: this.machine.tasks.results.bytes,
      memory: this.#memoryUse(),
      members: Object.fromEntries([...descriptions].map(([id, { version }]) => [id, version])),
      ...(problem !== undefined && { clockProblem: problem }),
      ...(buildProblem !== undefined && { buildProblem }),
      ...(buildProblem !== undefined && this.requests.build.error === undefined && { isMigrating: true }),
      ...(lacked.length > 0 && { lackedMigrations: Object.fromEntries(lacked) }),
      ...(waitingTasks.length > 0 && { waitingTasks }),
    };
  }

  /** With a log of calls, each node warns only of its own heap: the hosts of shards hold different data. */
  #memoryUse(): MemoryUse {
    const { replicatesChanges, memoryLimit } = this.machine;
    const used = memoryUsedBy(this.machine);
    const limit = replicatesChanges ? memoryLimit : memoryLimitOf(this.#heapBytes);
    return { used, limit, isFull: replicatesChanges && used >= limit };
  }

  /** An engine divides a batch itself, and may wait for its disk. It also decides when a checkpoint is due. */
  #portWith(engine: Engine): CodedApp<Uint8Array, Uint8Array> {
    const { machine } = this;
    const port = this.#port();
    delete port.applyInSteps;
    return {
      ...port,
      apply: (commands) => {
        const notify = this.#beginBatch();
        const responses = engine.apply(commands);
        return Array.isArray(responses) ? notify(responses) : responses.then(notify);
      },
      queryWithDeadline: (request, timeLeft) => this.requests.query(request, timeLeft),
      comparison: { ...port.comparison, changesOf: (index) => engine.changesOf(index) },
      durableState: engine.durableState,
      wantsSnapshot: () => (machine.usesEngine ? engine.wantsCheckpoint : machine.wantsSnapshot),
    };
  }

  #port(): CodedApp<Uint8Array, Uint8Array> {
    const { machine, requests, watches } = this;
    const description = newDescription(machine.latest.manifest, machine.engine?.build);
    return {
      codec: { command: bytesCodec, response: bytesCodec, query: bytesCodec, answer: bytesCodec },
      apply: (commands) => complete(this.#apply(commands)),
      applyInSteps: (commands) => this.#apply(commands),
      query: (request) => requests.query(request),
      install: async (snapshot) => {
        this.#evaluator?.drop();
        await machine.install(snapshot);
        this.commands.failures.clear();
        watches.changed(true);
      },
      snapshot: () => {
        machine.wantsSnapshot = false;
        return machine.snapshot();
      },
      wantsSnapshot: () => machine.wantsSnapshot,
      validate: (payload, terms) => {
        if (!isMessage(payload)) machine.classApp?.validate?.(payload, terms);
      },
      prepareEntry: (payload) => requests.prepare(payload),
      ...(this.#evaluator && { entryEvaluator: this.#evaluator }),
      describeCode: () =>
        description({
          oldestNeeded: versionsInUse(machine, requests.host).oldestNeeded,
          migratedFor: this.#upgrader.migratedFor,
          date: this.#clock.date(),
          isDateConfirmed: requests.members.isConfirmed,
          heapBytes: this.#heapBytes,
          build: this.#deploy?.describe(),
        }),
      versionsInUse: () => machine.latest.previous && versionsInUse(machine, requests.host),
      // Timers that are overdue fire at once, and must give their effects the keys that they had. A higher version
      // depends on the state, which may not be loaded yet: see `Meta.inputKeys`.
      commandAfterRestore: () => ({
        payload: new Uint8Array(),
        isVersionOnly: true,
        clusterVersion: DERIVED_IDS_SINCE,
      }),
      prepareErasure: (signal) => expireKeys(machine, requests, this.#clock.date(), signal),
      attachToHost: (host) => this.#attach(host),
      servicesToMount: [
        watchService(() => watches),
        inspectService({ app: machine.latest.app, replicas: () => [this] }),
        noticeService(this.#options.incidents, () => [requests.host]),
      ],
      comparison: {
        state: () => machine.comparableState(),
        comparedPart: digestIn,
        keyOrder: { digest: () => keyOrderOf(machine.state), differs: (index) => this.#warnOfKeyOrder(index) },
        format: COMPARISON_FORMAT,
        repair: true,
        isRandom: () =>
          machine.rules?.readsClockOrRandom === true && runSameCode(requests.host, machine.latest.manifest),
        version: () => (machine.meta.manifest?.version ?? 0) + (machine.meta.migrations?.length ?? 0),
      },
    };
  }

  *#apply(commands: readonly AppliedCommand[]): Stepwise<Uint8Array[]> {
    const { machine } = this;
    const notify = this.#beginBatch();
    const responses: Uint8Array[] = [];
    for (const command of commands) {
      if (responses.length > 0) yield;
      const migration = machine.prepare(command);
      if (migration !== undefined) yield* migration;
      responses.push(machine.apply(command));
    }
    return notify(responses);
  }

  /** Returns the function that ends the batch: it notifies the scheduler and the watches. */
  #beginBatch(): (responses: Uint8Array[]) => Uint8Array[] {
    const { machine } = this;
    const { changes } = machine.tasks;
    const { manifest, pausedFor } = machine.meta;
    return (responses) => {
      const { tasks, meta } = machine;
      const wantsVersion = machine.calls.wantsSplit || (machine.calls.wantsOrdering && this.requests.raise.isNeeded);
      if (tasks.changes !== changes || meta.manifest !== manifest || meta.pausedFor !== pausedFor || wantsVersion)
        this.scheduler?.wake();
      if (this.requests.host) this.#upgrader.migrateAhead({ machine, log: this.#options.log }, this.requests.host);
      if (meta.manifest !== manifest) this.#deployIfNeeded()?.changed();
      this.commands.endBatch();
      this.watches.changed();
      this.#warnOfOtherSource();
      return responses;
    };
  }

  /**
   * Checks once per start. A replay may pass through older source hashes, so only an entry from after the start
   * counts.
   */
  #warnOfOtherSource(): void {
    const { meta, rules } = this.machine;
    if (this.#hasCheckedSource || rules === undefined || meta.now < this.#startedAt) return;
    this.#hasCheckedSource = true;
    if (this.machine.replicatesChanges) return;
    warnOfOtherMigration(meta.manifest as Manifest, rules, this.#options.log);
    const changed = changedCommands(meta.manifest as Manifest, rules.manifest);
    if (changed.length > 0)
      this.#options.log(
        `this node runs version ${rules.app.version} with another source text of ${changed.join(', ')} ` +
          'than the cluster has recorded. If a command behaves differently, go back and declare a new version: ' +
          'the nodes would differ',
      );
  }

  /** The replica warns once for each start, because every later check finds the same difference. */
  #warnOfKeyOrder(index: number): void {
    if (this.#hasWarnedOfKeyOrder) return;
    this.#hasWarnedOfKeyOrder = true;
    this.#options.log(
      `at index ${index} the nodes, or two runs of this node, list the keys of some object in different orders. ` +
        'That is harmless if the code has only reordered fields. If an order is data, such as a waiting list, ' +
        'queries may give different results now: go back to the previous code, and keep it in an array or a Map',
    );
  }

  #attach(host: AppHost): void {
    const { machine, requests } = this;
    const { log, workers } = this.#options;
    if (!warned.has(workers)) for (const line of sourceWarnings(machine.latest)) log(line);
    warned.add(workers);
    requests.host = requests.raise.host = host;
    this.#limitCalls(host);
    requests.members.attach(host);
    this.watches.attach(host);
    machine.attach(host);
    host.onHandover?.((resumed) => this.#drain(resumed));
    const isDraining = this.#isDraining;
    this.#deployIfNeeded();
    host.onLeadership((term, signal) =>
      this.#lead({ machine, requests, host, clock: this.#clock, log, workers, signal, isDraining }, term),
    );
  }

  #limitCalls(host: AppHost): void {
    const { incidents } = this.#options;
    const { latest } = this.machine;
    if (incidents === undefined) return;
    const last = incidents.load();
    if (last !== undefined) this.#runner.bugs?.ofIncident(last);
    const limits = new CallLimits({ host, incidents, limits: latest.timeLimits });
    for (const schemas of [latest.app.input, latest.app.effects]) limits.limitSchemas(schemas);
    this.#runner.limits = limits;
  }

  readonly #isDraining = (): boolean => this.#handovers > 0;

  /** Code that logs calls needs it only if it meets a state that has a log of changes. */
  #deployIfNeeded(): Deploy | undefined {
    const { machine, requests } = this;
    if (requests.host === undefined || (this.#evaluator === undefined && !machine.replicatesChanges)) return undefined;
    const deps = { machine, requests, runner: this.#runner, log: this.#options.log, isDraining: this.#isDraining };
    return (this.#deploy ??= new Deploy(deps, requests.host));
  }

  async #drain(resumed: AbortSignal): Promise<void> {
    if (resumed.aborted) return;
    this.#handovers++;
    setMaxListeners(0, resumed);
    onAbort(resumed, () => {
      this.#handovers--;
      this.scheduler?.wake();
    });
    await this.scheduler?.drain(resumed);
  }

  #lead(leader: Leader, term: number): void {
    const { workers, serves, log } = this.#options;
    // Each entry that waits for a retry listens to it.
    setMaxListeners(0, leader.signal);
    // The former leader may have handed over because its migration has failed.
    leader.requests.members.lead(leader.signal, leader.machine.replicatesChanges);
    const scheduler = new Scheduler(leader, serves);
    this.scheduler = scheduler;
    this.#upgrader
      .run(leader)
      .catch((error: unknown) => log(`the upgrade of the app has failed: ${errorStack(error)}`));
    this.#deployIfNeeded()
      ?.lead(leader)
      .catch((error: unknown) => log(`the deploy has failed: ${errorStack(error)}`));
    onAbort(leader.signal, () => this.#evaluator?.drop());
    if (workers.isPaused) return;
    let started = 0;
    const startNewWork = (): void => {
      scheduler.wake();
      // The work may register more work.
      for (let work = workers.leads[started]; work !== undefined; work = workers.leads[started]) {
        started++;
        void runLead(leader, term, work, this.#runner.bugs);
      }
    };
    workers.listeners.add(startNewWork);
    onAbort(leader.signal, () => workers.listeners.delete(startNewWork));
    startNewWork();
  }
}

function systemAppClock(): AppClock {
  const clock = systemClock();
  return {
    now: () => clock.now(),
    random: () => clock.random(),
    setTimer: (delay, callback) => clock.setTimer(delay, callback),
    defer: (callback) => clock.defer(callback),
    date: () => Date.now(),
  };
}
