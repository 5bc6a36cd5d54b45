/** What one migration has done to the data. It has names and counts, and no values. */
export interface MigrationReport {
  readonly name: string;
  /** For one run of its code or SQL on this machine, without lol's checks and the replication. */
  readonly milliseconds: number;
  /** Its results that may be mistakes. */
  readonly warnings: readonly string[];
  readonly changes: readonly {
    /** A `field` is at the top of a state in memory, and a `property` is at the top of its rows. */
    readonly kind: 'table' | 'field' | 'property' | 'column' | 'index' | 'view' | 'trigger';
    /** For a property or column, such as `users.email`. */
    readonly name: string;
    readonly change: 'added' | 'changed' | 'removed';
    /**
     * For a table: its rows. For a property or column: the rows that the table has before and after, and that have
     * gained, changed or lost it. An added or removed column counts the rows in which it is not NULL.
     */
    readonly rows?: { readonly added: number; readonly changed: number; readonly removed: number };
  }[];
}

export type ReportedChange = MigrationReport['changes'][number];
