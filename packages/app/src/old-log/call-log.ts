import {
  AppError,
  AppFailedError,
  type AppHost,
  type AppliedCommand,
  CorruptionError,
  type RaftApp,
  StorageFailedError,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { complete, type Stepwise, encodeError } from '@lolraft/raft-core/internal';
import type { ClassVersion } from '../declaration.js';
import type { Version } from '../define-app.js';
import { errorMessage, migrating, versionPending, wrongCode } from '../errors.js';
import type { CommandInfo } from '../machine/context.js';
import type { Environment } from '../machine/engine.js';
import { beginEntry, type Commands, evaluate, type Outcome, responseWithoutResult } from '../machine/evaluate.js';
import { decodeMessage, type Entry, isMessage, type UpgradeFailure } from '../machine/messages.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { encodeResponse } from '../machine/response.js';
import type { CommandResult, Runner } from '../machine/runner.js';
import { type Meta, NO_META } from '../machine/snapshot.js';
import { TaskDraft } from '../machine/task-draft.js';
import { hasSchema, isSameVersion, isTablePath, type Manifest, missingFrom } from '../manifest.js';
import { hasDatabase } from '../state/database.js';
import { NO_STATE, splitFields, type StoredState, storeState } from '../state/stored-state.js';
import { decodeInitialState } from './initial-state.js';
import { databaseSteps, migrate } from './migrate.js';
import { classVersionOf, rulesFor } from '../machine/versions.js';

/** Characters from which fields are worth splitting. */
const SPLIT_LENGTH = 200;

/** The entries that change no task during a pause. */
const KEEP_TASKS: readonly Entry['type'][] = ['command', 'fire', 'pause', 'trial', 'upgrade'];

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

interface CallRunner extends Runner {
  /** On shards: replaces the function `migrate`. */
  migrate?(target: Version, from: number, old: Parameters<typeof migrate>[2], draft: TaskDraft): Stepwise<StoredState>;
}

export interface CallsMachine extends ReplicatedState {
  readonly calls: CallLog;
}

/** Applies a log of calls: it runs each command and migration with the code of the version in force. */
export class CallLog implements Commands {
  /** Whether this node has loaded or applied any data of a class app. */
  hasClassData = false;
  /** Whether this node has seen the log of calls follow a class app without data, and no command since. */
  isUnused = false;
  /** The last pause that this process has applied, with a digest of the state in memory and the tasks at that entry. */
  lastPause: { readonly index: number; readonly digest: string } | undefined;
  /** The start of this node, in milliseconds since 1970. */
  startedAt = -Infinity;
  /** By command: the index of the last call from before `startedAt` that this node has run. */
  readonly replayed = new Map<string, number>();
  readonly #machine: ReplicatedState;
  readonly #runner: CallRunner;
  readonly #classHost: ReturnType<ClassVersion['host']> | undefined;
  /** `#classHost` while the class app is in force; otherwise undefined. */
  #class: ReturnType<ClassVersion['host']> | undefined;
  /** The migration in memory of the present pause, which the trial and the `upgrade` entry share. */
  #migration: Migration | undefined;

  constructor(machine: ReplicatedState) {
    this.#machine = machine;
    this.#runner = machine.runner;
    this.#classHost = classVersionOf(machine.code)?.host(machine.runner.log);
    this.#class = this.#classHost;
  }

  attach(host: AppHost): void {
    this.#classHost?.app.attachToHost?.(host);
  }

  /** The class app, as long as its rules are in force. */
  get classApp(): RaftApp | undefined {
    return this.#class?.app;
  }

  /** Installs any class data. Call before the machine takes the state of a snapshot. @throws {AppError} `WRONG_CODE` */
  async install(meta: Meta, classData: StoredSnapshot | undefined): Promise<void> {
    const hosted = meta.manifest === undefined ? this.#classHost : undefined;
    if (hosted === undefined && classData !== undefined) throw wrongCode(CLASS_DATA);
    await hosted?.app.install(classData);
    this.#class = hosted;
    this.hasClassData = classData !== undefined;
    this.isUnused = false;
    this.#migration = this.lastPause = undefined;
  }

  /** Continues from a stored database, with which no class app is in force. */
  resume(): void {
    this.#class = undefined;
  }

  #applyToClass(command: AppliedCommand): Uint8Array {
    if (this.#machine.meta.manifest !== undefined || this.#machine.meta.pausedFor !== undefined)
      return encodeError(new AppError('WRONG_APP', 'the class app is being replaced by a declared app'));
    if (this.classApp === undefined) throw wrongCode(CLASS_DATA);
    this.hasClassData = true;
    return (this.classApp.apply([command]) as readonly Uint8Array[])[0] as Uint8Array;
  }

  /** Applies an entry of a log of calls. */
  apply(command: AppliedCommand): Uint8Array {
    if (!isMessage(command.payload)) return this.#applyToClass(command);
    const { payload, index } = command;
    const { header: entry, input } = decodeMessage<Entry>(payload);
    if (this.#machine.meta.manifest === undefined) {
      if (entry.init !== undefined)
        this.initialize(entry.init, { now: entry.now, seed: `${entry.seed} schema`, index }, entry.state);
      else if (this.#class === undefined) throw wrongCode(CLASS_DATA);
      if (entry.plansInputKeys === true) this.#machine.meta = { ...this.#machine.meta, inputKeys: 'used' };
    }
    const outcome = this.#perform(entry, input, beginEntry(this.#machine, entry, index));
    // The snapshot format of a class app cannot store this metadata.
    if (this.#class !== undefined && this.#machine.meta.pausedFor === undefined) this.#machine.meta = NO_META;
    return typeof outcome === 'string'
      ? encodeResponse(outcome, this.#machine.digest)
      : responseWithoutResult(entry, outcome);
  }

  #perform(entry: Entry, input: string, info: CommandInfo): Outcome {
    const { meta } = this.#machine;
    if (this.migratesTasks && !KEEP_TASKS.includes(entry.type)) this.#migration = undefined;
    switch (entry.type) {
      case 'pause':
        if (meta.pausedFor === undefined && entry.target.version > (meta.manifest?.version ?? 0))
          this.#pause(entry.target, info);
        return undefined;
      case 'trial':
        if (meta.pause !== undefined)
          this.#machine.meta = { ...meta, pause: { ...meta.pause, trials: meta.pause.trials + 1 } };
        return undefined;
      case 'beginChanges':
        if (this.mayEnd && entry.pause === meta.pause?.index && entry.target.version - 1 === meta.manifest?.version) {
          this.#machine.meta = { ...meta, callsEndedAt: info.index };
          this.#beginChanges(entry.target, entry.migrations);
        }
        return undefined;
      case 'splitFields':
        return this.#splitFields();
      // The entry was repeated.
      case 'logCalls':
        return undefined;
      // Stored by 0.3.0 and 0.4.0: their leaders write it at cluster version 8 or higher.
      case 'useInputKeys':
        this.#machine.meta = { ...meta, inputKeys: 'used' };
        return undefined;
      case 'resume':
        this.#endPause(entry.failure ?? meta.upgradeFailure);
        return undefined;
      case 'upgrade':
        this.#upgrade(entry);
        return undefined;
      default:
        return evaluate(this.#machine, this, entry, input, info);
    }
  }

  pendingError(version: number, name?: string): AppError | undefined {
    const { pausedFor } = this.#machine.meta;
    if (pausedFor !== undefined) return migrating(pausedFor);
    const manifest = this.#machine.meta.manifest as Manifest;
    if (name !== undefined && !manifest.commands.includes(name))
      return versionPending(
        `version ${manifest.version} of ${manifest.name} is in force, without the command ${name}: ` +
          'deploy code that has it to all members',
      );
    if (manifest.version !== version) return versionPending('the version of the app has just changed');
    return undefined;
  }

  run(name: string, input: string, info: CommandInfo): CommandResult | AppError {
    const { app } = this.#machine.rules as Version;
    const { commands } = this.#machine.meta.manifest as Manifest;
    this.isUnused = false;
    if (info.now <= this.startedAt) this.replayed.set(name, info.index);
    this.use(name);
    const result = this.#runner.command(
      { app, commands, name, input, info, engine: this.#machine.engineOf(app) },
      this.#machine,
    );
    if (result instanceof AppError) return result;
    if (this.#machine.meta.unused !== undefined)
      for (const task of result.scope.changes?.values() ?? []) if (task?.kind === 'timer') this.use(task.name);
    return result;
  }

  /** From now on, all code must have this command. @throws {AppError} `WRONG_CODE` if this code lacks it. */
  use(command: string): void {
    if (this.#machine.meta.unused?.includes(command) !== true) return;
    this.#machine.meta = { ...this.#machine.meta, unused: missingFrom([command], this.#machine.meta.unused) };
    this.#machine.rules = rulesFor(
      this.#machine.code,
      this.#machine.meta.manifest as Manifest,
      this.#machine.meta.unused,
    );
  }

  /** Whether to split the fields. A state that declares none is a dictionary or has only tables, and gains nothing. */
  get wantsSplit(): boolean {
    const { isSplit, length } = this.#machine.state.fields;
    return !isSplit && length > SPLIT_LENGTH && this.#machine.meta.manifest?.fields.every(isTablePath) === false;
  }

  #splitFields(): AppError | undefined {
    try {
      // The trial of a migration must have seen the very state.
      if (this.#machine.meta.pausedFor === undefined && !this.#machine.usesEngine)
        this.#machine.state = splitFields(this.#machine.state);
      return undefined;
    } catch (error) {
      if (error instanceof AppError) return error;
      throw error;
    }
  }

  // ---- versions ----

  /** Whether the migration of the present pause depends on the tasks. */
  get migratesTasks(): boolean {
    return this.#machine.meta.pausedFor !== undefined && this.#migration?.draft.isUsed === true;
  }

  /** Puts the first version in force. @throws {AppError} `WRONG_CODE` */
  initialize(manifest: Manifest, environment: Environment = this.#machine.meta, state?: Entry['state']): void {
    const { app } = rulesFor(this.#machine.code, manifest, this.#machine.meta.unused);
    const engine = this.#machine.engineOf(app);
    engine?.migrate([{ app, run: () => undefined }], environment, false);
    if (engine !== undefined) this.#putInForce(manifest, NO_STATE);
    else this.#putInForce(manifest, state ? decodeInitialState(state) : storeState(app.state()));
    if (state !== undefined) this.#machine.meta = { ...this.#machine.meta, mayRaise: true };
    // Otherwise a replay would call the `state()` of later code.
    this.#machine.wantsSnapshot = !state;
  }

  #putInForce(manifest: Manifest, state: StoredState): void {
    this.#machine.rules = rulesFor(this.#machine.code, manifest, this.#machine.meta.unused);
    this.#machine.meta = { ...this.#machine.meta, manifest };
    this.#machine.state = state;
    this.#class = undefined;
  }

  #pause(target: Manifest, info: CommandInfo): void {
    const { meta, digest } = this.#machine;
    this.#machine.meta = { ...meta, pausedFor: target, pause: newPause(target, info) };
    this.lastPause = { index: info.index, digest: `${digest} ${meta.sequence}` };
  }

  #endPause(upgradeFailure: UpgradeFailure | undefined): void {
    this.#machine.meta = { ...this.#machine.meta, pausedFor: undefined, pause: undefined, upgradeFailure };
    this.#migration = undefined;
  }

  /** Applies an `upgrade` entry. A late or repeated one has no effect. */
  #upgrade({ target, removes, migrations }: Extract<Entry, { type: 'upgrade' }>): void {
    const { manifest, pausedFor, unused = [] } = this.#machine.meta;
    if (manifest?.version === target.version) {
      if (pausedFor !== undefined || (!removes && missingFrom(target.commands, manifest.commands).length > 0)) return;
      this.#machine.meta = {
        ...this.#machine.meta,
        unused: missingFrom(missingFrom(unused, manifest.commands), target.commands),
      };
      this.#putInForce(target, this.#machine.state);
      this.#endPause(undefined);
    } else if (pausedFor !== undefined && isSameVersion(pausedFor, target)) {
      // Stored by 0.3.0 and 0.4.0: they have ended a log of calls as an upgrade.
      if (target.replicate === 'changes') this.#beginChanges(target, migrations);
      else this.upgradeTo(target);
    }
  }

  /** Whether `beginChanges` would take effect. It depends only on the log. */
  get mayEnd(): boolean {
    const { meta, tasks, isMoving } = this.#machine;
    const isMigrating = meta.pausedFor !== undefined && meta.pausedFor.replicate !== 'changes';
    return !isMigrating && !isMoving && tasks.newerKeys.size === 0;
  }

  /** The last entry of a log of calls. It keeps the state as it is. */
  #beginChanges(target: Manifest, migrations: Meta['migrations']): void {
    const machine = this.#machine;
    const fieldsMayDiffer = !(machine.usesEngine || machine.isSharded) || undefined;
    machine.meta = { ...machine.meta, unused: undefined, inputKeys: 'used', base: '', migrations, fieldsMayDiffer };
    this.#putInForce(target, machine.state);
    this.#endPause(undefined);
    machine.wantsSnapshot = true;
  }

  /** Migrates the state, and puts a higher version in force. @throws {AppError} `WRONG_CODE` */
  upgradeTo(target: Manifest): void {
    const { state, draft } = complete(this.#migrateAtEntry(target));
    draft.commit();
    this.isUnused = this.#class !== undefined && !this.hasClassData;
    this.#machine.meta = { ...this.#machine.meta, unused: undefined };
    this.#putInForce(target, state);
    this.#endPause(undefined);
    this.#machine.wantsSnapshot = true;
  }

  /** During a pause: does the long part of an `upgrade` entry ahead of `apply`. @throws {AppFailedError} */
  *prepare({ payload, index }: AppliedCommand): Stepwise<void> {
    const { pausedFor } = this.#machine.meta;
    if (pausedFor?.replicate === 'changes') return;
    try {
      const entry = isMessage(payload) ? decodeMessage<Entry>(payload).header : undefined;
      if (pausedFor !== undefined && entry?.type === 'upgrade' && isSameVersion(entry.target, pausedFor))
        yield* this.#migrateAtEntry(pausedFor);
    } catch (error) {
      throw new AppFailedError(index, error);
    }
  }

  *#migrateAtEntry(target: Manifest): ReturnType<CallLog['migrate']> {
    const rules = rulesFor(this.#machine.code, target);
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
    const isShared = this.#machine.meta.pausedFor?.version === target.manifest.version && !hasDatabase(target.app);
    for (let migration: Migration | undefined; ; yield) {
      // A step that throws leaves nothing to share.
      if (isShared) [migration, this.#migration] = [this.#migration, undefined];
      if (migration?.from !== this.#machine.state) migration = this.#newMigration(target, isTrial);
      migration.result ??= migration.next().value;
      if (isShared) this.#migration = migration;
      if (migration.result !== undefined) return { state: migration.result, draft: migration.draft };
    }
  }

  #newMigration(target: Version, isTrial: boolean): Migration {
    const { manifest, pause, now } = this.#machine.meta;
    const [runner, from, draft] = [this.#runner, this.#machine.state, new TaskDraft(this.#machine.tasks)];
    const version = manifest?.version ?? 0;
    const old = this.#class === undefined ? from : { classState: this.#class.state(isTrial) };
    const engine = this.#machine.engineOf(target.app);
    if (engine === undefined) {
      const work = runner.migrate?.(target, version, old, draft) ?? migrate(target, version, old, draft.context());
      return { from, draft, next: () => runner.withoutPromises(isTrial, () => runner.guard(() => work.next())) };
    }
    const steps = databaseSteps(target, version, old, draft.context()).map(({ run, ...step }) => ({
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
