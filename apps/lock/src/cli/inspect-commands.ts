import { bytesToJson, EXIT } from '@lolraft/cli';
import { print, table, wholeNumber } from '@lolraft/cli/internal';
import type { ObjectDetails, StakeView } from '@lolraft/lock-client';
import { Command } from 'commander';
import { addClientOptions, type ClientOptions, withClient } from './session.js';
import { valueText } from './text.js';

/** Rows per page. Each page has its own column widths, and is printed before the next one is read. */
const PAGE_ROWS = 1_000;

/** Prints rows as they arrive, as a table or as JSON lines. */
async function printAll<T>(
  rows: AsyncIterable<T>,
  header: readonly string[],
  cells: (row: T) => readonly string[],
  json: boolean,
): Promise<void> {
  let page: (readonly string[])[] = [header];
  for await (const row of rows) {
    if (json) print(JSON.stringify(row));
    else page.push(cells(row));
    if (page.length <= PAGE_ROWS) continue;
    print(table(page));
    page = [];
  }
  if (!json && page.length > 0) print(table(page));
}

function ls(): Command {
  return addClientOptions(new Command('ls').description('list the locks that are held or waited for')).action(
    async (options: ClientOptions) => {
      await withClient(options, async (client) => {
        const header = ['NAME', 'KIND', 'SIZE', 'HOLDERS', 'WAITING'];
        await printAll(
          client.list(),
          header,
          ({ name, kind, size, holds, waiters }) => [name, kind, String(size), String(holds), String(waiters)],
          options.json === true,
        );
        return EXIT.ok;
      });
    },
  );
}

function sessions(): Command {
  return addClientOptions(new Command('sessions').description('list the sessions')).action(
    async (options: ClientOptions) => {
      await withClient(options, async (client) => {
        await printAll(
          client.sessions(),
          ['SESSION', 'TTL', 'OWNER'],
          ({ session, ttl, owner }) => [session, `${ttl} ms`, owner],
          options.json === true,
        );
        return EXIT.ok;
      });
    },
  );
}

function row(state: string, { token, mode, weight, value, isLeaving, session, owner }: StakeView): string[] {
  const details = [
    ...(mode === undefined ? [] : [mode]),
    ...(weight === 1 ? [] : [`weight ${weight}`]),
    ...(isLeaving ? ['leaving'] : []),
    ...(value.length === 0 ? [] : [valueText(value)]),
  ];
  return [state, token === 0 ? '-' : String(token), session, owner, details.join(', ')];
}

function show({ object, holders, waiting }: ObjectDetails): void {
  const { name, kind, size, holds, waiters } = object;
  print(`${name}: ${kind}${size === 1 ? '' : ` of ${size}`}, holders ${holds}, waiting ${waiters}`);
  const header = ['STATE', 'TOKEN', 'SESSION', 'OWNER', 'NOTE'];
  print(
    table([header, ...holders.map((stake) => row('holds', stake)), ...waiting.map((stake) => row('waits', stake))]),
  );
}

function stakeToJson(stake: StakeView): object {
  return { ...stake, value: bytesToJson(stake.value) };
}

function info(): Command {
  return addClientOptions(new Command('info').description('show who holds a lock, and who waits for it'))
    .argument('<name>')
    .option('--limit <n>', 'maximum number of holders and waiters to show', '100')
    .addHelpText('after', '\nExit codes: 0 if it is in use, 3 if it is free.\n')
    .action(async (name: string, options: ClientOptions & { readonly limit: string }) => {
      await withClient(options, async (client) => {
        const found = await client.describe(name, { limit: wholeNumber(options.limit, 'limit') });
        if (options.json === true) {
          const { object, holders = [], waiting = [] } = found ?? {};
          const details = { ...object, holders: holders.map(stakeToJson), waiting: waiting.map(stakeToJson) };
          print(JSON.stringify(object === undefined ? null : details));
        } else if (found !== undefined) show(found);
        return found === undefined ? EXIT.no : EXIT.ok;
      });
    });
}

export function inspectCommands(): Command[] {
  return [ls(), info(), sessions()];
}
