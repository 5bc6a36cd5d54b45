// Reads the state that a development node has left in its folder.
import { existsSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import { migrationsText } from '../changes/plan.js';
import type { Version } from '../version.js';
import { invalidValue } from '../errors.js';
import type { DatabaseDeclaration, StoredCopy } from '../machine/engine.js';
import { withOwnNames } from '../renames.js';
import { hasDatabase } from '../state/database.js';
import { fitState } from './fit-state.js';
import { type Edits, editsOf, runMigrations } from './named-migrations.js';
import { readStateFile, type Rename } from './state-file.js';

export const STATE_FILE = 'state.jsonl';
const DATABASE_FILE = 'app.db';

export interface Source {
  /** The folder with the state. It never changes. */
  readonly folder: string;
  /** A folder for temporary files. */
  readonly scratch: string;
  readonly sqlite?: string | undefined;
  readonly log: (line: string) => void;
  readonly rename: Rename;
}

export type Stored = StoredCopy & { readonly edits: Edits };

/** Whether `hostDevelopmentApp` has stored a state in this folder. Both files appear by a rename. */
export function hasDevelopmentState(folder: string): boolean {
  return [STATE_FILE, DATABASE_FILE].some((file) => existsSync(path.join(folder, file)));
}

/** Opens the stored state. `fitTo` of the result runs the pending named migrations of `code`. */
export function openStored(code: Version, { folder, scratch, sqlite }: Source): Stored {
  const file = path.join(folder, DATABASE_FILE);
  if (existsSync(file)) {
    if (!hasDatabase(code.app)) throw invalidValue('the state is no longer in SQLite');
    const declaration = code.app.state.database as DatabaseDeclaration;
    const copy = declaration.openCopy({ file, sqlite, folder: mkdtempSync(path.join(scratch, 'copy-')) });
    // A log of calls has recorded no names, so the copy finds the new statements by the fingerprint of its schema.
    const { migrations = [] } = code;
    return { ...copy, edits: editsOf(code, withOwnNames(copy.meta.migrations ?? migrations, migrations)) };
  }
  const contents = readStateFile(path.join(folder, STATE_FILE));
  const { meta, tasks, shape, declared = [] } = contents;
  const edits = editsOf(code, meta.migrations, declared);
  const fitTo: StoredCopy['fitTo'] = (app, log) => {
    if (hasDatabase(app)) throw invalidValue('the state is now in SQLite');
    const { state, added, kept } = fitState(runMigrations(code, contents, edits.pending, log), shape, app);
    if (edits.edited.length > 0)
      log(`${migrationsText(edits.edited, 'is', 'are')} edited, and will not run again on this data: add a new one`);
    if (added.length > 0)
      log(`${added.join(', ')} got its initial value. A deployed cluster needs a migration that creates it`);
    if (kept.length > 0)
      log(`${kept.join(', ')} is no longer in state(), and keeps its data until a migration deletes it`);
    return { state };
  };
  return { meta, tasks, edits, fitTo, [Symbol.dispose]: () => undefined };
}
