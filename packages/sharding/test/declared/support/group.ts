import type { DeclaredApp } from '@lolraft/app';
import { Caller, decodeResult, migrate, type Replica, ShardReplica, Workers } from '@lolraft/app/internal';
import { type AppHost, type RaftApp, systemClock } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import type { KeyRange } from '../../../src/index.js';
import { ALL_KEYS, holdsKey } from '../../../src/keys/key-range.js';

type Options = Partial<ConstructorParameters<typeof ShardReplica>[1]>;

/** One replica without Raft: each write is prepared, evaluated and applied at once. */
export class Group {
  readonly shard: ShardReplica;
  readonly #caller: Caller<undefined>;
  held: KeyRange[];
  #index = 0;

  /** Creates a group without state. If the app comes from `asReleased`, the first entry creates the state. */
  constructor(app: DeclaredApp, held: KeyRange[] = [ALL_KEYS], options: Options = {}) {
    this.held = held;
    this.#caller = new Caller(app, undefined as never, {});
    this.shard = new ShardReplica(app, {
      log: () => undefined,
      workers: new Workers(app),
      serves: (key) => this.held.some((range) => holdsKey(range, key)),
      held: () => this.held,
      ...options,
    });
  }

  /** A group with the initial state. */
  static async create(app: DeclaredApp, options?: Options): Promise<Group> {
    const group = new Group(app, [ALL_KEYS], options);
    await group.migrate();
    return group;
  }

  /** A group with this code, which has got all keys of `source` by a move. */
  static withKeysOf(source: Group, app: DeclaredApp): Group {
    const group = new Group(app);
    group.importFrom(source);
    return group;
  }

  get machine(): Replica['machine'] {
    return this.shard.replica.machine;
  }

  /** Runs the pending migrations. @param beforeEntry is called before each of their entries. */
  migrate(beforeEntry?: (payload: Uint8Array) => void): Promise<void> {
    const { machine, entries, modes } = this.shard.replica;
    const write = async (payload: Uint8Array): Promise<Uint8Array> => {
      beforeEntry?.(payload);
      return this.#apply(this.evaluate(payload), this.shard.app);
    };
    const leader = { machine, entries, signal: new AbortController().signal, host: { clock: systemClock(), write } };
    return migrate(leader, modes.changes.build.plan.pending, 'build');
  }

  request(name: string, input: unknown, key?: string, idempotencyKey?: string): Uint8Array {
    return this.#caller.request('call', name, input, key, idempotencyKey);
  }

  /** The entry that would take the next position in the log. */
  evaluate(payload: Uint8Array, app: RaftApp = this.shard.app): Uint8Array {
    const slot = { term: 1, index: this.#index + 1, appliedIndex: this.#index, isIdle: true, maxBytes: 2 ** 21 };
    return app.entryEvaluator!.evaluate(payload, slot)!;
  }

  #apply(payload: Uint8Array, app: RaftApp): Uint8Array {
    return (app.apply([{ index: ++this.#index, term: 1, time: 0, payload }]) as Uint8Array[])[0]!;
  }

  apply(entry: Uint8Array, app: RaftApp = this.shard.app): unknown {
    const response = this.#apply(entry, app);
    return decodeResult(unwrapResponse(app.entryEvaluator?.responseToCaller?.(this.#index) ?? response));
  }

  append(payload: Uint8Array, app: RaftApp = this.shard.app): unknown {
    return this.apply(this.evaluate(payload, app), app);
  }

  call<I extends { owner: string }>(name: string, input: I, idempotencyKey?: string): unknown {
    return this.append(this.shard.app.prepareEntry!(this.request(name, input, input.owner, idempotencyKey)));
  }

  operate(operation: Parameters<Replica['entries']['own']>[0]): void {
    this.append(this.shard.replica.entries.own(operation));
  }

  query(name: string, owner: string): unknown {
    return decodeResult(this.shard.app.query(this.#caller.request('query', name, owner, owner)) as Uint8Array);
  }

  piece(range = ALL_KEYS): Uint8Array {
    return this.shard.exportKeys(range, Infinity).bytes;
  }

  importFrom(source: Group, range = ALL_KEYS): void {
    const time = Date.now();
    this.shard.importKeys(range, source.piece(range), { index: ++this.#index, time, exportTime: time });
  }

  /** Begins a term that lasts, in which the leader's own work does not run. */
  lead(overrides: Partial<AppHost> = {}): void {
    const host: Partial<AppHost> = {
      clock: systemClock(),
      signal: new AbortController().signal,
      onLeadership: (work) => work(1, new AbortController().signal),
      describeMembers: () => new Promise(() => undefined),
      write: () => new Promise(() => undefined),
      ...overrides,
    };
    this.shard.app.attachToHost!(host as AppHost);
  }
}
