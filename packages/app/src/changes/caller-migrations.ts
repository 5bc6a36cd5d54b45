// Rule 30 for migrations: a node serves a caller only if its build has all of the caller's, under any of their names.
import type { MigrationRecord } from '../state/database.js';
import { idsOf, splitIds } from '../declared-migrations.js';
import { contentHashesOf, isEmpty } from '../renames.js';

/** See `Request`. */
interface CallerBuild {
  readonly migrations?: string | undefined;
  readonly sqlHash?: string | undefined;
}

/** Compares the migrations that a request names with those of this node's build. */
export class CallerMigrations {
  readonly #own: readonly MigrationRecord[];
  readonly #joinedIds: string;
  readonly #ids: readonly string[];
  readonly #known: ReadonlySet<string>;
  readonly #hashes: readonly string[];

  /** @param renamed see `Plan.renamed`. Callers with lol 0.3 send only names, so they need these. */
  constructor(own: readonly MigrationRecord[], renamed: readonly MigrationRecord[]) {
    this.#own = own;
    this.#joinedIds = idsOf(own);
    this.#ids = [...splitIds(this.#joinedIds)];
    this.#known = new Set([...this.#ids, ...splitIds(idsOf(renamed))]);
    this.#hashes = contentHashesOf(own);
  }

  /** Whether the build has all migrations of the caller. */
  hasAll({ migrations = '', sqlHash }: CallerBuild): boolean {
    if (migrations === this.#joinedIds) return true;
    if (migrations.length > this.#joinedIds.length) return false;
    const ids = [...splitIds(migrations)];
    return ids.every((id) => this.#known.has(id)) || (sqlHash !== undefined && this.#areRenames(ids, sqlHash));
  }

  /** Whether the caller's migrations are the first ones of the build, apart from their names. */
  #areRenames(ids: readonly string[], sqlHash: string): boolean {
    if (sqlHash !== this.#hashes[ids.length - 1]) return false;
    const named = new Set(ids);
    // If only empty ones have other names, the caller is from another branch.
    return this.#own.slice(0, ids.length).some((each, at) => !isEmpty(each) && !named.has(this.#ids[at] as string));
  }
}
