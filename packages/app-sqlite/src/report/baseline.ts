// SQL does all the comparing, so no row reaches the heap. The copies have neither types nor collations, and `+` takes
// the type from a present column: so values are compared as they are stored.
import type { ReportedChange } from '@lolraft/app/internal';
import type { Connection } from '../sql/binding.js';
import { objectsOf, type SchemaObject, tablesOf } from '../sql/schema.js';
import { quoteName } from '../sql/tokens.js';

/** A temporary database. The names in it are reserved too, because SQLite also looks there for a migration's names. */
const COPIES = '_lol_baseline';

interface Shape {
  readonly name: string;
  readonly columns: readonly string[];
  /** The lists of columns that identify a row, the best first: the primary key, and the rowid. */
  readonly keys: readonly (readonly string[])[];
  readonly size: number;
}

interface Copy extends Shape {
  readonly copyName: string;
}

/** A statement may have only 2,000 columns and aggregate terms. */
const MAX_COUNTS = 500;

const NO_ROWS = { added: 0, changed: 0, removed: 0 };

/** A copy of the app's tables and schema, with which the database is compared later. */
export class Baseline {
  readonly #connection: Connection;
  #objects: readonly SchemaObject[] = [];
  #copies: readonly Copy[] = [];

  constructor(connection: Connection) {
    this.#connection = connection;
    connection.exec(`ATTACH '' AS ${COPIES}`);
  }

  /** Replaces the copy by one of the present database. */
  take(): void {
    const connection = this.#connection;
    for (const { copyName } of this.#copies) connection.exec(`DROP TABLE ${COPIES}.${copyName}`);
    this.#objects = objectsOf(connection);
    this.#copies = this.#shapes().map((shape, position) => {
      const copyName = `_lol_copy_${position}`;
      const columns = [...new Set([...shape.columns, ...shape.keys.flat()])].map(quoteName);
      connection.exec(`CREATE TABLE ${COPIES}.${copyName} (${columns.join()})`);
      connection.exec(`INSERT INTO ${COPIES}.${copyName} SELECT ${columns.join()} FROM main.${quoteName(shape.name)}`);
      return { ...shape, copyName };
    });
  }

  /** What has changed since `take`. Call it once for each. */
  compare(): ReportedChange[] {
    const shapes = this.#shapes();
    const ofSchema = compareSchemas(this.#objects, objectsOf(this.#connection));
    const names = new Set([...this.#copies, ...shapes].map(({ name }) => name));
    const ofRows = [...names].flatMap((name) => {
      const [before, after] = [this.#copies, shapes].map((all) => all.find((each) => each.name === name));
      if (before === undefined) return [tableChange(name, 'added', { added: (after as Shape).size })];
      if (after === undefined) return [tableChange(name, 'removed', { removed: before.size })];
      return this.#compareTables(before as Copy, after);
    });
    const isListed = ({ kind, name }: ReportedChange): boolean =>
      ofRows.some((each) => each.kind === kind && each.name === name);
    return [...ofRows, ...ofSchema.filter((each) => !isListed(each))];
  }

  #shapes(): Shape[] {
    return tablesOf(this.#connection).map(({ name, rowid }) => {
      const all = this.#connection.all<[string, bigint]>('SELECT name, pk FROM pragma_table_xinfo(?)', name);
      const primary = all.filter(([, pk]) => pk > 0n).map(([column]) => column);
      // SQLite allows NULL in most primary keys, also in several rows.
      const hasNull = ['0', ...primary.map((column) => `${quoteName(column)} IS NULL`)].join(' OR ');
      const [size = 0, nulls] = this.#counts([hasNull], `main.${quoteName(name)}`);
      const keys = [nulls === 0 ? primary : [], rowid === undefined ? [] : [rowid]].filter((key) => key.length > 0);
      return { name, columns: all.map(([column]) => column), keys, size };
    });
  }

  #compareTables(before: Copy, after: Shape): ReportedChange[] {
    const { name } = after;
    const shared = after.columns.filter((column) => before.columns.includes(column));
    const columns = [...new Set([...before.columns, ...after.columns])].map((column) => {
      const quoted = quoteName(column);
      if (shared.includes(column)) return { column, change: 'changed', condition: differ([column]) } as const;
      return after.columns.includes(column)
        ? ({ column, change: 'added', condition: `present.${quoted} IS NOT NULL` } as const)
        : ({ column, change: 'removed', condition: `copy.${quoted} IS NOT NULL` } as const);
    });
    const conditions = [shared.length === 0 ? '0' : differ(shared), ...columns.map(({ condition }) => condition)];
    const [kept = 0, changed = 0, ...counts] = this.#countPairs(before, after, conditions);
    const rows = { added: after.size - kept, changed, removed: before.size - kept };
    const changes = columns.flatMap(({ column, change }, position): ReportedChange[] => {
      const count = counts[position] ?? 0;
      if (change === 'changed' && count === 0) return [];
      return [{ kind: 'column', name: `${name}.${column}`, change, rows: { ...NO_ROWS, [change]: count } }];
    });
    return changes.length + rows.added + rows.removed === 0 ? [] : [tableChange(name, 'changed', rows), ...changes];
  }

  /** Like `#counts`, for the rows that both tables have. Without a common key, there are none. */
  #countPairs({ keys, copyName }: Copy, after: Shape, conditions: readonly string[]): number[] {
    const isSame = (a: readonly string[], b: readonly string[]): boolean =>
      a.length === b.length && a.every((column) => b.includes(column));
    const key = keys.find((old) => after.keys.some((each) => isSame(old, each)))?.map(quoteName);
    if (key === undefined) return [];
    this.#connection.exec(`CREATE INDEX ${COPIES}.${copyName}_key ON ${copyName} (${key.join()})`);
    const matches = key.map((column) => `copy.${column} = +present.${column}`).join(' AND ');
    return this.#counts(
      conditions,
      `main.${quoteName(after.name)} AS present CROSS JOIN ${COPIES}.${copyName} AS copy ON ${matches}`,
    );
  }

  /** The number of all rows, and then of those that meet each condition. */
  #counts(conditions: readonly string[], from: string): number[] {
    const remaining = ['1', ...conditions];
    const results: number[] = [];
    while (remaining.length > 0) {
      const part = remaining.splice(0, MAX_COUNTS);
      const counts = part.map((_, at) => `count(*) FILTER (WHERE c${at})`);
      // The OFFSET keeps SQLite from merging both queries, after which each column would count as an aggregate term.
      const rows = `SELECT ${part.map((each, at) => `${each} AS c${at}`).join()} FROM ${from} LIMIT -1 OFFSET 0`;
      const select = `SELECT ${counts.join()} FROM (${rows})`;
      results.push(...this.#connection.all(select).flat().map(Number));
    }
    return results;
  }
}

/** The condition for a pair of rows that differs in one of these columns. */
function differ(columns: readonly string[]): string {
  const of = (table: string): string => columns.map((column) => `${table}.${quoteName(column)}`).join();
  return `(${of('copy')}) IS NOT (${of('+present')})`;
}

function tableChange(name: string, change: ReportedChange['change'], rows: Partial<typeof NO_ROWS>): ReportedChange {
  return { kind: 'table', name, change, rows: { ...NO_ROWS, ...rows } };
}

function compareSchemas(before: readonly SchemaObject[], after: readonly SchemaObject[]): ReportedChange[] {
  const changeOf = ([type, name]: SchemaObject, change: ReportedChange['change']): ReportedChange => ({
    kind: type as ReportedChange['kind'],
    name,
    change,
  });
  const find = (all: readonly SchemaObject[], [type, name]: SchemaObject): SchemaObject | undefined =>
    all.find((each) => each[0] === type && each[1] === name);
  return [
    ...before.filter((old) => find(after, old) === undefined).map((old) => changeOf(old, 'removed')),
    ...after.flatMap((object) => {
      const old = find(before, object);
      return old?.[2] === object[2] ? [] : [changeOf(object, old === undefined ? 'added' : 'changed')];
    }),
  ];
}
