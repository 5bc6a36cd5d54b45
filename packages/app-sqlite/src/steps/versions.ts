// With a log of calls, each version has the migrations of the version before it, and then its own.
import type { SqlStep } from '@lolraft/app/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { SqliteDeclaration } from '../sql/schema.js';
import { addedSince } from './fingerprint.js';

const MERGE_ADVICE =
  'A merged migration must follow all deployed ones: move it to the end of its list or journal, ' +
  'or give its folder a later time';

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
  const cause =
    added === undefined
      ? `a migration up to ${written.at(-1)?.name} was edited, added or removed since its deploy: restore those files`
      : `it was deployed without the migration ${added.join(', ')}`;
  return `${cause}. Only a new version may add one, beyond the last of previous. ${MERGE_ADVICE}`;
}
