import { Command, Option } from 'commander';
import { type Calls, lazy, type OnlineCall } from '../../command.js';
import type { RemoteApp } from './remote-app.js';
import { withPointOptions } from '../../point-options.js';

const HELP = `
It needs no code of the app, and has the rights of your token or certificate.

Inputs and results are JSON. Other values are objects with one key, in both directions:
  {"$date": "2030-01-31T12:00:00.000Z"}   {"$bigint": "12"}   {"$number": "NaN"}   {"$bytes": "BASE64"}
  {"$map": [["key", "value"]]}   {"$set": [1, 2]}   {"$object": {"$date": "a plain object with such a key"}}
If the app refuses a call, the error has its code, message and data; with --json as "appCode", "message" and "data".

Examples:
  raftctl app status
  raftctl app query order '{"id": 7}'
  raftctl app command cancel - < input.json
  raftctl app tasks --failed
  raftctl app retry --failed --name sendMail
  raftctl app log --name cancel --limit 5
  raftctl app export shop.db
`;

const STATUS_HELP = `
LAG is the time for which the oldest pending task has been due. SQLite counts rows in its worker thread, so a large
table may need a longer --timeout. On shards, rows and tasks that are moving may count twice.
`;

const TASKS_HELP = `
A blocked effect waits for the one with its ordering key that is not blocked. Retry or drop that one.

Examples:
  raftctl app tasks --pending --kind timer
  raftctl app tasks --ordering-key user-7
  raftctl app tasks --failed --name sendMail --limit 1000 --json
`;

const changeHelp = (verb: string): string => `
Name the tasks by their keys, which "raftctl app tasks" shows, or by a filter.

Examples:
  raftctl app ${verb} KEY
  raftctl app ${verb} --failed --name sendMail
`;

const LOG_HELP = `
The newest command comes last. The log reaches back to its last compaction. A failed command has its code.
It has inputs only if the app has privateInputs: false, and omits long ones and those of timers without a schema.
It lists migrations under the name "(migration)".
Of a log of calls from before 0.5.0, the leader knows only the failures that it has applied since its start.
On shards, the commands of all groups are merged by date, unless --group names one.

Examples:
  raftctl app log
  raftctl app log --failed
  raftctl app log --name cancel --limit 100 --json
`;

const SQL_HELP = `
It needs an app in SQLite, and nodes with the option allowSql. Without --write, it runs one SELECT at the leader, until
--timeout or Ctrl-C. The table cuts long values; --json has them whole.

With --write, it shows how many rows would change, and asks. It then commits all statements as one command,
unless that number has changed. "raftctl app log" lists it under the name "(sql)".

Examples:
  raftctl app sql 'SELECT id, email FROM users LIMIT 10'
  raftctl app sql --write 'UPDATE users SET banned = 1 WHERE id = 7'
  raftctl app sql --write --file rows.sql
`;

const EXPORT_HELP = `
It needs the package @lolraft/app-sqlite: run it in the folder of your app.
The file has the schema and the rows, and in the table _lol_export the timers, effects and idempotency keys.
A state in memory gives a table for each Table, and _fields for the rest, with the columns key and value. A value is
JSON, as in "raftctl app --help".
Any point of an archive can be exported, except within a log of calls from before 0.5.0. The temporary files lie
beside the new file.

Examples:
  raftctl app export shop.db
  raftctl app export shop.db --from backup.lol
  raftctl app export shop.db --from /mnt/backups/shop --before 4711
`;

type Action<Options, Args extends readonly unknown[]> = (
  app: RemoteApp,
  call: OnlineCall<Options>,
  ...args: Args
) => Promise<number>;

function withFilter(command: Command): Command {
  return command
    .addOption(new Option('--kind <kind>', 'only tasks of this kind').choices(['timer', 'effect', 'cron']))
    .option('--name <name>', 'only those of this command, effect or cron job')
    .option('--ordering-key <key>', 'only the effects with this ordering key')
    .addOption(new Option('--failed', 'only those that have failed permanently').conflicts('pending'))
    .option('--pending', 'only those that wait or run');
}

function exportCommand(calls: Calls): Command {
  const actions = () => import('./export.js');
  const online = calls.online(lazy(async () => (await actions()).fromCluster));
  const offline = calls.offline(lazy(async () => (await actions()).fromBackup));
  const from = new Option(
    '--from <backup>',
    'read an archive, or a file of "raftctl snapshot save", instead of the cluster',
  );
  return withPointOptions(new Command('export').addOption(from))
    .description('write the state of the app to a plain SQLite file; needs the role admin')
    .argument('<file>', 'the new file')
    .option('--sqlite <binding>', 'the binding (default: better-sqlite3 if it is installed, or else node:sqlite)')
    .addHelpText('after', EXPORT_HELP)
    .action((file: string, options: { readonly from?: string }, command: Command) =>
      (options.from === undefined ? online : offline)(file, options, command),
    );
}

/** `app`: looks into a declared app. */
export function appCommand(calls: Calls): Command {
  const action = <Options extends object, Args extends readonly unknown[]>(
    load: () => Promise<Action<Options, Args>>,
  ) =>
    calls.online<Options, Args>(
      async (call, ...args) => {
        const [{ withApp }, run] = await Promise.all([import('./remote-app.js'), load()]);
        return withApp(call, (app) => run(app, call, ...args));
      },
      { anyGroup: true },
    );
  const callCommand = (kind: 'query' | 'command', description: string): Command =>
    new Command(kind)
      .description(description)
      .argument('<name>', `the ${kind}`)
      .argument('[json]', 'its input, or - for standard input')
      .addHelpText(
        'after',
        `\nExamples:\n  raftctl app ${kind} NAME '{"id": 7}'\n  raftctl app ${kind} NAME '"text"'\n`,
      )
      .action(action(async () => (await import('./calls.js'))[kind]));
  const tasks = () => import('./tasks.js');
  const commands = [
    new Command('status')
      .description('show its version or migrations, commands, queries, tables and tasks')
      .addHelpText('after', STATUS_HELP)
      .action(action(async () => (await import('./status.js')).status)),
    callCommand('query', 'run a query, and print its result'),
    callCommand('command', 'run a command, and print its result; needs the role write'),
    withFilter(new Command('tasks'))
      .description('list pending and failed timers, effects and cron runs')
      .option('--limit <count>', 'tasks of one page', '100')
      .option('--after <cursor>', 'continue after the page that has printed this cursor')
      .addHelpText('after', TASKS_HELP)
      .action(action(async () => (await tasks()).list)),
    withFilter(new Command('retry'))
      .description('run tasks now that have failed or wait for a retry; needs the role write')
      .argument('[keys...]')
      .addHelpText('after', changeHelp('retry'))
      .action(action(async () => (await tasks()).retry)),
    withFilter(new Command('drop'))
      .description('delete pending or failed tasks; needs the role write')
      .argument('[keys...]')
      .option('--yes', 'do not ask for confirmation, which a filter or several keys need')
      .addHelpText('after', changeHelp('drop'))
      .action(action(async () => (await tasks()).drop)),
    new Command('log')
      .description('show the recent commands with their inputs; needs the role admin')
      .option('--limit <count>', 'how many', '20')
      .option('--name <name>', 'only calls of this command')
      .option('--failed', 'only commands that have failed')
      .addHelpText('after', LOG_HELP)
      .action(action(async () => (await import('./log.js')).log)),
    new Command('sql')
      .description('read or change the database of an app in SQLite; needs the role admin')
      .argument('[sql]', 'the SQL, or - for standard input')
      .option('--file <file>', 'read the SQL from this file')
      .option('--write', 'let it change rows')
      .option('--yes', 'with --write: do not ask for confirmation')
      .addHelpText('after', SQL_HELP)
      .action(action(async () => (await import('./sql.js')).sql)),
    exportCommand(calls),
  ];
  const app = new Command('app').description('look into a declared app, and call it').addHelpText('after', HELP);
  for (const command of commands) app.addCommand(command);
  return app;
}
