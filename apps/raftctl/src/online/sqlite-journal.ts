import { existsSync, realpathSync, statSync } from 'node:fs';

/** The WAL or rollback journal beside a SQLite file, unless it is empty. SQLite treats it as a part of that file. */
export function journalOf(file: string): string | undefined {
  const real = existsSync(file) && statSync(file).isFile() ? realpathSync(file) : file;
  return [`${real}-wal`, `${real}-journal`].find((each) => existsSync(each) && statSync(each).size > 0);
}
