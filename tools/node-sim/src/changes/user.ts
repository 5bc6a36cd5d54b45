import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { AppError, RaftError } from '@lolraft/raft-core';
import { Violation, type World } from '../world/world.js';
import type { Build, Input, Reading, Row } from './app.js';
import type { History } from './history.js';

export interface Calls {
  readonly commands: Record<string, (input: object, options: object) => Promise<Row>>;
  readonly queries: Record<'last' | 'lookUp', (input: object, options: object) => Promise<Reading>>;
  readonly watch: Record<'last' | 'lookUp', (input: object, options?: object) => AsyncIterable<Reading>>;
}

const KINDS: readonly Input['kind'][] = ['plain', 'plain', 'plain', 'tasks', 'tasks', 'throws', 'large'];
const LIMIT_CODES = ['TIME_LIMIT_EXCEEDED', 'FUNCTION_SUSPENDED'];
const APP_CODES = ['REFUSED', 'CHANGES_TOO_LARGE', 'VERSION_PENDING', ...LIMIT_CODES];

const isOfLimit = (error: unknown): boolean => error instanceof AppError && LIMIT_CODES.includes(error.appCode);

/** Uses the newest command and field of its build, and checks each response. Call it in the process of its client. */
export class User {
  readonly #world: World;
  readonly #history: History;
  readonly #calls: Calls;
  readonly #command: string;
  readonly #field: object;

  constructor(world: World, history: History, calls: Calls, build: Build) {
    this.#world = world;
    this.#history = history;
    this.#calls = calls;
    this.#command = `add${build.commands}`;
    this.#field = { [`field${build.fields}`]: true };
  }

  /** Concurrent calls, so that commands run on uncommitted changes. */
  async burst(size: number): Promise<void> {
    const { random } = this.#world;
    const write = async (): Promise<void> => {
      const call = { id: randomUUID().slice(-12), kind: random.pick(KINDS) };
      if (random.chance(0.7)) await this.write(call);
      else await Promise.all([3, 3_000].map((timeout) => this.write(call, { timeout, idempotencyKey: call.id })));
    };
    await Promise.all([...Array.from({ length: size }, write), this.#read()]);
  }

  /** Returns whether it was acknowledged. */
  async write(call: Input = { id: randomUUID(), kind: 'tasks' }, options: object = {}): Promise<boolean> {
    const [world, history] = [this.#world, this.#history];
    const input = { ...call, ...this.#field };
    // No build knows this field, so it must not make the call wait.
    const sent = call.id.endsWith('0') ? { ...input, unknown: true } : input;
    const wasCommitted = history.byId.has(call.id);
    try {
      const row = await this.#calls.commands[this.#command]?.(sent, { timeout: 5_000, ...options });
      if (!isDeepStrictEqual(row, history.byId.get(call.id))) throw new Violation(`wrong result: ${call.id}`);
      if (!isDeepStrictEqual(row?.input, input)) throw new Violation(`dropped field: ${call.id}`);
      world.count('acknowledged');
      return true;
    } catch (error) {
      const { outcome, message } = this.#expected(error, call.id);
      world.log(`${call.id}: ${message}`);
      // The other call with this key may be applied.
      const hasKey = 'idempotencyKey' in options;
      const isRefused = outcome === 'not_applied' && !hasKey;
      if (isRefused) history.refused.add(call.id);
      if ((isRefused || isOfLimit(error)) && (hasKey ? wasCommitted : history.byId.has(call.id)))
        throw new Violation(`refused commit: ${call.id} has committed, and fails as ${outcome}: ${message}`);
      return false;
    }
  }

  async watch(): Promise<void> {
    let least = this.#history.rows.length;
    try {
      for await (const reading of this.#calls.watch.last({ ...this.#field, unknown: true }))
        least = this.#checkRead('watch', reading, least);
    } catch (error) {
      this.#expected(error);
    }
  }

  /** A query that may block. */
  async lookUp(id: string, timeout: number): Promise<void> {
    const least = this.#history.rows.length;
    await this.#calls.queries.lookUp({ id }, { timeout }).then(
      (reading) => this.#checkRead('query', reading, least, { id }),
      (error: unknown) => this.#expected(error, id),
    );
  }

  /** Watches that query for some milliseconds. */
  async watchLookUp(id: string, duration: number): Promise<void> {
    let least = this.#history.rows.length;
    this.#world.count('blocking watch');
    try {
      for await (const reading of this.#calls.watch.lookUp({ id }, { signal: AbortSignal.timeout(duration) }))
        least = this.#checkRead('watch', reading, least, { id });
    } catch (error) {
      this.#expected(error, id);
    }
  }

  async #read(): Promise<void> {
    const { random, latency } = this.#world;
    await this.#world.sleep(random.between(0, 2 * latency));
    const level = random.pick(['linearizable', 'local']);
    const least = level === 'local' ? 0 : this.#history.rows.length;
    await this.#calls.queries.last(this.#field, { level, timeout: 2_000 }).then(
      (reading) => this.#checkRead('query', reading, least),
      (error: unknown) => this.#expected(error),
    );
  }

  /** Returns the number of rows that the read has seen. */
  #checkRead(what: string, { last, input }: Reading, least: number, sent = this.#field): number {
    if (!isDeepStrictEqual(input, sent)) throw new Violation(`dropped field: a ${what}`);
    const count = (last?.position ?? -1) + 1;
    this.#history.checkCommitted(what, last?.token);
    if (count < least) throw new Violation(`not linearizable: a ${what} has ${count} of ${least} rows`);
    return count;
  }

  #expected(error: unknown, id = 'a read'): RaftError {
    if (!(error instanceof RaftError) || error.code === 'INTERNAL') throw error;
    if (error instanceof AppError && !APP_CODES.includes(error.appCode)) throw error;
    if (isOfLimit(error) && !this.#history.slow.has(id))
      throw new Violation(`needless refusal: ${id} has blocked no node, and fails: ${error.message}`);
    if (/has blocked n\d.* refuses it/.test(error.message)) this.#world.count('refusal by notice');
    this.#world.count(error instanceof AppError ? error.appCode : error.code);
    this.#history.checkCommitted('error', error.message);
    return error;
  }
}
