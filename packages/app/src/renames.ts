// Recognizes migrations in SQL under other names: "drizzle-kit up" renames all. Clients load this file too.
//
// 1. A migration of a build renames an applied one only if the state lacks its name, the build lacks the other's name,
//    and their SQL is equal. Several with the same SQL pair one to one, in order. The order of different SQL does not
//    count, as for equal names: after a merge, a cluster has run them in another order than its build lists them.
// 2. Two branches may each add an empty migration, so its name must identify it. Only its leading number may change,
//    to one of another length: the index of 0001_x becomes the time of 20300101120000_x, or the reverse.
// 3. The state keeps the names under which its migrations ran.
import { createHash } from 'node:crypto';
import type { MigrationRecord } from './state/database.js';

/** The checksum of SQL without statements. Checksums are stored, so it never changes. */
const EMPTY_CHECKSUM = '4f53cda18c2b';
const HASH_BYTES = 6;
const HASH_RANGE = 2 ** (8 * HASH_BYTES);

export function isEmpty({ checksum }: MigrationRecord): boolean {
  return checksum === EMPTY_CHECKSUM;
}

/** What a rename keeps. Undefined for a function, which only its name identifies. */
function contentOf(migration: MigrationRecord): string | undefined {
  return isEmpty(migration) ? `empty ${migration.name.replace(/^\d+_/, '')}` : migration.checksum;
}

function isRename(former: MigrationRecord, next: MigrationRecord): boolean {
  if (next.checksum === undefined || former.checksum !== next.checksum) return false;
  return !isEmpty(next) || (contentOf(former) === contentOf(next) && former.name.length !== next.name.length);
}

/** The applied migrations, each with the name that it has among `own`, which are those of a build. */
export function withOwnNames(applied: readonly MigrationRecord[], own: readonly MigrationRecord[]): MigrationRecord[] {
  const [appliedNames, ownNames] = [namesIn(applied), namesIn(own)];
  const unpaired = new Set(own.filter(({ name }) => !appliedNames.has(name)));
  return applied.map((former) => {
    if (ownNames.has(former.name)) return former;
    for (const next of unpaired)
      if (isRename(former, next)) {
        unpaired.delete(next);
        return { ...former, name: next.name };
      }
    return former;
  });
}

function namesIn(migrations: readonly MigrationRecord[]): Set<string> {
  return new Set(migrations.map(({ name }) => name));
}

/**
 * For each migration: a short hash of what a rename keeps of it and of all before it. It is a sum, so their order does
 * not count. Empty for migrations in memory.
 */
export function contentHashesOf(migrations: readonly MigrationRecord[]): string[] {
  let sum = 0;
  return migrations.flatMap((each) => {
    const content = contentOf(each);
    if (content === undefined) return [];
    sum = (sum + createHash('sha256').update(content).digest().readUIntBE(0, HASH_BYTES)) % HASH_RANGE;
    return sum.toString(36);
  });
}
