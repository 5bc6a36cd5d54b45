// With a log of calls, each version has the migrations of the version before it, and then its own.
import type { DeclaredApp } from '@lolraft/app';
import type { SqlStep } from '@lolraft/app/internal';
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';
import { isRebuildCopy } from '../sql/run-migrations.js';
import { declarationOf, type SqliteDeclaration } from '../sql/schema.js';
import { tokenize } from '../sql/tokens.js';
import { addedSince } from './fingerprint.js';

const MERGE_ADVICE =
  'A merged migration must follow all deployed ones: move it to the end of its list or journal, ' +
  'or give its folder a later time';
const WRITING_VERBS = new Set(['insert', 'replace', 'update', 'delete', 'with']);

/** See `DatabaseSchema.changesSince`. */
export function changesSince(old: SqliteDeclaration, next: SqliteDeclaration): readonly SqlStep[] | undefined {
  if (old.history !== undefined && old.history.last === undefined)
    throw new InvalidArgumentError(
      'new migrations would change the schema of previous: ' +
        'name the last one that it was deployed with, as in migrations(folder, { last: NAME })',
    );
  if (next.form === 'text') return undefined;
  const changes = next.statementsAfter(old.fingerprint);
  const [before, after] = [old.migrations, next.migrations];
  // Another first migration begins a new history, to which only `migrate` leads.
  if (old.form === 'text' || before[0]?.name !== after[0]?.name) return changes;
  const position = before.findIndex(({ checksum }, at) => checksum !== after[at]?.checksum);
  const name = before[position]?.name;
  if (name === undefined) return changes;
  throw new InvalidArgumentError(
    after.findIndex((each) => each.name === name) > position
      ? `the migration ${after[position]?.name} comes before ${name} of previous. ${MERGE_ADVICE}`
      : `the migration ${name} of previous is edited or missing in this version: ` +
          'restore it, check last, and put each change into a new migration',
  );
}

/** See `DatabaseSchema.explainChange`. */
export function explainChange(fingerprint: string, written: readonly SqlStep[]): string {
  const added = addedSince(fingerprint, written);
  return added === undefined
    ? `a migration up to ${written.at(-1)?.name} was edited, added or removed since its deploy`
    : `it was deployed without the migration ${added.join(', ')}`;
}

/**
 * If a version does not continue the SQL of its `previous`, only `migrate` runs, and yet all its migrations count as
 * applied. The comparison of schemas finds one that `migrate` has left out, unless that changes only rows.
 * @throws {AppError} if a migration after the first changes rows.
 */
export function checkNoneIsSkipped(app: DeclaredApp): void {
  const [, ...later] = declarationOf(app).steps;
  const skipped = later.find(({ statements }) => statements.some(changesRows));
  if (skipped !== undefined)
    throw new AppError(
      'INVALID_VALUE',
      `the migration ${skipped.name} would never run, because version ${app.version} does not continue the SQL of ` +
        'previous, so only its migrate runs: deploy it without that migration, and add that once changes are logged',
    );
}

function changesRows(sql: string): boolean {
  // The copy within a rebuild of drizzle-kit changes no value.
  return WRITING_VERBS.has(tokenize(sql)[0]?.text ?? '') && !isRebuildCopy(sql);
}
