import { createRequire } from 'node:module';
import path from 'node:path';
import { makeDataFolder, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { insertComments, SCHEMA } from './apps.js';

interface Database {
  exec(sql: string): void;
  close(): void;
}

type Binding = new (file: string) => Database;

/** The rows of `onSqlite` in a file without lol, with the journal, the syncs and the cache of a node's file. */
export class PlainDatabase implements Disposable {
  readonly #folder: ReturnType<typeof makeDataFolder>;
  readonly #database: Database;

  constructor(data: string | undefined, rows: number) {
    const loaded = createRequire(import.meta.url)(SQLITE_BINDING) as Binding | { readonly DatabaseSync: Binding };
    const Native = typeof loaded === 'function' ? loaded : loaded.DatabaseSync;
    this.#folder = makeDataFolder(data, 'plain');
    this.#database = new Native(path.join(this.#folder.path, 'plain.db'));
    this.#database.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 0;
      PRAGMA cache_size = -16000; ${SCHEMA}; ${insertComments({ first: 1, last: rows })}`);
  }

  /** The milliseconds of one run, with its commit. */
  time(sql: string): number {
    this.#database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    const startedAt = performance.now();
    this.#database.exec(sql);
    return performance.now() - startedAt;
  }

  [Symbol.dispose](): void {
    this.#database.close();
    this.#folder.remove();
  }
}
