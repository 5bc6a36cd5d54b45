import {
  AppError,
  AppFailedError,
  type AppHost,
  type AppliedCommand,
  CorruptionError,
  encodeError,
  type RaftApp,
  type SnapshotSource,
  StorageFailedError,
  type StoredSnapshot,
  UnknownEntryError,
} from '@lolraft/raft-core';
import { complete, encodeErrorWithData, type Stepwise } from '@lolraft/raft-core/internal';
import type { ClassVersion, DeclaredApp } from '../declaration.js';
import type { Version } from '../define-app.js';
import { errorMessage, migrating, VERSION_PENDING, versionPending } from '../errors.js';
import { hasSchema, isSameVersion, isTablePath, type Manifest, missingFrom } from '../manifest.js';
import { hasDatabase } from '../state/database.js';
import { digestOf, NO_STATE, splitFields, type StoredState, storeState } from '../state/stored-state.js';
import type { CommandInfo } from './context.js';
import type {
  DatabaseDeclaration,
  DatabaseLoader,
  Engine,
  EngineMachine,
  EngineOptions,
  Environment,
} from './engine.js';
import { firstOutcome, freeSpace, storeOutcome } from './idempotency.js';
import { decodeInitialState } from './initial-state.js';
import { decodeMessage, type Entry, isMessage, MAX_CLOCK_SKEW, type UpgradeFailure } from './messages.js';
import { encodeResponse } from './response.js';
import type { Runner } from './runner.js';
import { type Contents, type Meta, readSnapshot, writeSnapshot } from './snapshot.js';
import { TaskDraft } from './task-draft.js';
import { begin, dismiss, retry, runNow, schedule, settle } from './task-entries.js';
import { nextSequence } from './task-order.js';
import { MAX_LAST_ERROR, Tasks } from './tasks.js';
import { classVersionOf, databaseSteps, rulesFor, wrongCode } from './versions.js';

const NO_META: Meta = { now: 0, sequence: 0 };
const NO_RESPONSE = new Uint8Array();

/** Milliseconds after which a timer fires again if its command has to wait for the cluster version. */
const RAISE_DELAY = 5_000;

/** Characters from which fields are worth splitting. Smaller ones leave the way back to an older build open. */
const SPLIT_LENGTH = 200;

/** The entries that change no task during a pause. */
const KEEP_TASKS: readonly Entry['type'][] = ['command', 'fire', 'pause', 'trial', 'upgrade'];

/** Gets each command of the app that has run, or whose timer had an invalid input. */
export type CommandListener = (kind: 'command' | 'timer', name: string, info: CommandInfo, hasFailed: boolean) => void;

/** A migration of the state `from`. */
interface Migration {
  readonly from: StoredState;
  readonly draft: TaskDraft;
  readonly next: () => IteratorResult<undefined, StoredState>;
  result?: StoredState | undefined;
}

const CLASS_DATA =
  'the data was written by a class app: declare the app with previous: classApp(() => new YourClass()), and migrate' +
  '. If it is a backup of shards, start the result of shardApp instead';

/** The replicated state of a declared app, as a function of its log. */
export class Machine implements Contents, EngineMachine {
  /** Set if the state of the latest version is a database. While such a version is in force, `state` is empty. */
  readonly engine: Engine | undefined;
  readonly latest: Version;
  meta = NO_META;
  state = NO_STATE;
  tasks = new Tasks();
  /** The declaration of the version in force. */
  rules: Version | undefined;
  /** Set by an upgrade, so that the next start does not have to replay the migration. */
  wantsSnapshot = false;
  /** Whether this node has loaded or applied any data of a class app. */
  hasClassData = false;
  /** By version: the index of the last upgrade or import of this run that has needed it. */
  readonly usedUntil = new Map<number, number>();
  /** The version of the first entry, if this run has applied it. */
  firstVersion: number | undefined;
  /** The index of the last pause whose migration has succeeded at a leader, if this run knows of it. */
  passedPause: number | undefined;
  onCommand: CommandListener | undefined;
  readonly #runner: Runner;
  readonly #classHost: ReturnType<ClassVersion['host']> | undefined;
  /** `#classHost` while the class app is in force; otherwise undefined. */
  #class: ReturnType<ClassVersion['host']> | undefined;
  /** The migration in memory of the present pause, which the trial and the `upgrade` entry share. */
  #migration: Migration | undefined;

  constructor(latest: Version, runner: Runner, options: EngineOptions = runner) {
    this.latest = latest;
    this.#runner = runner;
    this.#classHost = classVersionOf(latest)?.host(runner.log);
    this.#class = this.#classHost;
    if (hasDatabase(latest.app))
      this.engine = (latest.app.state.database as DatabaseDeclaration).createEngine(this, options);
  }

  /** Undefined for a version whose state is in memory. */
  engineOf(app: DeclaredApp | undefined): Engine | undefined {
    return app !== undefined && hasDatabase(app) ? this.engine : undefined;
  }

  get usesEngine(): boolean {
    return this.engineOf(this.rules?.app) !== undefined;
  }

  resume(meta: Meta, tasks: Tasks): void {
    this.rules = meta.manifest && rulesFor(this.latest, meta.manifest, meta.unused);
    this.meta = meta;
    this.tasks = tasks;
    this.state = NO_STATE;
    this.#class = undefined;
  }

  attach(host: AppHost): void {
    this.#classHost?.app.attachToHost?.(host);
    this.engine?.attach(host);
  }

  /** The class app, as long as its rules are in force. */
  get classApp(): RaftApp | undefined {
    return this.#class?.app;
  }

  /** @throws {AppError} `WRONG_CODE` */
  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    const isDeclared = snapshot !== undefined && (await beginsWithMessage(snapshot));
    const contents = isDeclared
      ? await this.#read(snapshot)
      : { meta: NO_META, state: NO_STATE, tasks: new Tasks(), classSnapshot: [] };
    const { meta, classSnapshot } = contents;
    const hosted = meta.manifest === undefined ? this.#classHost : undefined;
    let classData = isDeclared ? undefined : snapshot;
    if (snapshot !== undefined && classSnapshot.length > 0) {
      const { index, term, time } = snapshot;
      classData = { index, term, time, read: () => inOrder(classSnapshot) };
    }
    if (hosted === undefined && classData !== undefined) throw wrongCode(CLASS_DATA);
    await hosted?.app.install(classData);
    this.#class = hosted;
    this.hasClassData = classData !== undefined;
    ({ meta: this.meta, state: this.state, tasks: this.tasks } = contents);
    this.rules = meta.manifest && rulesFor(this.latest, meta.manifest, meta.unused);
    this.#migration = undefined;
    if (this.engine !== undefined && !this.usesEngine) await this.engine.clear();
  }

  /** Also installs the snapshot's database, if it has one. */
  async #read(snapshot: StoredSnapshot): ReturnType<typeof readSnapshot> {
    let loader: DatabaseLoader | undefined;
    try {
      const contents = await readSnapshot(
        snapshot.read(),
        async ({ manifest, unused }) =>
          (loader = await this.engineOf(manifest && rulesFor(this.latest, manifest, unused).app)?.load(snapshot)),
        (items) => loader?.add(items),
      );
      await loader?.finish(contents.meta, contents.tasks);
      return contents;
    } finally {
      loader?.close();
    }
  }

  /** A class app keeps its own format until the upgrade begins, so that a rollback to its code stays possible. */
  snapshot(): SnapshotSource {
    const { classApp } = this;
    if (classApp === undefined) return writeSnapshot(this, undefined, this.engineOf(this.rules?.app)?.view('snapshot'));
    // `classApp` accepts only classes with this method.
    const source = classApp.snapshot?.() as SnapshotSource;
    return this.meta.pausedFor === undefined ? source : writeSnapshot(this, source);
  }

  /** The state for the comparison of replicas. Snapshots may differ between correct replicas, in the order of keys. */
  comparableState(): SnapshotSource {
    const { manifest, pausedFor, pause, upgradeFailure, now, sequence } = this.meta;
    const own = Buffer.from(JSON.stringify([manifest, pausedFor, pause, upgradeFailure, now, sequence, this.#digest]));
    const rest = this.engineOf(this.rules?.app)?.view('comparison') ?? this.classApp?.comparison?.state?.();
    return {
      async *read() {
        yield own;
        yield* rest?.read() ?? [];
      },
      release: () => rest?.release?.(),
    };
  }

  get #digest(): number {
    return digestOf(this.state) ^ this.tasks.digest;
  }

  /**
   * @throws {AppFailedError} if this code cannot apply the entry. An error thrown by a command becomes its response.
   */
  apply(command: AppliedCommand): Uint8Array {
    try {
      return isMessage(command.payload) ? this.#applyEntry(command) : this.#applyToClass(command);
    } catch (error) {
      throw error instanceof AppFailedError ? error : new AppFailedError(command.index, error);
    }
  }

  #applyToClass(command: AppliedCommand): Uint8Array {
    if (this.meta.manifest !== undefined || this.meta.pausedFor !== undefined)
      return encodeError(new AppError('WRONG_APP', 'the class app is being replaced by a declared app'));
    if (this.classApp === undefined) throw wrongCode(CLASS_DATA);
    this.hasClassData = true;
    return (this.classApp.apply([command]) as readonly Uint8Array[])[0] as Uint8Array;
  }

  #applyEntry({ payload, index }: AppliedCommand): Uint8Array {
    const { header: entry, input } = decodeMessage<Entry>(payload);
    if (this.meta.manifest === undefined) {
      if (entry.init !== undefined)
        this.initialize(entry.init, { now: entry.now, seed: `${entry.seed} schema`, index }, entry.state);
      else if (this.#class === undefined) throw wrongCode(CLASS_DATA);
      if (entry.plansInputKeys === true) this.meta = { ...this.meta, inputKeys: 'planned' };
    }
    const behind = this.meta.now - entry.now;
    if (behind < 0 || behind > MAX_CLOCK_SKEW) this.meta = { ...this.meta, now: entry.now };
    const response = this.#perform(entry, input, {
      index,
      now: this.meta.now,
      seed: entry.seed,
      key: entry.key,
      ordering: entry.ordering,
      storesResult: entry.type === 'command' && entry.idempotency !== undefined,
    });
    // The snapshot format of a class app cannot store this metadata.
    if (this.#class !== undefined && this.meta.pausedFor === undefined) this.meta = NO_META;
    if (response === undefined) return NO_RESPONSE;
    if (typeof response === 'string') return encodeResponse(response, this.#digest);
    return entry.type === 'command' && entry.data === true ? encodeErrorWithData(response) : encodeError(response);
  }

  /** Returns the encoded result of a command. */
  #perform(entry: Entry, input: string, info: CommandInfo): string | AppError | undefined {
    const { tasks, meta } = this;
    if (this.migratesTasks && !KEEP_TASKS.includes(entry.type)) this.#migration = undefined;
    switch (entry.type) {
      case 'command':
        return this.#call(entry, input, info);
      case 'fire':
        return this.#fire(entry, input, info);
      case 'begin':
        begin(tasks, entry, info);
        return undefined;
      case 'settle':
        settle(tasks, entry, info);
        return undefined;
      case 'schedule':
        schedule(tasks, entry, info);
        return undefined;
      case 'retry':
        return retry(tasks, entry.id, info);
      case 'dismiss':
        return dismiss(tasks, entry, info);
      case 'runNow':
        runNow(tasks, entry, info);
        return undefined;
      case 'init':
        return undefined;
      case 'pause':
        if (meta.pausedFor === undefined && entry.target.version > (meta.manifest?.version ?? 0))
          this.meta = { ...meta, pausedFor: entry.target, pause: newPause(entry.target, info) };
        return undefined;
      case 'trial':
        if (meta.pause !== undefined) this.meta = { ...meta, pause: { ...meta.pause, trials: meta.pause.trials + 1 } };
        if (entry.hasPassed === true) this.passedPause = meta.pause?.index;
        return undefined;
      case 'splitFields':
        return this.#splitFields();
      case 'useInputKeys':
        this.meta = { ...meta, inputKeys: 'used' };
        return undefined;
      case 'resume':
        this.#endPause(entry.failure ?? meta.upgradeFailure);
        return undefined;
      case 'upgrade':
        this.#upgrade(entry, info.index);
        return undefined;
      default:
        throw new UnknownEntryError(`a declared app has written an entry of an unknown type: run a newer build of lol`);
    }
  }

  /**
   * Returns why a command cannot run now, although it may later. `version` is the version that validated its input.
   */
  #pendingError(name: string, version: number): AppError | undefined {
    const { pausedFor } = this.meta;
    if (pausedFor !== undefined) return migrating(pausedFor);
    const manifest = this.meta.manifest as Manifest;
    if (!manifest.commands.includes(name))
      return versionPending(
        `version ${manifest.version} of ${manifest.name} is in force, without the command ${name}: ` +
          'deploy code that has it to all members',
      );
    if (manifest.version !== version) return versionPending('the version of the app has just changed');
    return undefined;
  }

  #call(entry: Extract<Entry, { type: 'command' }>, input: string, info: CommandInfo): string | AppError {
    const { name, version, idempotency, refusal } = entry;
    const withoutRun =
      (idempotency && firstOutcome(this.tasks, idempotency, info)) ??
      (refusal && new AppError(refusal.appCode, refusal.message, { data: refusal.data })) ??
      this.#pendingError(name, version) ??
      freeSpace(this.tasks, idempotency, info);
    if (withoutRun !== undefined) return withoutRun;
    const result = this.#run(name, input, info);
    const isPending = result instanceof AppError && result.appCode === VERSION_PENDING;
    if (idempotency !== undefined && !isPending) storeOutcome(this.tasks, idempotency, info, result);
    this.onCommand?.('command', name, info, result instanceof AppError);
    return result;
  }

  #run(name: string, input: string, info: CommandInfo): string | AppError {
    const { app } = this.rules as Version;
    const { commands } = this.meta.manifest as Manifest;
    this.use(name);
    const result = this.#runner.command({ app, commands, name, input, info, engine: this.engineOf(app) }, this);
    if (result instanceof AppError) return result;
    if (this.meta.unused !== undefined)
      for (const task of result.scope.changes?.values() ?? []) if (task?.kind === 'timer') this.use(task.name);
    this.state = result.state;
    result.scope.commit((isOrdered) => {
      this.meta = { ...this.meta, sequence: nextSequence(this.meta.sequence, isOrdered ? info.now : 0) };
      return this.meta.sequence;
    });
    return result.response;
  }

  /** From now on, all code must have this command. @throws {AppError} `WRONG_CODE` if this code lacks it. */
  use(command: string): void {
    if (this.meta.unused?.includes(command) !== true) return;
    this.meta = { ...this.meta, unused: missingFrom([command], this.meta.unused) };
    this.rules = rulesFor(this.latest, this.meta.manifest as Manifest, this.meta.unused);
  }

  /** An entry that another version has prepared has no effect, and the leader writes it again. */
  #fire(entry: Extract<Entry, { type: 'fire' }>, input: string, info: CommandInfo): string | AppError | undefined {
    const { manifest, pausedFor } = this.meta;
    const task = this.tasks.get(info.key ?? '', entry.id);
    if (task?.kind !== 'timer' || task.error !== undefined) return undefined;
    if (pausedFor !== undefined || manifest?.version !== entry.version) return undefined;
    this.tasks.delete(task.key, task.id);
    const result =
      entry.error === undefined
        ? this.#run(task.name, entry.hasInput === true ? input : task.input, {
            ...info,
            now: Math.max(info.now, task.due),
            timer: entry.derivesIds && task.id,
            hasInputKeys: entry.hasInputKeys,
          })
        : new AppError('INVALID_INPUT', entry.error);
    if (entry.ordering === false && result instanceof AppError && result.appCode === VERSION_PENDING) {
      this.tasks.put({ ...task, due: info.now + RAISE_DELAY, lastError: result.message });
      return undefined;
    }
    this.onCommand?.('timer', task.name, info, result instanceof AppError);
    if (!(result instanceof AppError)) return result;
    // Only the code of a command's error is compared, because the message may differ between Node versions.
    const lastError = entry.error === undefined ? result.message.slice(0, MAX_LAST_ERROR) : undefined;
    this.tasks.put({
      ...task,
      due: info.now,
      attempts: task.attempts + 1,
      error: entry.error ?? result.appCode,
      lastError,
    });
    return result;
  }

  /** See `Runner.wantsOrdering`. */
  get wantsOrdering(): boolean {
    return this.#runner.wantsOrdering;
  }

  /** A state without declared fields is a dictionary or has only tables, and would gain nothing. */
  get wantsSplit(): boolean {
    const { isSplit, length } = this.state.fields;
    return !isSplit && length > SPLIT_LENGTH && this.meta.manifest?.fields.every(isTablePath) === false;
  }

  #splitFields(): AppError | undefined {
    try {
      // The trial of a migration must have seen the very state.
      if (this.meta.pausedFor === undefined && !this.usesEngine) this.state = splitFields(this.state);
      return undefined;
    } catch (error) {
      if (error instanceof AppError) return error;
      throw error;
    }
  }

  // ---- versions ----

  /** Whether the migration of the present pause depends on the tasks. */
  get migratesTasks(): boolean {
    return this.meta.pausedFor !== undefined && this.#migration?.draft.isUsed === true;
  }

  /** Puts the first version in force. @throws {AppError} `WRONG_CODE` */
  initialize(manifest: Manifest, environment: Environment = this.meta, state?: Entry['state']): void {
    const { app } = rulesFor(this.latest, manifest, this.meta.unused);
    const engine = this.engineOf(app);
    engine?.migrate([{ app, run: () => undefined }], environment, false);
    if (engine !== undefined) this.#putInForce(manifest, NO_STATE);
    else this.#putInForce(manifest, state ? decodeInitialState(state) : storeState(app.state()));
    if (state !== undefined) this.meta = { ...this.meta, mayRaise: true };
    // Otherwise a replay would call the `state()` of later code.
    this.wantsSnapshot = !state;
    this.firstVersion = manifest.version;
  }

  #putInForce(manifest: Manifest, state: StoredState): void {
    this.rules = rulesFor(this.latest, manifest, this.meta.unused);
    this.meta = { ...this.meta, manifest };
    this.state = state;
    this.#class = undefined;
  }

  #endPause(upgradeFailure: UpgradeFailure | undefined): void {
    this.meta = { ...this.meta, pausedFor: undefined, pause: undefined, upgradeFailure };
    this.#migration = undefined;
  }

  /** A late or repeated entry has no effect. */
  #upgrade({ target, removes }: Extract<Entry, { type: 'upgrade' }>, index: number): void {
    const { manifest, pausedFor, unused = [] } = this.meta;
    if (manifest?.version === target.version) {
      if (pausedFor !== undefined || (!removes && missingFrom(target.commands, manifest.commands).length > 0)) return;
      this.meta = { ...this.meta, unused: missingFrom(missingFrom(unused, manifest.commands), target.commands) };
      this.#putInForce(target, this.state);
      this.#endPause(undefined);
    } else if (pausedFor !== undefined && isSameVersion(pausedFor, target)) this.upgradeTo(target, index);
  }

  /** Migrates the state at the entry `index`, and puts a higher version in force. @throws {AppError} `WRONG_CODE` */
  upgradeTo(target: Manifest, index: number): void {
    const { state, draft } = complete(this.#migrateAtEntry(target));
    draft.commit();
    this.usedUntil.set(this.meta.manifest?.version ?? 0, index);
    this.meta = { ...this.meta, unused: undefined };
    this.#putInForce(target, state);
    this.#endPause(undefined);
    this.wantsSnapshot = true;
  }

  /** During a pause: does the long part of an `upgrade` entry ahead of `apply`. @throws {AppFailedError} */
  *prepare({ payload, index }: AppliedCommand): Stepwise<void> {
    const { pausedFor } = this.meta;
    try {
      const entry = isMessage(payload) ? decodeMessage<Entry>(payload).header : undefined;
      if (pausedFor !== undefined && entry?.type === 'upgrade' && isSameVersion(entry.target, pausedFor))
        yield* this.#migrateAtEntry(pausedFor);
    } catch (error) {
      throw new AppFailedError(index, error);
    }
  }

  *#migrateAtEntry(target: Manifest): ReturnType<Machine['migrate']> {
    const rules = rulesFor(this.latest, target);
    try {
      return yield* this.migrate(rules, false);
    } catch (error) {
      if (error instanceof StorageFailedError || error instanceof CorruptionError) throw error;
      throw wrongCode(
        `migrate to version ${target.version} succeeded at the leader and fails in this code: ${errorMessage(error)}`,
      );
    }
  }

  /**
   * The state and the tasks after a migration to `target`. The present ones do not change, except for a database
   * outside of a trial. It begins again if an entry changes them between two steps.
   * @throws whatever `migrate` throws.
   */
  *migrate(target: Version, isTrial: boolean): Stepwise<{ readonly state: StoredState; readonly draft: TaskDraft }> {
    const isShared = this.meta.pausedFor?.version === target.manifest.version && !hasDatabase(target.app);
    for (let migration: Migration | undefined; ; yield) {
      // A step that throws leaves nothing to share.
      if (isShared) [migration, this.#migration] = [this.#migration, undefined];
      if (migration?.from !== this.state) migration = this.#newMigration(target, isTrial);
      migration.result ??= migration.next().value;
      if (isShared) this.#migration = migration;
      if (migration.result !== undefined) return { state: migration.result, draft: migration.draft };
    }
  }

  #newMigration(target: Version, isTrial: boolean): Migration {
    const { manifest, pause, now } = this.meta;
    const [runner, from, draft] = [this.#runner, this.state, new TaskDraft(this.tasks)];
    const old = this.#class === undefined ? from : { classState: this.#class.state() };
    const engine = this.engineOf(target.app);
    if (engine === undefined) {
      const work = runner.migrate(target, manifest?.version ?? 0, old, draft);
      return { from, draft, next: () => runner.withoutPromises(isTrial, () => runner.guard(() => work.next())) };
    }
    const steps = databaseSteps(target, manifest?.version ?? 0, old, draft.context()).map(({ run, ...step }) => ({
      ...step,
      run: (database: unknown) => runner.withoutPromises(isTrial, () => run(database)),
    }));
    const environment = { now, seed: '', index: pause?.index ?? 0, ...pause?.stamp };
    runner.guard(() => engine.migrate(steps, environment, isTrial));
    return { from, draft, next: () => ({ done: true, value: NO_STATE }) };
  }

  /** A trial of `migrate`, at once. */
  tryMigration(target: Version): StoredState {
    return complete(this.migrate(target, true)).state;
  }
}

function newPause(target: Manifest, { index, now, seed }: CommandInfo): Meta['pause'] {
  return { index, trials: 0, ...(hasSchema(target) && { stamp: { now, seed } }) };
}

async function beginsWithMessage(snapshot: StoredSnapshot): Promise<boolean> {
  const first: number[] = [];
  for await (const piece of snapshot.read()) {
    first.push(...piece.subarray(0, 3));
    if (first.length >= 3) break;
  }
  return isMessage(Uint8Array.from(first));
}

async function* inOrder(pieces: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* pieces;
}
