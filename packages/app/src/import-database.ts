import type { DeclaredApp } from './declaration.js';
import { versionOf } from './define-app.js';
import type { Manifest } from './manifest.js';
import { hasDatabase } from './state/database.js';

export interface ImportOptions {
  /** A plain SQLite file. */
  readonly file: string;
  /** A folder that does not exist yet, for the backup and for temporary files. The caller deletes it. */
  readonly folder: string;
  /** The module of the binding. */
  readonly sqlite: string | undefined;
}

/** The part of a database's declaration that lets a cluster start from an existing file. */
export interface DatabaseImporter {
  /** Converts the file into a backup, and returns its path. @throws {RaftError} that names all problems. */
  importFile(manifest: Manifest, options: ImportOptions): Promise<string>;
}

/** See `DatabaseImporter`. Undefined for an app whose state is in memory. */
export function importDatabase(app: DeclaredApp, options: ImportOptions): Promise<string> | undefined {
  if (!hasDatabase(app)) return undefined;
  return (app.state.database as unknown as DatabaseImporter).importFile(versionOf(app).manifest, options);
}
