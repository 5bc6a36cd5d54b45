// Splits the argument of `sqlite` into named steps, and checks their statements.
import { checkMigrationOrder, type SqlStep } from '@lolraft/app/internal';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import type { Migrations } from '../migrations.js';
import { withoutSystemTables } from '../plain/shell-schema.js';
import { errorOf } from '../sql/errors.js';
import { locationOf } from '../sql/run-migrations.js';
import type { SchemaForm } from '../sql/schema.js';
import { checkMigrationStatement, checkStatement, hasNoEffect, isKeyPragma } from '../sql/statement-rules.js';
import { splitStatements, tokenize } from '../sql/tokens.js';
import { withOrdinaryTables } from './temporary-tables.js';

/** It also ends a statement that has no semicolon. */
const MARKER = '--> statement-breakpoint';

/** Its SQL may lack unique keys and triggers, or not even run. */
export const PULL_ADVICE =
  'If "drizzle-kit pull" wrote the first migration, replace all of its text with the output of "sqlite3 FILE .schema"';

/** The statements as they are written, without those that are ignored. @throws {InvalidArgumentError | AppError} */
export function readSteps(schema: unknown): { readonly form: SchemaForm; readonly steps: readonly SqlStep[] } {
  const [form, files] = filesOf(schema);
  const isIgnored = form === 'text' ? isKeyPragma : hasNoEffect;
  const steps = files.map(({ name, sql }) => {
    // A checkout with CRLF must create the same schema.
    const text = sql.replaceAll('\r\n', '\n');
    const parts = form === 'folder' ? splitAtMarkers(name, text) : [text];
    return { name, statements: parts.flatMap(splitStatements).filter((each) => !isIgnored(each)) };
  });
  const problems = steps.flatMap((step) => problemsOf(form, step));
  if (problems.length > 0) throw new AppError('SQL_REFUSED', problems.map(({ message }) => message).join('\n'));
  return { form, steps };
}

function filesOf(schema: unknown): [SchemaForm, Migrations['files']] {
  if (typeof schema === 'string') return ['text', [{ name: 'schema', sql: schema }]];
  const object = Object(schema) as Record<string, unknown>;
  if (Array.isArray(object.files)) return ['folder', object.files as Migrations['files']];
  const names = Symbol.iterator in object ? [] : Object.keys(object);
  const wrong = names.find((name) => typeof object[name] !== 'string');
  if (names.length === 0 || wrong !== undefined)
    throw new InvalidArgumentError(
      "sqlite needs the text of a schema, such as sqlite('CREATE TABLE notes (text)'), an object with the SQL of " +
        `each migration, or the result of migrations${wrong === undefined ? '' : `: ${wrong} is no text`}`,
    );
  checkMigrationOrder(names);
  return ['names', names.map((name) => ({ name, sql: object[name] as string }))];
}

/** Like Drizzle's migrator, this also splits within a comment, whose end is then left over. */
function splitAtMarkers(name: string, text: string): string[] {
  const parts = text.split(MARKER);
  const endsComment = (part: string): boolean =>
    tokenize(part).some((token, position, all) => token.text === '*' && all[position + 1]?.text === '/');
  if (!parts.slice(1).some(endsComment)) return parts;
  throw new AppError(
    'SQL_REFUSED',
    `the migration ${name} has "${MARKER}" within a comment. ${PULL_ADVICE}. Otherwise, remove the comment`,
  );
}

function problemsOf(form: SchemaForm, { name, statements }: SqlStep): AppError[] {
  const check = form === 'text' ? checkStatement : checkMigrationStatement;
  return withoutSystemTables(form === 'text' ? statements : withOrdinaryTables(statements)).flatMap((sql) => {
    const located = (message: string): string => locationOf(form, name, sql) + message;
    return [...errorOf(() => check(sql), located)];
  });
}

/** The statements as they run, without the first `skipped` of the written ones. */
export function runnableSteps(written: readonly SqlStep[], skipped = 0): SqlStep[] {
  let position = 0;
  const steps = written.map(({ name, statements }) => ({
    name,
    statements: withOrdinaryTables(statements).filter(() => position++ >= skipped),
  }));
  const kept = new Set(withoutSystemTables(steps.flatMap(({ statements }) => statements)));
  return steps.map(({ name, statements }) => ({
    name,
    // A marker may have split a string.
    statements: splitStatements(statements.filter((sql) => kept.has(sql)).join(';\n')),
  }));
}
