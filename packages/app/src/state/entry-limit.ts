// An upload meets up to three checks of its size. Each message says what passes all of them.

/** What `limits.maxEntryBytes` leaves for the changes of a command by default. A client does not know the setting. */
const DEFAULT_MAX_CHANGES = (2048 - 16) * 1024;
/** For the statement and the other values beside a file. */
const OTHER_BYTES = 1024;

/** How large a file can be if the changes of a command may take `maxBytes`. */
export function fileLimit(maxBytes: number, limit = 'this limit'): string {
  const kibibytes = (copies: number): number =>
    Math.floor((Math.max(0, maxBytes - OTHER_BYTES) * 0.75) / copies / 1024);
  return (
    'Bytes take 4/3 of their size, and in a log of changes they count for each SQL parameter that has them. ' +
    `So ${limit} allows a file of ${kibibytes(1)} KiB, or of ${kibibytes(2)} KiB in two parameters, as in an ` +
    'upsert. See "Uploads" in docs/reference/recipes.md'
  );
}

export const DEFAULT_FILE_LIMIT = fileLimit(DEFAULT_MAX_CHANGES, 'the default limit');

/** Ends the message for a command's input that the codec refuses. By default, the entry's limit is the lower one. */
export const INPUT_LIMIT =
  'it must fit into one entry of the log: 2 MiB by default (limits.maxEntryBytes), and at most 4 MiB. ' +
  DEFAULT_FILE_LIMIT;
