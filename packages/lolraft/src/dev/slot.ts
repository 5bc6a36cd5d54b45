import { setTimeout } from 'node:timers/promises';
import type { DeclaredApp } from '@lolraft/app';
import { AppError } from '@lolraft/raft-core';
import type { DeclaredNode } from '../declared-app/node.js';

type Node = DeclaredNode<DeclaredApp>;
type Method = (...parameters: unknown[]) => unknown;

/** Milliseconds for which a takeover lets the calls of the old node finish. */
const DRAIN_TIMEOUT = 1_000;
/** Hot reloading may evaluate this module several times, so the slots are global. */
const SLOTS = Symbol.for('lolraft.dev.slots');
/** The methods of a node, beside commands and queries, that call the cluster. */
const CALLS: readonly (string | symbol)[] = ['status', 'failures', 'tasks', 'retry', 'drop', 'dismiss'];
/** These, and `close`, act on the node that `start` has returned. So no handler runs twice, and no successor ends. */
const OWN: readonly (string | symbol)[] = ['handle', 'cron', 'lead'];

/** The node that runs in one development folder of this process. */
export class Slot {
  #node: Node | undefined;
  /** Starts `#node` again. Undefined once the program has closed it. */
  #restart: (() => Promise<Node>) | undefined;
  /** Give a restarted node its handlers, cron jobs and work. */
  #registrations: ((node: Node) => unknown)[] = [];
  /** Settles after the last takeover that has begun. */
  #queue: Promise<unknown> = Promise.resolve();
  /** Set while neither the old node nor the new one takes calls. */
  #gap: Promise<unknown> | undefined;
  readonly #calls = new Set<Promise<unknown>>();

  static of(folder: string): Slot {
    const slots = ((globalThis as { [SLOTS]?: Map<string, Slot> })[SLOTS] ??= new Map<string, Slot>());
    const slot = slots.get(folder) ?? new Slot();
    slots.set(folder, slot);
    return slot;
  }

  /**
   * Closes the present node, and starts the next. The result follows later takeovers.
   * @param OwnError the `AppError` of the caller's copy of lol. A later node may come from another copy.
   */
  async takeOver<A extends DeclaredApp>(
    start: () => Promise<DeclaredNode<A>>,
    OwnError: typeof AppError,
  ): Promise<DeclaredNode<A>> {
    const started = this.#queue.then(async () => {
      // Running handlers may still need the old node.
      await this.#node?.raft.host.handOverToStop();
      const next = this.#replace(start);
      this.#gap = Promise.allSettled([next]).then(() => (this.#gap = undefined));
      return await next;
    });
    this.#queue = Promise.allSettled([started]).then(() => this.#gap);
    return this.#proxy(await started, start, OwnError) as DeclaredNode<A>;
  }

  async #replace(start: () => Promise<Node>): Promise<Node> {
    await Promise.race([Promise.allSettled(this.#calls), setTimeout(DRAIN_TIMEOUT, undefined, { ref: false })]);
    await this.#node?.close();
    try {
      this.#node = await start();
    } catch (error) {
      // A mistake in the new code must not end the watches of open pages.
      if (this.#restart === undefined) throw error;
      this.#node = await this.#restart();
      for (const register of this.#registrations) register(this.#node);
      throw error;
    }
    this.#registrations = [];
    this.#restart = start;
    return this.#node;
  }

  #proxy(own: Node, start: () => Promise<Node>, OwnError: typeof AppError): Node {
    const call =
      (select: (node: Node) => Method): Method =>
      (...parameters) =>
        this.#call((node) => select(node)(...parameters)).catch((error: unknown) => {
          const { code, appCode = '', message = '', details = new Uint8Array() } = Object(error) as Partial<AppError>;
          if (code !== 'APP_ERROR' || error instanceof OwnError) throw error;
          throw new OwnError(appCode, message, { details });
        });
    const forEach = (methods: object, make: (name: string) => Method): object =>
      Object.freeze(Object.fromEntries(Object.keys(methods).map((name) => [name, make(name)])));
    const members: Record<string | symbol, unknown> = {
      commands: forEach(own.commands, (name) => call((node) => methodOf(node.commands, name))),
      queries: forEach(own.queries, (name) => call((node) => methodOf(node.queries, name))),
      watch: forEach(own.watch, (name) => this.#watch(name)),
    };
    for (const name of CALLS) members[name] = call((node) => methodOf(node, name));
    for (const name of OWN)
      members[name] = (...parameters: unknown[]): void => {
        if (this.#restart !== start) return void methodOf(own, name)(...parameters);
        const register = (node: Node): unknown => methodOf(node, name)(...parameters);
        register(this.#node as Node);
        this.#registrations.push(register);
      };
    members['close'] = members[Symbol.asyncDispose] = (): Promise<void> => {
      if (this.#restart !== start) return own.close();
      this.#restart = undefined;
      return (this.#node as Node).close();
    };
    return new Proxy(own, {
      get: (_, name): unknown => {
        if (Object.hasOwn(members, name)) return members[name];
        const value: unknown = Reflect.get(this.#node ?? own, name);
        return typeof value === 'function' && name !== 'constructor' ? value.bind(this.#node) : value;
      },
    });
  }

  async #call(send: (node: Node) => unknown): Promise<unknown> {
    while (this.#gap !== undefined) await this.#gap;
    const call = Promise.resolve(send(this.#node as Node));
    this.#calls.add(call);
    try {
      return await call;
    } finally {
      this.#calls.delete(call);
    }
  }

  /** A watch that a takeover has ended continues on the next node. */
  #watch(name: string): Method {
    return (...parameters) => {
      let node = this.#node as Node;
      const open = (): AsyncGenerator => methodOf(node.watch, name)(...parameters) as AsyncGenerator;
      let results = open();
      let isEnded = false;
      const advance = async (): Promise<boolean> => {
        while (this.#gap !== undefined) await this.#gap;
        if (isEnded || node === this.#node) return false;
        node = this.#node as Node;
        results = open();
        return true;
      };
      const all = (async function* () {
        do yield* results;
        while (await advance());
      })();
      // `return` of a generator waits for a pending `next`, which waits for a change that may never come.
      const end = all.return.bind(all);
      all.return = async (value) => {
        isEnded = true;
        await results.return(undefined);
        return await end(value);
      };
      return all;
    };
  }
}

/** @throws {AppError} */
function methodOf(object: object, name: string | symbol): Method {
  const method: unknown = Reflect.get(object, name);
  if (typeof method === 'function') return method.bind(object) as Method;
  throw new AppError('UNKNOWN_COMMAND', `the reloaded app has no command or query ${String(name)}`);
}
