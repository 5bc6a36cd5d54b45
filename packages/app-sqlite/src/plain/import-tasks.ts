// An import neither runs nor drops the timers and effects of an export unless it is told to: a move needs them, and
// a copy for tests must not send real e-mail.
import type { DeclaredApp } from '@lolraft/app';
import {
  carriedTaskProblems,
  type CarriedTasks,
  countCarried,
  type ImportOptions,
  onlyIdempotencyKeys,
  readCarriedTasks,
} from '@lolraft/app/internal';
import type { Connection } from '../sql/binding.js';
import { EXPORT_TABLE, readExportTable } from './export-table.js';

interface ImportedTasks {
  readonly carried: CarriedTasks | undefined;
  /** Why the import must be refused. */
  readonly problems: readonly string[];
  /** What becomes of the pending tasks, if there are any. */
  readonly warning?: string | undefined;
}

/**
 * Finds the tasks with which the new cluster begins, and removes the table of an export.
 * @param connection has the access `load` to a copy of the user's file.
 * @throws {RaftError}
 */
export async function importTasks(
  app: DeclaredApp,
  connection: Connection,
  choice: ImportOptions['tasks'],
): Promise<ImportedTasks> {
  const isOfBackup = typeof choice === 'function';
  const found = isOfBackup ? await readCarriedTasks(choice()) : readExportTable(connection);
  connection.exec(`DROP TABLE IF EXISTS ${EXPORT_TABLE}`);
  if (found === undefined) return { carried: undefined, problems: [] };
  const { timers, effects } = countCarried(found);
  if (choice === undefined && timers + effects > 0) return { carried: found, problems: [undecided(timers, effects)] };
  const carried = choice === 'drop' ? onlyIdempotencyKeys(found) : found;
  const fate = choice === 'drop' ? 'are dropped' : 'are kept, and will run';
  const warning =
    timers + effects > 0 ? `the pending tasks ${fate} (timers: ${timers}, effects: ${effects})` : undefined;
  // Rows alone may go to an app of any name.
  if (!isOfBackup && carried.tasks.byId.size === 0) return { carried, problems: [], warning };
  const otherwise = isOfBackup
    ? 'drop them in the old cluster, and save another backup'
    : `delete them from the table ${EXPORT_TABLE}`;
  return { carried, problems: carriedTaskProblems(app, carried, otherwise), warning };
}

function undecided(timers: number, effects: number): string {
  return (
    `the file has pending tasks (timers: ${timers}, effects: ${effects}). If this cluster replaces the old one, keep ` +
    'them. If it is a copy, as for tests, drop them. Add --tasks keep or --tasks drop to "raftctl init", or set ' +
    "restore: { from, tasks: 'keep' } or 'drop'"
  );
}
