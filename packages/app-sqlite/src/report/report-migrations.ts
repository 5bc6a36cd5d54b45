// Runs named migrations on a temporary database, for the reports of `lolraft/testing`.
import { performance } from 'node:perf_hooks';
import { type MigrationReport, readSnapshot, type ReportOptions, type SqlStep } from '@lolraft/app/internal';
import { Connection } from '../sql/binding.js';
import { loadBinding } from '../sql/load-binding.js';
import { runDeclared } from '../sql/run-migrations.js';
import type { SqliteDeclaration } from '../sql/schema.js';
import { Writer } from '../sql/writer.js';
import { DumpReader } from '../store/dump.js';
import { Baseline } from './baseline.js';

/** SQLite keeps such a database in its cache, and the rest in a file that it deletes by itself. */
const TEMPORARY = '';

/** Read at import, before a test replaces it with fake timers. */
const monotonicNow = performance.now.bind(performance);

/** See `DatabaseDeclaration.reportMigrations`. */
export async function reportMigrations(
  declaration: SqliteDeclaration,
  { snapshot, names, sqlite }: ReportOptions,
): Promise<MigrationReport[]> {
  const { module } = loadBinding(sqlite);
  const connection = new Connection(module, TEMPORARY, 'load');
  try {
    const reader = new DumpReader(connection);
    const { meta } = await readSnapshot(
      snapshot,
      () => undefined,
      (items) => reader.add(items),
    );
    reader.finish();
    connection.endLoad();
    const writer = new Writer(module, connection);
    const baseline = new Baseline(connection);
    const reports: MigrationReport[] = [];
    function* observedSteps(): Generator<SqlStep, void, undefined> {
      for (const step of declaration.steps.filter(({ name }) => names.includes(name))) {
        baseline.take();
        const startedAt = monotonicNow();
        yield step;
        const milliseconds = monotonicNow() - startedAt;
        reports.push({ name: step.name, milliseconds, warnings: [], changes: baseline.compare() });
      }
    }
    writer.recordMigrations({ now: meta.now, seed: '' }, (run) => {
      runDeclared(connection, declaration, observedSteps(), run);
    });
    return reports;
  } finally {
    connection.close();
  }
}
