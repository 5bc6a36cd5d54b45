import { Command, Option } from 'commander';
import { type Calls, lazy } from '../command.js';

const HELP = `
Stop the node first. Without --group, dump and verify show all groups of the directory; skip changes the group main.
dump and verify change no data. With RocksDB, they move its write-ahead log into tables, as any start does.
`;

const SKIP_HELP = `
Stop all members, and run this on each with the same index before you start any. If it is interrupted, run it again.
With --checksum, a wrong group or index is refused. Without it, the member must have recorded that it stopped there.
It also replaces the client's retries of the command, and the later reports of the comparison of replicas.
If the entry fires a timer of a declared app, the timer fires again, and an entry that other changes follow is refused.
Begin with the member that has the longest log, so that no later one refuses.
In a log of calls from before 0.5.0, that timer is recorded as a failure.
`;

export function logCommand(calls: Calls): Command {
  return new Command('log')
    .description('inspect the data directory of a stopped node')
    .addHelpText('after', HELP)
    .addCommand(
      new Command('dump')
        .description('show its entries, damaged ones too')
        .argument('<dir>', 'data directory')
        .option('--from <index>', 'first index')
        .option('--to <index>', 'last index')
        .option('--payload', 'show their contents too; of a declared app: the date, name and input of each command')
        .action(calls.offline(lazy(async () => (await import('./log-dump.js')).logDump))),
    )
    .addCommand(
      new Command('verify')
        .description('check the whole directory, and say what is wrong')
        .argument('<dir>', 'data directory')
        .option('--snapshots <dir>', 'folder or bucket of its snapshots (default: snapshots in the data directory)')
        .addHelpText('after', '\nExit codes: 0 if all is well, 1 if something is wrong.\n')
        .action(calls.offline(lazy(async () => (await import('./log-verify.js')).logVerify))),
    )
    .addCommand(
      new Command('skip')
        .description(
          'replace a command that the app cannot apply by an entry that does nothing; run this for every member',
        )
        .argument('<dir>', 'data directory')
        .argument('<index>', 'index of the entry, as the node said when it stopped')
        .option('--checksum <hex>', 'checksum of the entry, which the node has printed with its index')
        .addOption(
          new Option(
            '--unchecked',
            'skip without a checksum, even if this member has no record of the entry',
          ).conflicts('checksum'),
        )
        .option(
          '--backup <file>',
          'file to save the old entry to (default: skipped-GROUP-INDEX.entry in the directory)',
        )
        .option('--yes', 'do not ask for confirmation')
        .addHelpText('after', SKIP_HELP)
        .action(calls.offline(lazy(async () => (await import('./log-skip.js')).logSkip))),
    );
}
