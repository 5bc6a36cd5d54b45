import type { Connection } from './binding.js';
import { type Cell, toCell } from './cells.js';
import { asAppError } from './errors.js';
import type { Functions } from './functions.js';
import type { Step } from './replay.js';
import { splitStatements } from './tokens.js';
import { bugError } from '@lolraft/app/internal';

/** The writes and savepoints of one command, or of the pending migrations. */
export class Recording {
  readonly #functions: Pick<Functions, 'draws'>;
  readonly #steps: Step[] = [];
  /** By text: the position of its first step. */
  readonly #positions = new Map<string, number>();
  /** The steps without an outcome that every node would get. A stack overflow can end one at any point. */
  #unfinished = 0;

  constructor(functions: Pick<Functions, 'draws'>) {
    this.#functions = functions;
  }

  /** @throws {AppError} if other nodes could not repeat the steps. */
  get steps(): readonly Step[] {
    if (this.#unfinished > 0)
      throw bugError('COMMAND_FAILED', 'the call stack has overflowed within a statement: end the recursion');
    return this.#steps;
  }

  run<T>(sql: string, values: readonly Cell[], execute: () => T): T {
    this.#unfinished++;
    const step = this.#add(sql, values);
    try {
      const result = execute();
      this.#unfinished--;
      return result;
    } catch (error) {
      const code = error instanceof RangeError ? undefined : asAppError(error, true)?.appCode;
      if (code === undefined) throw error;
      step[3] = code;
      this.#unfinished--;
      throw error;
    }
  }

  /** Records the statements that lol itself runs on the connection during `work`. */
  include(connection: Connection, work: () => void): void {
    connection.onRun = (text, values) => {
      for (const sql of splitStatements(text)) this.#add(sql, values.map(toCell));
    };
    try {
      work();
    } finally {
      connection.onRun = undefined;
    }
  }

  #add(sql: string, values: readonly Cell[]): Step {
    const first = this.#positions.get(sql);
    if (first === undefined) this.#positions.set(sql, this.#steps.length);
    const step: Step = [first ?? sql, values, this.#functions.draws];
    this.#steps.push(step);
    return step;
  }
}

/** The bytes that a `Recording` would take in an entry. It keeps no values, because a log of calls has no limit. */
export class RecordingSize {
  bytes = 0;
  readonly #positions = new Map<string, number>();
  #count = 0;

  add(sql: string, values: readonly Cell[]): void {
    const first = this.#positions.get(sql);
    if (first === undefined) this.#positions.set(sql, this.#count);
    this.#count++;
    this.bytes += Buffer.byteLength(JSON.stringify([first ?? sql, values, 0] satisfies Step)) + 1;
  }
}
