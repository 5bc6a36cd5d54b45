// Repeats recorded statements. Logs and archives have these formats, so they never change. The leader has checked the
// statements, and no rule applies here: a later build with stricter rules must give the same rows.
import { cached, type Connection } from './binding.js';
import { type Cell, fromCell } from './cells.js';
import type { AppStatement, Functions } from './functions.js';

/**
 * One run of a statement. A number for `sql` is the position of an earlier step with that text. `draws` counts the
 * random values before it, which reads draw too. A statement that has failed can still change rows, or
 * `last_insert_rowid()`.
 */
export type Step = [sql: string | number, values: readonly Cell[], draws: number, errorCode?: string];

/** The recorded writes of a command. The digest also covers the rows that the command has undone. */
export type RecordedCommand = readonly [digest: number, steps: readonly Step[]];

export interface RecordedMigrations {
  readonly now: number;
  readonly seed: string;
  /** The statements, including lol's corrections of the app's SQL. */
  readonly steps: readonly Step[];
}

export class Replay {
  readonly #functions: Functions;
  readonly #statements = new Map<string, AppStatement['run' | 'all']>();

  constructor(functions: Functions) {
    this.#functions = functions;
  }

  run(step: Step, steps: readonly Step[]): void {
    this.#functions.draws = step[2];
    cached(this.#statements, sqlOf(step, steps), this.#compile)(...step[1].map(fromCell));
  }

  /** Prepares a step. One with rows uses `all`, because a binding's `run` may stop at the first row. */
  readonly #compile = (sql: string): AppStatement['run' | 'all'] => {
    const statement = this.#functions.prepare(sql);
    const hasRows = statement.reader !== false && statement.columns().length > 0;
    return hasRows ? statement.all.bind(statement) : statement.run.bind(statement);
  };
}

function sqlOf([sql]: Step, steps: readonly Step[]): string {
  return (typeof sql === 'number' ? steps[sql]?.[0] : sql) as string;
}

/** Repeats recorded migrations. The connection must be in a transaction without foreign keys. */
export function replayMigrations(
  connection: Connection,
  functions: Functions,
  { steps, ...environment }: RecordedMigrations,
  throwIfAborted?: () => void,
): void {
  const replay = new Replay(functions);
  functions.use(environment);
  for (const step of steps) {
    throwIfAborted?.();
    const sql = sqlOf(step, steps);
    if (/^(create|alter)\b/i.test(sql)) functions.addSchema(sql);
    // Some pragmas take effect when they are prepared.
    if (/^pragma\b/i.test(sql)) connection.exec(sql);
    else if (/^create\b/i.test(sql)) connection.withoutDefense(() => replay.run(step, steps));
    else replay.run(step, steps);
  }
}
