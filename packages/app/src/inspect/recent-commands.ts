import { type AppHost, type Entry, EntryKind } from '@lolraft/raft-core';
import { outcomeBy } from './entry-outcomes.js';
import { listedAs, type LoggedCommand, readEntry } from './logged-command.js';
import type { LogPage, LogQuery, LogRecord } from './protocol.js';
import type { FailedEntries } from './failed-entries.js';

/** @limit Characters of an input that `raftctl app log` shows. `raftctl log dump` also shows longer ones. */
const MAX_LOGGED_INPUT = 64 * 1024;
/** A page ends after about this many characters of records, or after this many bytes of the log. */
const PAGE_LENGTH = 512 * 1024;
const SCAN_BYTES = 4 * 1024 * 1024;
/** The limits of one read. Its entries are decoded in one turn of the event loop. */
const READ_ENTRIES = 256;
const READ_BYTES = 1024 * 1024;

type Log = Pick<AppHost, 'readLog' | 'clock'>;

/** Searches the applied entries from the end. A page may be empty although another one follows. */
export async function recentCommands(log: Log, query: LogQuery, failures?: FailedEntries): Promise<LogPage> {
  const { limit, name, failed = false, before = Infinity } = query;
  let { base } = query;
  let unknownUpTo: number | undefined;
  const records: LogRecord[] = [];
  let [length, scanned, count] = [0, 0, READ_ENTRIES];
  for (let next = before; ; ) {
    const read = await log.readLog?.(next, count, READ_BYTES);
    if (read === undefined) return { records, unknownUpTo };
    const { batch, lastIndex } = read;
    scanned += batch.byteLength;
    await new Promise<void>((resolve) => log.clock.defer(resolve));
    // A log is read forwards, so large entries may have used up the bytes before the newest one.
    if (batch.lastIndex < lastIndex) {
      count = Math.min(Math.ceil(count / 2), lastIndex - batch.lastIndex);
      continue;
    }
    for (next = lastIndex + 1; next > batch.firstIndex; ) {
      const stored = batch.entry(--next);
      const entry = stored.kind === EntryKind.Command ? readEntry(stored.payload) : undefined;
      const outcome = outcomeBy(base, next);
      if (outcome !== 'stale') base = entry?.changes?.base ?? base;
      const command = entry && listedAs(entry, outcome);
      if (command === undefined || (name !== undefined && command.name !== name)) continue;
      const hasOutcome = entry?.changes !== undefined || command.migrations !== undefined;
      if (!hasOutcome && failures?.knows(next) !== true) unknownUpTo ??= next;
      const error = command.error ?? failures?.codeOf(next);
      if (failed && error === undefined) continue;
      const record = recordOf(stored, { ...command, error });
      records.push(record);
      length += JSON.stringify(record).length;
      if (records.length >= limit || length >= PAGE_LENGTH) return { records, next, base, unknownUpTo };
    }
    if (scanned >= SCAN_BYTES) return { records, next, base, unknownUpTo };
    count = Math.min(2 * count, READ_ENTRIES);
  }
}

function recordOf({ index, session, sequence }: Entry, command: LoggedCommand): LogRecord {
  const record = { index, ...command, call: session === 0 ? undefined : `${session} ${sequence}` };
  const inputLength = command.input?.length ?? 0;
  return inputLength > MAX_LOGGED_INPUT ? { ...record, input: undefined, inputLength } : record;
}
