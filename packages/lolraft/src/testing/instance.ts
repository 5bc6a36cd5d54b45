import type { DeclaredApp } from '@lolraft/app';
import {
  decode,
  decodeChanges,
  decodeMessage,
  hasChanges,
  UNCHECKED,
  type Entry,
  errorMessage,
  isDeclaredApp,
  isMessage,
  Replica,
  type ReplicaOptions,
  ShardReplica,
  TaskDraft,
  textOf,
} from '@lolraft/app/internal';
import { type AppliedCommand, type CodedApp, InvalidArgumentError, type SnapshotSource } from '@lolraft/raft-core';
import { refuseClassApp } from '../refuse-class-app.js';
import { isShardedApp } from '../sharded-app/sharded-app.js';
import { show } from './difference.js';
import { AppTestError } from './errors.js';
import type { UsedCalls } from './deploys/used-calls.js';

const ALL_KEYS = [{ from: '' }];
const PIECE_BYTES = 16 * 1024;

/** Describes the action of one log entry. */
export interface Step {
  readonly index: number;
  /** `other` is an entry that runs no code of the app. */
  readonly kind: 'command' | 'timer' | 'other';
  readonly name: string;
  /** The encoded input. */
  readonly input: string;
}

export interface InstanceOptions extends Omit<ReplicaOptions, 'guard'> {
  /** Whether the app runs as one shard that has all keys. */
  readonly isSharded?: boolean;
  /** Records the commands that the instance gets. */
  readonly calls?: UsedCalls | undefined;
}

/** @throws {InvalidArgumentError} */
export function checkCode(subject: string, code: unknown): void {
  if (isShardedApp(code)) throw new InvalidArgumentError(`${subject} needs an app without shards`);
  if (isDeclaredApp(code)) return;
  // A class app came as a function that creates it.
  const isFactory = typeof code === 'function' && !/^class\b/.test(String(code));
  refuseClassApp(subject, isFactory ? (code as () => unknown)() : code);
  throw new InvalidArgumentError(`${subject} needs the result of defineApp`);
}

export function describeStep({ index, kind, name, input }: Step): string {
  if (kind === 'other') return `the entry "${name}" at index ${index}`;
  return `the command ${name}(${input === '' ? '' : show(decode(input))})${kind === 'timer' ? ' of a timer' : ''}`;
}

/** One copy of an app. */
export class Instance {
  readonly app: CodedApp<unknown, unknown>;
  readonly replica: Replica;
  /** The last error thrown by a command. Callers get only its message. */
  thrown: unknown;
  readonly #shard: ShardReplica | undefined;
  readonly #calls: UsedCalls | undefined;
  #step: Step | undefined;
  /** The error that `migrate` threw in the leader's trial. */
  #trialError: { readonly error: unknown } | undefined;

  /** @throws {InvalidArgumentError} if the app cannot work. */
  constructor(app: DeclaredApp, { calls, isSharded = false, ...options }: InstanceOptions) {
    this.#calls = calls;
    const guarded: ReplicaOptions = { ...options, guard: (run) => this.#guard(run) };
    if (isSharded) this.#shard = new ShardReplica(app, { ...guarded, serves: () => true, held: () => ALL_KEYS });
    this.replica = this.#shard?.replica ?? new Replica(app, guarded);
    this.app = this.#recording(this.replica.app);
  }

  /** An entry with changes lacks its input, so this records the calls before they are evaluated. */
  #recording(app: Replica['app']): Replica['app'] {
    const { entryEvaluator: evaluator } = app;
    if (evaluator === undefined) return app;
    let last: Uint8Array | undefined;
    const entryEvaluator: typeof evaluator = {
      evaluate: (payload, slot) => {
        // A write that has to wait comes again.
        if (payload !== last) this.#record(payload, slot.index);
        last = payload;
        return evaluator.evaluate(payload, slot);
      },
      placeholder: (payload) => evaluator.placeholder(payload),
      responseToCaller: (index) => evaluator.responseToCaller?.(index),
      endBatch: (lastIndex) => evaluator.endBatch(lastIndex),
    };
    return { ...app, entryEvaluator };
  }

  #record(payload: Uint8Array, index: number): void {
    if (this.#calls === undefined || !isMessage(payload)) return;
    const { entry, input } = readCall(payload);
    const call = { kind: 'command', after: index - 1 } as const;
    if (input === undefined) return;
    if (entry.type === 'command' && entry.version !== UNCHECKED) this.#calls.add({ ...call, name: entry.name, input });
    if (entry.type !== 'fire' || entry.error !== undefined) return;
    const timer = this.replica.machine.tasks.get(entry.key ?? '', entry.id);
    if (timer !== undefined)
      this.#calls.add({ ...call, name: timer.name, input: entry.hasInput === true ? input : timer.input });
  }

  /** On shards: replaces all rows and tasks with what a move would deliver. */
  moveKeys(): void {
    const shard = this.#shard;
    // An import ends the pause of a migration, and would do so only in this copy.
    if (shard === undefined || shard.replica.machine.meta.pausedFor !== undefined) return;
    const { machine } = shard.replica;
    const { base } = machine.meta;
    for (let from: string | undefined = ''; from !== undefined; ) {
      const { bytes, next } = shard.exportKeys({ from }, PIECE_BYTES);
      shard.importKeys({ from, to: next }, bytes);
      from = next;
    }
    // An import makes earlier evaluations stale. This import is in no log, so the leader's changes must still apply.
    machine.meta = { ...machine.meta, base };
    shard.servingChanged(ALL_KEYS);
  }

  /** What `migrate` has thrown in its trial. */
  get migrationError(): unknown {
    return this.#trialError?.error;
  }

  /**
   * Checks the waiting timers and effects of a log of calls. Its schemas can change without a new version, and no
   * migration then checks those tasks.
   * @throws {AppTestError} `MIGRATION_FAILED`
   */
  checkTasks(): void {
    const { latest, rules, tasks } = this.replica.machine;
    try {
      if (rules === latest) new TaskDraft(tasks).check(latest.app, undefined, () => true);
    } catch (error) {
      throw new AppTestError('MIGRATION_FAILED', `${errorMessage(error)} of a new version`, { cause: error });
    }
  }

  /** @throws {AppFailedError} if this code cannot apply the entry. */
  apply(command: AppliedCommand): { readonly step: Step; readonly response: Uint8Array } {
    const step = this.#stepOf(command);
    this.#record(command.payload, command.index);
    this.#step = step;
    try {
      const [response] = this.app.apply([command]) as readonly Uint8Array[];
      return { step, response: response as Uint8Array };
    } finally {
      this.#step = undefined;
    }
  }

  /** A view of the present state. */
  state(): SnapshotSource {
    return this.replica.machine.snapshot();
  }

  #guard<T>(run: () => T): T {
    try {
      return run();
    } catch (error) {
      if (this.#step === undefined && this.replica.machine.mode !== 'changes') this.#trialError = { error };
      else this.thrown = error;
      throw error;
    }
  }

  #stepOf({ index, payload }: AppliedCommand): Step {
    if (!isMessage(payload)) return { index, kind: 'command', name: 'apply', input: textOf(payload) };
    const { entry, input = '' } = readCall(payload);
    if (entry.type === 'command') return { index, kind: 'command', name: entry.name, input };
    const timer = entry.type === 'fire' ? this.replica.machine.tasks.get(entry.key ?? '', entry.id) : undefined;
    if (timer !== undefined) return { index, kind: 'timer', name: timer.name, input: timer.input };
    return { index, kind: 'other', name: entry.type, input };
  }
}

/** Decodes an entry. Its input is undefined if an entry with changes has left it out, and for an operator's SQL. */
function readCall(payload: Uint8Array): { readonly entry: Entry; readonly input: string | undefined } {
  const { header: entry, input: body } = decodeMessage<Entry>(payload);
  if (!hasChanges(payload)) return { entry, input: body };
  const { changes, input } = decodeChanges(body);
  const isOfApp = entry.type !== 'command' || entry.sql === undefined;
  return {
    entry,
    input: isOfApp && changes.base !== undefined && changes.inputLength === undefined ? input : undefined,
  };
}
