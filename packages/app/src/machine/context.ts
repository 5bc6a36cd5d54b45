import { createHash } from 'node:crypto';
import type { LimitedCall } from '../guard/call-limits.js';
import type { Context, DeclaredApp, EmitOptions } from '../declaration.js';
import { bugError, invalidValue } from '../errors.js';
import { encodeTaskInput, type Task, type Tasks } from './tasks.js';
import { lateUse, type LateUseListener } from '../dropped-promises.js';
import { sortProperties } from '../state/codec.js';
import { checkDeadline } from '../deadline.js';
import { copyString } from '../state/copy-string.js';
import type { Trace } from '../tracing.js';

/** The largest time value of a `Date`, in milliseconds. */
const MAX_DATE = 8.64e15;

/** @limit Characters of an ordering key. */
const MAX_ORDERING_KEY = 256;

type NewTask = Omit<Task, 'id' | 'key' | 'sequence' | 'attempts'>;

/** How long the leader keeps expired keys, and how many bytes of them. */
export interface SpareKeys {
  readonly time: number;
  readonly maxBytes: number;
}

export interface CommandInfo {
  readonly index: number;
  /** The date of the command, in milliseconds since 1970. */
  readonly now: number;
  readonly seed: string;
  /** On shards: the key of the command. */
  readonly key: string | undefined;
  /** The id of the timer that has fired, if the ids of new tasks derive from it. */
  readonly timer?: string | undefined;
  readonly isTimer?: true | undefined;
  /** How the guard knows the call, if not by the input that the command gets. */
  readonly identity?: Pick<LimitedCall, 'input' | 'inputHash' | 'isTimer'> | undefined;
  /** The trace for the command's span and tasks. The command must not get it, because replicas may differ in it. */
  readonly trace?: Trace | undefined;
  /** With `timer`: see `Meta.inputKeys`. */
  readonly hasInputKeys?: boolean | undefined;
  /** Whether the result is stored for an idempotency key. */
  readonly storesResult?: boolean | undefined;
  /** See `Stamp.ordering`. */
  readonly ordering?: boolean | undefined;
  /** The most expired results that the command may delete, if its entry has to list them. */
  readonly maxExpired?: number | undefined;
  /** How expired idempotency keys are kept, only at the leader of a log of changes. If unset, they count as deleted. */
  readonly spareKeys?: SpareKeys | undefined;
}

/** The context of one command. It collects the command's timers and effects, which count only if it succeeds. */
export class CommandScope {
  readonly context: Context;
  /** Whether the command has given an ordering key that its entry does not allow. */
  lacksOrdering = false;
  readonly #app: DeclaredApp;
  readonly #commands: readonly string[];
  readonly #tasks: Tasks;
  readonly #info: CommandInfo;
  /** The changed tasks, by id. Undefined cancels a timer. */
  #changes: Map<string, Omit<Task, 'sequence'> | undefined> | undefined;
  /** From the first savepoint on: what undoes each change. */
  #undo: (() => void)[] | undefined;
  #randomBytes: Buffer | undefined;
  #blocks = 0;
  /** For a timer's command: how many tasks it has added, by what their ids derive from. */
  #counts: Map<string, number> | undefined;
  #hasEnded = false;
  #lateUseListener: LateUseListener | undefined;

  /** @param commands the names of the commands in force. */
  constructor(app: DeclaredApp, commands: readonly string[], tasks: Tasks, info: CommandInfo) {
    this.#app = app;
    this.#commands = commands;
    this.#tasks = tasks;
    this.#info = info;
    this.context = {
      now: new Date(info.now),
      random: () => this.#random(6).readUIntBE(0, 6) / 2 ** 48,
      uuid: () => toUuid(this.#random(16)),
      after: (delay, command, input?: unknown) =>
        this.#addTimer(typeof delay === 'number' ? info.now + Math.ceil(delay) : NaN, command, input, info.now),
      at: (date, command, input?: unknown) => this.#addTimer(Number(date), command, input),
      cancel: (id) => this.#cancel(id),
      emit: (name, input?: unknown, options?: EmitOptions) => this.#emit(name, input, options),
    };
  }

  /** By id: the tasks that the command has added, or undefined for a timer that it has cancelled. */
  get changes(): ReadonlyMap<string, Omit<Task, 'sequence'> | undefined> | undefined {
    return this.#changes;
  }

  /** Gives the new tasks their `build`. */
  setBuild(buildOf: (task: NewTask) => Task['build']): void {
    for (const [id, task] of this.#changes ?? [])
      if (task !== undefined) this.#changes?.set(id, { ...task, build: buildOf(task) });
  }

  /** Stores the timers and effects. `sequence` gives the number of the next task. */
  commit(sequence: (isOrdered: boolean) => number): void {
    if (this.#changes === undefined) return;
    for (const [id, task] of this.#changes) {
      if (task === undefined) this.#tasks.delete(this.#info.key ?? '', id);
      else this.#tasks.put({ ...task, sequence: sequence(task.orderingKey !== undefined) });
    }
  }

  /** See `Environment.savepoint`. */
  savepoint(): () => void {
    const undo = (this.#undo ??= []);
    const { length } = undo;
    return () => {
      while (undo.length > length) undo.pop()?.();
    };
  }

  #change(id: string, task: Omit<Task, 'sequence'> | undefined): void {
    this.#changes ??= new Map();
    const changes = this.#changes;
    const old = changes.get(id);
    this.#undo?.push(() => (old === undefined ? changes.delete(id) : changes.set(id, old)));
    changes.set(id, task);
  }

  end(lateUseListener?: LateUseListener): void {
    this.#lateUseListener = lateUseListener;
    this.#hasEnded = true;
  }

  #checkOpen(): void {
    checkDeadline();
    if (this.#hasEnded) throw lateUse('the context was used after its command had ended', this.#lateUseListener);
  }

  /** Random bytes from SHA-256 in counter mode, so that one number or id does not reveal another. */
  #random(length: number): Buffer {
    this.#checkOpen();
    if (this.#randomBytes === undefined || this.#randomBytes.length < length) {
      const { seed, index } = this.#info;
      this.#randomBytes = createHash('sha256')
        .update(`${seed} ${index} ${this.#blocks++}`)
        .digest();
    }
    const bytes = this.#randomBytes.subarray(0, length);
    this.#randomBytes = this.#randomBytes.subarray(length);
    return bytes;
  }

  /**
   * A timer fires again after a restore, and its tasks must then have the same ids. Its random numbers stay those of
   * the entry, because a client may know the timer's id.
   *
   * The state may differ by then, so an effect keeps its id only if it is equal, at whatever position. The id of a
   * timer ignores its input: a date in there would otherwise change the keys of all later effects of its chain.
   */
  #newId({ kind, name, input, orderingKey }: NewTask): string {
    const { timer, hasInputKeys } = this.#info;
    // Stored by 0.1.0 to 0.4.0: below cluster version 7, the tasks of a timer get random ids too.
    if (timer === undefined) return toUuid(this.#random(16));
    this.#checkOpen();
    const what =
      hasInputKeys === true && kind === 'effect'
        ? JSON.stringify([name, orderingKey, sortProperties(input, () => `the input of the effect ${name}`)])
        : `${kind} ${name}`;
    const count = (this.#counts ??= new Map<string, number>()).get(what) ?? 0;
    this.#counts.set(what, count + 1);
    return toUuid(createHash('sha256').update(`${timer} ${count} ${what}`).digest().subarray(0, 16));
  }

  #addTimer(due: number, name: string, input: unknown, since?: number): string {
    if (!this.#commands.includes(name))
      throw bugError('UNKNOWN_COMMAND', `a timer needs the name of a command, and there is no command ${name}`);
    if (!(Math.abs(due) <= MAX_DATE))
      throw bugError('INVALID_TIMER', `the timer for ${name} needs a number of milliseconds, or a valid Date`);
    return this.#add({ kind: 'timer', name, input: encodeTaskInput(input, `the timer for ${name}`), due, since });
  }

  #emit(name: string, input: unknown, options: EmitOptions | null | undefined): string {
    if (!Object.hasOwn(this.#app.effects, name))
      throw bugError('UNKNOWN_EFFECT', `there is no effect ${name}: add it to the effects of the app`);
    const text = encodeTaskInput(input, `the effect ${name}`);
    const isAllowed = this.#info.ordering === true;
    this.lacksOrdering ||= !isAllowed && options?.orderingKey !== undefined;
    const orderingKey = isAllowed ? checkOrderingKey(options?.orderingKey) : undefined;
    return this.#add({ kind: 'effect', name, input: text, due: this.#info.now, orderingKey });
  }

  #add(task: NewTask): string {
    const { kind, input, due, since } = task;
    const [name, orderingKey] = [copyString(task.name), task.orderingKey && copyString(task.orderingKey)];
    const id = this.#newId(task);
    // A timer that renews itself would continue one trace for ever.
    const trace = kind === 'timer' && this.#info.isTimer === true ? undefined : this.#info.trace;
    const added = { id, key: this.#info.key ?? '', kind, name, input, due, attempts: 0, since, orderingKey };
    this.#change(id, trace === undefined ? added : { ...added, trace });
    return id;
  }

  #cancel(id: string): boolean {
    this.#checkOpen();
    if (typeof id !== 'string') return false;
    const task = this.#changes?.has(id) === true ? this.#changes.get(id) : this.#tasks.get(this.#info.key ?? '', id);
    if (task?.kind !== 'timer' || task.error !== undefined) return false;
    this.#change(id, undefined);
    return true;
  }
}

/** @throws {AppError} `INVALID_VALUE` */
function checkOrderingKey(key: unknown): string | undefined {
  if (key === undefined || (typeof key === 'string' && key.length <= MAX_ORDERING_KEY)) return key;
  if (typeof key === 'bigint' || (typeof key === 'number' && Number.isFinite(key)))
    return checkOrderingKey(String(key));
  throw invalidValue(`an ordering key must be a number, or a string of at most ${MAX_ORDERING_KEY} characters`);
}

function toUuid(bytes: Buffer): string {
  // The version and the variant of RFC 9562.
  bytes[6] = ((bytes[6] as number) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] as number) & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
