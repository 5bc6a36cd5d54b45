import { Command } from 'commander';
import { type Calls, lazy } from '../../command.js';

const HELP = `
These commands need no running node, and change nothing. "raftctl init --from" restores from an archive.
The URL of a bucket may end with ?endpoint=URL&region=NAME&pathStyle=true. Credentials come from the AWS SDK's sources.
`;

const LOG_HELP = `
To undo a command and all after it, give its index to "raftctl init --from LOCATION --before INDEX".
For a declared app, --grep "(migration)" finds the migrations, and "(no effect)" marks entries that did nothing.
Only the commands of a declared app have an exact date. The others have the date at which they were applied, or later.
Of an app that is not declared and not kvs, such as lock, it shows only the text within each command.
Exit codes: 0 done; 1 if entries are missing or damaged. The others are still shown.
`;

function subcommand(name: string, description: string): Command {
  return new Command(name)
    .description(description)
    .argument('<location>', 'a folder, or s3://BUCKET/PREFIX')
    .option('--cluster <id>', 'only the cluster with this name, or whose id begins with this');
}

export function archiveCommand(calls: Calls): Command {
  return new Command('archive')
    .description('inspect the archive of a continuous backup')
    .addHelpText('after', HELP)
    .addCommand(
      subcommand('ls', 'show the backups of each cluster, and the periods that can be restored').action(
        calls.offline(lazy(async () => (await import('./archive-contents.js')).archiveLs)),
      ),
    )
    .addCommand(
      subcommand('verify', 'read every backup and the log, and show what is damaged and what can be restored')
        .addHelpText(
          'after',
          '\nExit codes: 0 if all is intact, 1 for damage, a gap, a fork or missing groups. It runs no command.\n',
        )
        .action(calls.offline(lazy(async () => (await import('./archive-contents.js')).archiveVerify))),
    )
    .addCommand(
      subcommand('log', 'show each command with its index and date')
        .option('--since <date>', 'first date, such as 2030-01-31T12:00:00Z')
        .option('--until <date>', 'last date')
        .option('--grep <text>', 'only commands that contain this text, as they are shown')
        .addHelpText('after', LOG_HELP)
        .action(calls.offline(lazy(async () => (await import('./archive-log.js')).archiveLog))),
    );
}
