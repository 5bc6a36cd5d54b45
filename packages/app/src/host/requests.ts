import { randomBytes } from 'node:crypto';
import { AppError, type AppHost, InvalidArgumentError, type MaybePromise, type RaftApp } from '@lolraft/raft-core';
import { Build } from '../changes/build.js';
import { droppedBySchema, missingPaths } from '../changes/dropped-fields.js';
import type { DeclaredApp } from '../declaration.js';
import { MAX_NAME } from '../define-app.js';
import {
  callerError,
  FUNCTION_SUSPENDED,
  LIMIT_EXCEEDED,
  migrating,
  VERSION_PENDING,
  versionPending,
} from '../errors.js';
import { idempotencyOf } from '../machine/idempotency.js';
import { encodeInitialState, type InitialState } from '../calls/initial-state.js';
import type { Machine } from '../machine/machine.js';
import {
  decodeRequest,
  encodeMessage,
  type Idempotency,
  isMessage,
  KEY_CLOCK_SINCE,
  type Operation,
  type Request,
  UNCHECKED,
  WRITES,
} from '../machine/messages.js';
import type { Runner } from '../machine/runner.js';
import { isDismissible } from '../machine/task-entries.js';
import { decode, encode } from '../state/codec.js';
import type { ReadSet } from '../state/read-set.js';
import { storeState } from '../state/stored-state.js';
import type { AppStatus } from '../status.js';
import type { TaskQuery } from '../task-list.js';
import { VersionRaise } from './cluster-version.js';
import type { MemberWatch } from './member-watch.js';
import type { CallCounts } from './call-counts.js';
import { oldestVersionNeeded } from '../calls/needed-versions.js';
import { countTasks, listFailures, listTasks } from './task-reports.js';
import { validTrace } from '../tracing.js';

/** Turns client writes into log entries, and runs client queries. */
export class Requests {
  /** Known once the group has started. */
  host: AppHost | undefined;
  /** Why this node could not migrate its class app. The log of a class app cannot record that. */
  classError: () => string | undefined = () => undefined;
  readonly members: MemberWatch;
  /** In each entry that this node writes. */
  readonly seed: string;
  readonly raise = new VersionRaise();
  readonly build: Build;
  readonly #machine: Machine;
  readonly #runner: Runner;
  readonly #calls: CallCounts;
  readonly #date: () => number;
  /** Entries that this node has made itself. No client can write one. */
  readonly #ownEntries = new WeakSet<Uint8Array>();
  #initialState: InitialState | null | undefined;

  /** @param date returns milliseconds since 1970. */
  constructor(
    machine: Machine,
    runner: Runner,
    members: MemberWatch,
    calls: CallCounts,
    date: () => number,
    seed = randomBytes(16).toString('base64url'),
  ) {
    this.members = members;
    this.seed = seed;
    this.build = new Build(machine, this.raise);
    this.#calls = calls;
    this.#machine = machine;
    this.#runner = runner;
    this.#date = date;
  }

  /** An entry of the leader's own background work. @throws {UnavailableError} if its clock may be wrong. */
  entry(operation: Operation, input?: string): Uint8Array {
    const payload = this.#stamp(operation, input);
    this.#ownEntries.add(payload);
    return payload;
  }

  isOwnEntry(payload: Uint8Array): boolean {
    return this.#ownEntries.has(payload);
  }

  /** See `RaftApp.prepareEntry`. @throws {RaftError} to refuse the write. */
  prepare(payload: Uint8Array): Uint8Array {
    if (this.#ownEntries.has(payload)) return payload;
    if (!isMessage(payload)) {
      const app = this.#classApp();
      return app.prepareEntry?.(payload) ?? new Uint8Array(payload);
    }
    const { header: request, input } = decodeRequest(payload, WRITES);
    const { type, name, key } = request;
    const app = this.#rules(request);
    const notNow = this.build.writeRefusal();
    if (notNow !== undefined) throw notNow;
    if (type !== 'call') return this.#stamp({ ...this.#taskOperation(request), key });
    const { replicatesChanges, latest, meta } = this.#machine;
    const { manifest = latest.manifest, pausedFor } = meta;
    // The Raft client retries the write within its session, and so learns the result of an earlier attempt.
    if (pausedFor !== undefined) throw migrating(pausedFor, { retryable: true });
    const idempotency = this.#idempotency(request, input);
    const data = request.data === true || undefined;
    const trace = latest.tracing && validTrace(request.trace);
    let refusal: Extract<Operation, { type: 'command' }>['refusal'];
    try {
      const lacking = replicatesChanges ? this.build.lacks(request, 'command') : undefined;
      if (lacking !== undefined) throw versionPending(lacking);
      this.#checkCallerVersion(request, app);
      if ((replicatesChanges || manifest.commands.includes(name)) && Object.hasOwn(app.commands, name))
        return this.#stamp(
          { type: 'command', name, version: app.version, key, data, idempotency, trace },
          this.#checkedInput(app, request, input),
        );
      if (replicatesChanges || request.version < app.version) throw this.#unknownFunction('command', request, app);
    } catch (error) {
      // Other code may have accepted the first call with this key, and only the state machine is sure to know that.
      // Likewise for a retry within a session, whose first attempt may have committed.
      if (!(error instanceof AppError) || (idempotency === undefined && !this.#mayHaveRun(error))) throw error;
      refusal = { appCode: error.appCode, message: error.message, data: error.data };
    }
    // The state machine rejects this entry. That response is final even for a retry, so the client may resend the
    // command.
    const shortName = name.slice(0, MAX_NAME + 1);
    return this.#stamp({ type: 'command', name: shortName, version: UNCHECKED, key, data, idempotency, refusal });
  }

  /** Whether another leader may have accepted a call that this one refuses with that error. */
  #mayHaveRun({ appCode }: AppError): boolean {
    const isOfLimit = appCode === LIMIT_EXCEEDED || appCode === FUNCTION_SUSPENDED;
    return appCode === VERSION_PENDING || (isOfLimit && this.#machine.replicatesChanges);
  }

  #idempotency({ idempotencyKey, name }: Request, input: string): Idempotency | undefined {
    if (idempotencyKey === undefined) return undefined;
    const { meta, latest } = this.#machine;
    // A leader that has not applied its log yet cannot tell a new cluster from one that must keep its rollback.
    if (meta.manifest === undefined && this.raise.lacks(KEY_CLOCK_SINCE))
      throw versionPending('an idempotency key waits for the first entry of the app', { retryable: true });
    // All members of a cluster that began on this build have it, so one that is down need not refuse the first key.
    if (meta.inputKeys !== undefined) this.raise.prefer('an idempotency key', { ignoresAbsent: true }, KEY_CLOCK_SINCE);
    const isNew = meta.mayRaise === true;
    this.raise.require('an idempotency key', isNew ? { ignoresAbsent: true } : undefined);
    try {
      return idempotencyOf(idempotencyKey, name, input, latest.app.idempotency);
    } catch (error) {
      throw callerError(error, 'COMMAND_FAILED');
    }
  }

  /** The log gets the output of the schema, so defaults and transforms run once, at the leader. */
  #checkedInput(app: DeclaredApp, request: Request, text: string): string {
    const { name } = request;
    let lacking: string | undefined;
    try {
      const input = decode(text);
      if (!Object.hasOwn(app.input, name)) return text;
      const output = this.#runner.checkInput(app, name, input, text);
      if (!this.build.isOlder(request) && missingPaths(input, output).length > 0)
        lacking = this.build.lacksFields(request, droppedBySchema(app.input, name, text));
      if (lacking === undefined) return encode(output, () => `the input of ${name}`);
    } catch (error) {
      const refusal = callerError(error, 'COMMAND_FAILED');
      this.#calls.add('command', name, true);
      this.#calls.errors.add('command', name, refusal, this.#date());
      throw refusal;
    }
    throw versionPending(lacking);
  }

  /** See `waitForVersion` of `defineApp`. A log of changes has no versions. */
  #checkCallerVersion({ waits, version }: Request, app: DeclaredApp): void {
    if (waits === true && version > app.version && !this.#machine.replicatesChanges)
      throw versionPending(
        `version ${app.version} of ${app.name} is in force, and the caller waits for version ${version}: ` +
          'deploy it to all members',
      );
  }

  #unknownFunction(kind: 'command' | 'query', { name, version }: Request, app: DeclaredApp): AppError {
    const { replicatesChanges } = this.#machine;
    const code = replicatesChanges ? 'a newer build' : `version ${app.version}`;
    const lacks = `the cluster runs ${code} of ${app.name}, which has no ${kind} ${name.slice(0, 128)}`;
    return replicatesChanges || version < app.version
      ? new AppError(`UNKNOWN_${kind.toUpperCase()}`, `${lacks}: update the client`)
      : versionPending(`${lacks}: deploy the client's version to all members`);
  }

  /** It refuses no key, because a repeated request must reach the state machine to get its first result. */
  #taskOperation({ type, name: id, key = '' }: Request): Operation {
    const task = this.#machine.tasks.get(key, id);
    const awaitsRetry = task !== undefined && task.error === undefined && task.attempts > 0;
    if (type === 'retry') return awaitsRetry ? this.#afterRaise({ type: 'runNow', id, due: task.due }) : { type, id };
    if (type === 'dismiss' || (this.raise.isNeeded && (task === undefined || isDismissible(task))))
      return { type: 'dismiss', id };
    return this.#afterRaise({ type: 'dismiss', id, orPending: true });
  }

  #afterRaise(operation: Operation): Operation {
    this.raise.require('a change of a pending task');
    return operation;
  }

  /** See `RaftApp.query`. @throws {RaftError} */
  query(payload: Uint8Array, timeLeft?: () => number, reads?: ReadSet): Uint8Array | Promise<Uint8Array> {
    if (!isMessage(payload)) return this.#classApp().query(payload);
    const { header: request, input } = decodeRequest(payload, ['query', 'status', 'failures', 'tasks']);
    const { type, name, key } = request;
    if (type !== 'query') {
      this.checkNames(request);
      if (type === 'status') return this.statusResponse();
      const { tasks } = this.#machine;
      const list = type === 'tasks' ? listTasks(tasks, decodeObject<TaskQuery>(input)) : listFailures(tasks);
      return Buffer.from(encode(list, () => `the ${type}`));
    }
    const app = this.#rules(request);
    const notHere = this.#machine.replicatesChanges ? this.build.queryRefusal(request, input) : undefined;
    if (notHere !== undefined) throw notHere;
    this.#checkCallerVersion(request, app);
    if (!Object.hasOwn(app.queries, name)) throw this.#unknownFunction('query', request, app);
    const { rules, state, meta } = this.#machine;
    const engine = this.#machine.engineOf(app);
    const stored = rules === undefined && engine === undefined ? storeState(app.state()) : state;
    const now = Math.max(this.#date(), meta.now);
    if (reads !== undefined && rules?.timedQueries.includes(name) === true) reads.now();
    const run = (): MaybePromise<string> =>
      this.#runner.query(app, stored, { name, input, key, now, timeLeft, engine, reads });
    const result = this.#calls.query(name, run, now, reads !== undefined);
    return typeof result === 'string' ? Buffer.from(result) : result.then((text) => Buffer.from(text));
  }

  /** The status for a client, which has what the other members need too. */
  statusResponse(counts?: Partial<AppStatus>): MaybePromise<Uint8Array> {
    const status = { ...this.status(), ...counts };
    const encoded = (value: AppStatus): Uint8Array => Buffer.from(encode(value, () => 'the status'));
    if (this.#machine.latest.previous === undefined || this.host === undefined) return encoded(status);
    return oldestVersionNeeded(this.#machine, this.host).then((oldest) =>
      encoded({ ...status, oldestVersionNeeded: oldest }),
    );
  }

  status(): AppStatus {
    const { latest, meta, tasks, classApp } = this.#machine;
    const { builds, wrongClocks, buildError } = this.members;
    return {
      name: latest.app.name,
      version: meta.manifest?.version ?? (classApp === undefined ? latest.app.version : 0),
      upgradeError: meta.upgradeFailure?.error ?? (classApp && this.classError()) ?? this.build.error ?? buildError,
      ...(meta.migrations && { migrations: meta.migrations.map(({ name }) => name) }),
      ...countTasks(tasks),
      ...(Object.keys(builds).length > 0 && { sqlite: builds }),
      ...(Object.keys(wrongClocks).length > 0 && { wrongClocks }),
    };
  }

  #stamp(operation: Operation, input?: string): Uint8Array {
    const { rules, classApp, latest, replicatesChanges } = this.#machine;
    const now = this.#date();
    const refusal = this.members.refusal();
    if (refusal !== undefined) throw refusal;
    const init = rules === undefined && classApp === undefined && !replicatesChanges ? latest.manifest : undefined;
    if (init !== undefined) this.#machine.engine?.checkFirstEntry(now);
    if (init !== undefined && this.#initialState === undefined) this.#initialState = encodeInitialState(latest.app);
    const state = init && this.#initialState;
    const plansInputKeys = init && true;
    const ordering = operation.type === 'command' || operation.type === 'fire' ? this.#ordering : undefined;
    // A test cluster has no log time for the app, so that its `advance` expires keys.
    const logTime = this.#needsLogTime(operation) ? (this.host?.logTime?.() ?? now) : undefined;
    // With a spread instead, a loop of commands takes 1.2 times the CPU time.
    return encodeMessage(
      Object.assign({}, operation, { now, seed: this.seed, init, state, plansInputKeys, ordering, logTime }),
      input,
    );
  }

  /** A restored cluster may be below the version, but only builds that know the clock can load its state. */
  #needsLogTime(operation: Operation): boolean {
    const { meta, tasks } = this.#machine;
    const hasKeys = tasks.results.bytes > 0 || (operation.type === 'command' && operation.idempotency !== undefined);
    return hasKeys && (meta.keyClock !== undefined || !this.raise.lacks(KEY_CLOCK_SINCE));
  }

  /** See `Stamp.ordering`. */
  get #ordering(): boolean | undefined {
    return !this.raise.isNeeded || (this.members.hasOlderBuild ? undefined : false);
  }

  #classApp(): RaftApp {
    const { classApp, latest } = this.#machine;
    if (classApp !== undefined) return classApp;
    const { name } = latest.app;
    throw new AppError('WRONG_APP', `this cluster runs the declared app ${name}: use connect(${name}, addresses)`);
  }

  /** @throws {AppError} `WRONG_APP` or `WRONG_CLUSTER` */
  checkNames({ app, cluster }: Request): void {
    const { name } = this.#machine.latest.app;
    if (app !== name)
      throw new AppError('WRONG_APP', `the client is for the app ${app.slice(0, 63)}, and this cluster runs ${name}`);
    const own = this.host?.clusterName ?? cluster;
    if (cluster !== own)
      throw new AppError(
        'WRONG_CLUSTER',
        `the client is for the cluster ${cluster.slice(0, 63)}, and this is the cluster ${own}: ` +
          'check its addresses and its option cluster',
      );
  }

  /** The version that handles a request. */
  #rules(request: Request): DeclaredApp {
    this.checkNames(request);
    const { rules, latest, classApp } = this.#machine;
    if (classApp !== undefined)
      throw versionPending(`the class app is in force until all members run the declared app ${latest.app.name}`, {
        retryable: true,
      });
    return (rules ?? latest).app;
  }
}

/** The input of a request for a report. The caller checks its fields. @throws {InvalidArgumentError} */
export function decodeObject<T extends object>(input: string): Partial<T> {
  try {
    return { ...(decode(input) as Partial<T>) };
  } catch (error) {
    throw new InvalidArgumentError(`the input of the request is damaged: ${String(error)}`);
  }
}
