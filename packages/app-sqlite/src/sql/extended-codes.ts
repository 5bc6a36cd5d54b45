import { AppError } from '@lolraft/raft-core';

/** The result codes that an app can get, by their numbers. Any other extended code counts as its primary code. */
const CODES = {
  1: 'SQLITE_ERROR',
  4: 'SQLITE_ABORT',
  5: 'SQLITE_BUSY',
  6: 'SQLITE_LOCKED',
  18: 'SQLITE_TOOBIG',
  19: 'SQLITE_CONSTRAINT',
  20: 'SQLITE_MISMATCH',
  25: 'SQLITE_RANGE',
  257: 'SQLITE_ERROR_MISSING_COLLSEQ',
  267: 'SQLITE_CORRUPT_VTAB',
  275: 'SQLITE_CONSTRAINT_CHECK',
  516: 'SQLITE_ABORT_ROLLBACK',
  518: 'SQLITE_LOCKED_VTAB',
  787: 'SQLITE_CONSTRAINT_FOREIGNKEY',
  1043: 'SQLITE_CONSTRAINT_FUNCTION',
  1299: 'SQLITE_CONSTRAINT_NOTNULL',
  1555: 'SQLITE_CONSTRAINT_PRIMARYKEY',
  1811: 'SQLITE_CONSTRAINT_TRIGGER',
  2067: 'SQLITE_CONSTRAINT_UNIQUE',
  2323: 'SQLITE_CONSTRAINT_VTAB',
  2579: 'SQLITE_CONSTRAINT_ROWID',
  2835: 'SQLITE_CONSTRAINT_PINNED',
  3091: 'SQLITE_CONSTRAINT_DATATYPE',
} as const;

/** An extended result code of SQLite, or the primary code of an error that has no extended one. */
export type ExtendedCode = (typeof CODES)[keyof typeof CODES];

function known(name: unknown): ExtendedCode | undefined {
  return Object.values(CODES).find((code) => code === name);
}

/** node:sqlite gives the number, and better-sqlite3 the name. */
export function extendedCodeOfBinding(error: unknown): ExtendedCode | undefined {
  const { code, errcode } = (error ?? {}) as { readonly code?: unknown; readonly errcode?: unknown };
  return typeof errcode === 'number' ? CODES[errcode as keyof typeof CODES] : known(code);
}

/**
 * The extended result code of a failed statement, such as `SQLITE_CONSTRAINT_UNIQUE`. It works in a command or query,
 * also with Drizzle, and at its caller. If a node with lol 0.3 has run the statement, it gives the primary code.
 * @param error any caught value.
 * @returns undefined if that is no error of SQLite.
 */
export function extendedCode(error: unknown): ExtendedCode | undefined {
  // Drizzle wraps the error of a statement.
  const original = error instanceof Error && !(error instanceof AppError) ? error.cause : error;
  if (!(original instanceof AppError) || known(original.appCode) === undefined) return undefined;
  return known(
    (original.data as { readonly extendedCode?: unknown } | null | undefined)?.extendedCode ?? original.appCode,
  );
}
