// The promises of one command at the leader. The rules:
//
// 1. A promise is the command's if the command creates it, or a callback of one of its promises does.
// 2. They are watched until the microtasks have run. A command that creates none is not watched.
// 3. The command has failed if its state was used again by then, or if a promise is rejected and has no handler.
//    A logger or tracer does neither.
// 4. A promise has a handler if another one derives from it, as by `then` or `await`. V8 does not tell that for a
//    subclass of Promise, so the rejection of such a promise is only reported.
// 5. Some built-ins, such as `for await` over an array, add a handler without such a promise. Their rejections fail the
//    command. The hooks do not show which promise they read, so an exception would also excuse a dropped rejection.
import v8 from 'node:v8';
import { databaseUser, type LateUseListener, observePromises } from '../dropped-promises.js';

// A test cluster forbids these functions during a command, and fake timers would keep a watch from ending.
const inMicrotask = globalThis.queueMicrotask;
const inNextTick = process.nextTick.bind(process);

export function afterMicrotasks(work: () => void): void {
  // A tick that a microtask queues runs after the last microtask.
  inMicrotask(() => inNextTick(work));
}

interface Watched {
  readonly owner: CommandPromises | undefined;
  readonly parent: Watched | undefined;
  handlers: number;
  isSettled: boolean;
}

const watched = new WeakMap<Promise<unknown>, Watched>();
/** The command whose function or callback is running. */
let running: CommandPromises | undefined;
let isAddingHandlers = false;
let watches = 0;
let stopHooks: (() => void) | undefined;

function track(promise: Promise<unknown>, parentPromise: Promise<unknown> | undefined): void {
  const known = watched.get(promise);
  // Two hooks may report a promise, in any order.
  if (isAddingHandlers || known?.owner !== undefined) return;
  const parent = parentPromise && watched.get(parentPromise);
  if (running === undefined && parent?.owner === undefined) return;
  if (parent !== undefined && known === undefined) parent.handlers++;
  watched.set(promise, { owner: running, parent, handlers: 0, isSettled: false });
  running?.add(promise);
}

function enter(command: CommandPromises | undefined): void {
  running = command?.isWatching === true ? command : undefined;
}

const HOOKS: v8.HookCallbacks = {
  init: track,
  before: (promise) => enter(watched.get(promise)?.owner),
  after: () => {
    const command = running;
    enter(undefined);
    command?.catchRejections();
  },
  settled: (promise) => {
    const own = watched.get(promise);
    if (own === undefined || own.isSettled) return;
    own.isSettled = true;
    // `await` wraps a plain value in a promise whose parent is that of the async function. It is no handler.
    if (own.parent?.isSettled === false) own.parent.handlers--;
  },
};

/** What has failed a command. Any value can be thrown, also undefined. */
export interface Failure {
  readonly error: unknown;
}

type OnLate = (error: unknown, kind: 'use' | 'rejection') => void;

export class CommandPromises implements LateUseListener {
  /** The command's failure, if any. Set if it has created a promise, and resolved once the microtasks have run. */
  outcome: Promise<Failure | undefined> | undefined;
  isWatching = false;
  /** How many of the promises have not settled. */
  pending = 0;
  /** Called when one of the command's promises settles. */
  onSettled: ((isLast: boolean) => void) | undefined;
  readonly #onLate: OnLate;
  #uncaught: Promise<unknown>[] = [];
  readonly #rejected: (readonly [Promise<unknown>, unknown])[] = [];
  #failure: Failure | undefined;
  #resolve: ((failure: Failure | undefined) => void) | undefined;

  /** @param onLate gets each use of the state, and each rejection without a handler, that cannot fail the command. */
  constructor(onLate: OnLate) {
    this.#onLate = onLate;
  }

  /** Calls the function of the command. */
  run<T>(command: () => T, hasDatabase: boolean): T {
    const outer = running;
    enter(undefined);
    try {
      return observePromises(hasDatabase ? () => databaseUser.run(this, command) : command, (promise, parent) => {
        if (!this.isWatching) this.#begin();
        track(promise, parent);
      });
    } finally {
      enter(undefined);
      if (this.isWatching) {
        this.outcome = new Promise((resolve) => (this.#resolve = resolve));
        this.catchRejections();
      }
      enter(outer);
    }
  }

  add(promise: Promise<unknown>): void {
    this.#uncaught.push(promise);
    this.pending++;
  }

  onLateUse(error: unknown): void {
    if (this.isWatching) this.#failure ??= { error };
    else this.#onLate(error, 'use');
  }

  /** Adds a handler to each new promise, because a rejection would otherwise end the process. */
  catchRejections(): void {
    isAddingHandlers = true;
    const settle = (): void => {
      this.pending--;
      this.onSettled?.(this.pending === 0);
    };
    for (const promise of this.#uncaught)
      void Promise.resolve(promise).then(settle, (error: unknown) => {
        settle();
        if (this.isWatching && promise.constructor === Promise) this.#rejected.push([promise, error]);
        else if (!hasHandler(promise)) this.#onLate(error, 'rejection');
      });
    isAddingHandlers = false;
    this.#uncaught = [];
  }

  #begin(): void {
    this.isWatching = true;
    // eslint-disable-next-line @typescript-eslint/no-this-alias -- The hooks are shared by all commands.
    running = this;
    if (watches++ === 0) stopHooks = v8.promiseHooks.createHook(HOOKS) as () => void;
    afterMicrotasks(() => this.#end());
  }

  #end(): void {
    this.isWatching = false;
    enter(undefined);
    if (--watches === 0) stopHooks?.();
    for (const [promise, error] of this.#rejected) if (!hasHandler(promise)) this.#failure ??= { error };
    this.#resolve?.(this.#failure);
  }
}

function hasHandler(promise: Promise<unknown>): boolean {
  return watched.get(promise)?.handlers !== 0;
}
