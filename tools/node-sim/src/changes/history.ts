import { isDeepStrictEqual } from 'node:util';
import { decodeMessage, decodeResult, type Entry, isMessage, type Replica, textOf } from '@lolraft/app/internal';
import { AppError, type AppliedCommand } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { Violation, type World } from '../world/world.js';
import { type Row, TOKENS } from './app.js';

/**
 * The committed rows of a cluster, from the responses of applied entries. It never reads a state, into which
 * uncommitted changes could have leaked. The first application of an entry is its point of linearization.
 */
export class History {
  readonly rows: Row[] = [];
  /** Each row, by the id of its input. */
  readonly byId = new Map<string, Row>();
  /** The tokens whose effect has run. */
  readonly handled = new Set<string>();
  /** The ids of calls that have had no effect, as their callers were told. */
  readonly refused = new Set<string>();
  /** The ids of calls that have blocked a node for about their limit or longer. Only those may fail for it. */
  readonly slow = new Set<string>();
  /** The tokens of runs that have exceeded their limit. */
  readonly exceeded = new Set<string>();
  /** By token: the index of the entry. */
  readonly #indexes = new Map<string, number>();
  readonly #world: World;
  lastIndex = 0;
  /** Called when the first replica applies an entry. */
  onEntry: ((entry: Entry) => void) | undefined;
  /** Called when the first replica applies a row. */
  onRow: ((row: Row) => void) | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** Returns the history that a restore of the entries before `index` must have. */
  before(index: number): History {
    const history = new History(this.#world);
    for (const row of this.rows) {
      const at = this.#indexes.get(row.token) as number;
      if (at < index) history.#add(row, at);
    }
    for (const token of this.handled) history.handled.add(token);
    for (const id of this.slow) history.slow.add(id);
    history.lastIndex = index - 1;
    return history;
  }

  /** Follows the entries and the snapshots of a replica. */
  attach({ machine, app: { entryEvaluator: evaluator } }: Replica): void {
    if (evaluator !== undefined) {
      const placeholder = evaluator.placeholder.bind(evaluator);
      evaluator.placeholder = (payload) => {
        this.#world.count('placeholder');
        return placeholder(payload);
      };
    }
    const [apply, snapshot] = [machine.apply.bind(machine), machine.snapshot.bind(machine)];
    machine.apply = (command) => {
      const response = apply(command);
      if (isMessage(command.payload)) this.#applied(command, response);
      return response;
    };
    machine.snapshot = () => {
      if (machine.meta.attempts !== undefined) this.#world.count('snapshot in migration');
      const [source, { lastIndex }] = [snapshot(), this];
      const check = (piece: Uint8Array): void =>
        this.checkCommitted('snapshot', Buffer.from(piece).toString('latin1'), lastIndex);
      return {
        async *read() {
          for await (const piece of source.read()) {
            check(piece);
            yield piece;
          }
        },
        release: () => source.release?.(),
      };
    };
  }

  checkCommitted(what: string, text = '', lastIndex = this.lastIndex): void {
    const tokens = text.match(TOKENS) ?? [];
    if (tokens.length > 0) this.#world.count(`checked ${what}`);
    for (const token of tokens)
      if ((this.#indexes.get(token) ?? Infinity) > lastIndex)
        this.#world.fail(`uncommitted state: ${what} has ${token}`);
  }

  /** Checks a node's rows against the history. No task may be pending. @throws {Violation} */
  audit(node: string, rows: readonly Row[], failedTasks: number): void {
    if (!isDeepStrictEqual(rows, this.rows))
      throw new Violation(`changed state: ${node} has other rows than were committed`);
    let failedTimers = 0;
    for (const { token, input } of rows) {
      if (input.kind === 'plain') continue;
      const timer = `timer of ${token}`;
      const hasFailed = !this.byId.has(timer) && this.slow.has(timer);
      if (hasFailed) failedTimers++;
      if (!this.handled.has(token) || !(hasFailed || this.byId.has(timer)))
        throw new Violation(`lost task: ${input.id}`);
    }
    if (failedTimers !== failedTasks)
      throw new Violation(`lost task: ${node} has ${failedTasks} failed tasks for ${failedTimers} slow timers`);
    if (failedTimers > 0) this.#world.count('failed timer');
  }

  #applied({ index, payload }: AppliedCommand, response: Uint8Array): void {
    const isFirst = index > this.lastIndex;
    this.lastIndex = Math.max(index, this.lastIndex);
    if (isFirst) this.onEntry?.(decodeMessage<Entry>(payload).header);
    if (response.length === 0) return;
    try {
      this.#add(decodeResult(unwrapResponse(response)) as Row, index);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      if (!isFirst) return;
      if (error.message.includes('would drop field')) this.#world.count('newer field');
      if (error.message.includes('has the command')) this.#world.count('newer command');
      if (error.message.includes('the state has changed') && textOf(payload).includes('"base"'))
        this.#world.count('stale entry');
    }
  }

  #add(row: Row, index: number): void {
    const { position, token, previous, input } = row;
    if (this.rows[position]?.token === token) return;
    if (position !== this.rows.length || previous !== (this.rows.at(-1)?.token ?? ''))
      this.#world.fail(`broken chain: entry ${index} has run on a state that is not the committed one`);
    if (this.byId.has(input.id)) this.#world.fail(`applied twice: ${input.id}`);
    if (this.refused.has(input.id)) this.#world.fail(`applied refusal: ${input.id}`);
    if (this.exceeded.has(token)) this.#world.fail(`applied failure: ${input.id} has exceeded its limit, and commits`);
    this.checkCommitted('timer', input.id, index);
    this.rows.push(row);
    this.byId.set(input.id, row);
    this.#indexes.set(token, index);
    this.onRow?.(row);
  }
}
