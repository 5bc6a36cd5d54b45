import type { DeclaredApp, MigrationContext, PendingTask } from '../declaration.js';
import { errorMessage, invalidValue } from '../errors.js';
import { checkEncoded } from '../schema.js';
import { decode } from '../state/codec.js';
import { encodeTaskInput, type NewerKey, type Task, type TaskRecord, type Tasks } from './tasks.js';

/** Why `app` could not run a timer or an effect. Undefined if it could. */
export function taskError(
  app: DeclaredApp,
  { kind, name, input }: Task,
  otherwise = 'rewrite or drop them in migrate',
): string | undefined {
  const schemas = kind === 'timer' ? app.input : app.effects;
  const waiting = kind === 'timer' ? `timers wait for the command ${name}` : `effects of the name ${name} wait`;
  if (!Object.hasOwn(kind === 'timer' ? app.commands : schemas, name))
    return `${waiting}: keep it until they have run, or ${otherwise}`;
  try {
    if (Object.hasOwn(schemas, name)) checkEncoded(schemas, name, input);
    return undefined;
  } catch (error) {
    return `${waiting}, and ${errorMessage(error)}. Accept the old input, or ${otherwise}`;
  }
}

/** The timers and effects during a migration. The stored ones change only by `commit`. */
export class TaskDraft {
  readonly tasks: Tasks;
  /** Whether a `migrate` has looked at them. */
  wasRead = false;
  /** Whether the result of the migration may depend on them. */
  isUsed = false;
  /** On shards: the newer keys that the migration has reached, each with the records that replace it. */
  readonly unpacked = new Map<NewerKey, readonly TaskRecord[]>();
  /** By the stored task. Undefined drops it. */
  readonly #changes = new Map<Task, Task | undefined>();

  constructor(tasks: Tasks) {
    this.tasks = tasks;
  }

  /** What the migration has made of a stored task. */
  resultOf(stored: Task): Task | undefined {
    return this.#changes.has(stored) ? this.#changes.get(stored) : stored;
  }

  /** @param some on shards: the tasks of one key. */
  context(some?: () => readonly Task[]): MigrationContext {
    return { tasks: { [Symbol.iterator]: () => this.#pending(some?.() ?? this.tasks.values()) } };
  }

  *#pending(tasks: Iterable<Task>): Generator<PendingTask> {
    this.wasRead = this.isUsed = true;
    for (const stored of tasks) {
      const task = this.resultOf(stored);
      if (task === undefined || task.kind === 'cron') continue;
      yield {
        key: task.id,
        kind: task.kind,
        name: task.name,
        input: decode(task.input),
        rewrite: (change) => this.#rewrite(stored, change),
        drop: () => void this.#changes.set(stored, undefined),
      };
    }
  }

  #rewrite(stored: Task, change: Parameters<PendingTask['rewrite']>[0]): void {
    const task = this.resultOf(stored);
    if (task === undefined) return;
    const { name = task.name, input, ...others } = { ...change };
    if (Object(change) !== change || typeof name !== 'string' || Object.keys(others).length > 0)
      throw invalidValue('rewrite takes { name, input }');
    const text = 'input' in change ? encodeTaskInput(input, `the ${task.kind} ${name}`) : task.input;
    this.#changes.set(stored, { ...task, name, input: text });
  }

  /**
   * Checks that `target` can run each waiting task that `old` could run. Only a trial does, because schemas may change
   * without a new version.
   * @param hasHandler an effect that `target` has removed can still run by its handler.
   * @throws {AppError} `INVALID_VALUE`
   */
  check(target: DeclaredApp, old?: DeclaredApp, hasHandler?: (effect: Task) => boolean): void {
    for (const stored of this.tasks.values()) {
      const task = this.resultOf(stored);
      if (task === undefined || task.kind === 'cron' || task.error !== undefined) continue;
      if (task.kind === 'effect' && !Object.hasOwn(target.effects, task.name) && hasHandler?.(task) === true) continue;
      const error = taskError(target, task);
      if (error !== undefined && (old === undefined || taskError(old, stored) === undefined)) throw invalidValue(error);
    }
  }

  commit(): void {
    for (const [{ key, id }, records] of this.unpacked) {
      this.tasks.delete(key, id);
      for (const record of records) this.tasks.put(record);
    }
    for (const [stored, task] of this.#changes) {
      if (task === undefined) this.tasks.delete(stored.key, stored.id);
      else this.tasks.put(task, this.tasks.isQueued(stored));
    }
  }
}
