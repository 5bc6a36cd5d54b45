import type { LogPage, LogQuery, LogRecord } from '@lolraft/app/internal';
import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { entryCells, shownCommand } from '../../app-entries.js';
import type { Call } from '../../command.js';
import { parseLimit } from './limit.js';
import type { RemoteApp } from './remote-app.js';

type Found = LogRecord & { readonly group: string };
type Search = Pick<LogPage, 'unknownUpTo'> & { readonly found: Found[] };

export async function log(
  app: RemoteApp,
  call: Call<{ readonly limit: string; readonly name?: string; readonly failed?: boolean }>,
): Promise<number> {
  const { limit, name, failed = false } = call.options;
  const query = { limit: parseLimit(limit), name, failed };
  let newest: Found[] = [];
  for (const group of call.namedGroup === undefined ? await app.groups() : [call.namedGroup]) {
    const { found, unknownUpTo } = await newestOf(app, group, query);
    newest = mergeByDate(newest, found, query.limit);
    if (failed && unknownUpTo !== undefined)
      call.terminal.note(`the leader of ${group} does not know which commands up to index ${unknownUpTo} have failed`);
  }
  const commands = newest.reverse().map((each) => ({ group: each.group, index: each.index, ...shownCommand(each) }));
  const rows = [
    ['GROUP', 'INDEX', 'DATE', 'NAME', 'INPUT'],
    ...commands.map((each) => [each.group, String(each.index), ...entryCells(each)]),
  ];
  call.show(
    () =>
      commands.length === 0
        ? `no ${failed ? 'known failures' : 'commands'} since the last compaction of the log`
        : table(rows.map((row) => (app.description.isSharded ? row : row.slice(1)))),
    () => ({ commands }),
  );
  return EXIT.ok;
}

/** A group's recent commands, newest first. Of the entries of one call, it keeps the earliest, which has run. */
async function newestOf(app: RemoteApp, group: string, { limit, name, failed }: LogQuery): Promise<Search> {
  const found = new Map<string | number, Found>();
  let before: number | undefined;
  let base: string | undefined;
  let unknownUpTo: number | undefined;
  do {
    const page = await app.inGroup('Log', { group, name, failed, before, base, limit: limit - found.size });
    for (const record of page.records)
      if (failed !== true || record.error !== undefined) found.set(record.call ?? record.index, { ...record, group });
    unknownUpTo ??= page.unknownUpTo;
    ({ next: before, base } = page);
  } while (before !== undefined && found.size < limit);
  return { found: [...found.values()].sort((a, b) => b.index - a.index), unknownUpTo };
}

/** Merges two lists that have the newest first. Unlike a sort, it keeps the order of a group whose clock went back. */
function mergeByDate(a: readonly Found[], b: readonly Found[], limit: number): Found[] {
  const merged: Found[] = [];
  for (let [i, j] = [0, 0]; merged.length < limit; ) {
    const next = (a[i]?.date ?? -Infinity) >= (b[j]?.date ?? -Infinity) ? a[i++] : b[j++];
    if (next === undefined) break;
    merged.push(next);
  }
  return merged;
}
