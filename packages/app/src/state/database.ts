/** Begins the only field in the manifest of a version whose state is a database. */
export const SCHEMA_FIELD = 'the SQL schema ';

/** A named migration, as the replicated state records it. */
export interface MigrationRecord {
  readonly name: string;
  /** Only for SQL: a checksum that changes with the statements, but not with comments or white space. */
  readonly checksum?: string | undefined;
  /** Only in memory: the fields that `state()` has lost since the migration before. Older builds still declare them. */
  readonly removed?: readonly string[] | undefined;
}

/** The SQL of a named migration. It is plain data. */
export interface SqlStep {
  readonly name: string;
  readonly statements: readonly string[];
}

/** The part of a `DatabaseDeclaration` that `defineApp` uses. */
export interface DatabaseSchema {
  /** A hash that changes with the schema. */
  readonly fingerprint: string;
  /** The parts of the schema, in the order in which a new cluster runs them. */
  readonly migrations: readonly MigrationRecord[];
  /** The names of the migrations that do nothing but create or drop indexes. Queries need not wait for them. */
  readonly indexOnly: ReadonlySet<string>;
  /**
   * The statements that lead from the schema of `previous` to this one, or undefined if only `migrate` does.
   * @throws {InvalidArgumentError} if this version cannot follow that one.
   */
  changesSince(previous: DatabaseSchema): readonly SqlStep[] | undefined;
  /** Why this version has not the fingerprint that the log records for it, and what to do. Undefined for one text. */
  explainChange(fingerprint: string): string | undefined;
}

/** The `state` function of such a version has a `DatabaseDeclaration` as its property `database`. */
export function hasDatabase<A extends { readonly state: object }>(
  app: A,
): app is A & { readonly state: { readonly database: DatabaseSchema } } {
  return 'database' in app.state;
}

/** The errors of statements that violate NOT NULL or the type of a column. Their code is that of any constraint. */
export const columnErrors = new WeakSet<Error>();
