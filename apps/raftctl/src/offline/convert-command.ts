import { Command } from 'commander';
import { type Calls, lazy } from '../command.js';

const HELP = `
The node must not run. What the directory holds is copied, compared to the last byte, and only then put in the place of the old
files, which are removed: as soon as the node runs they would be an older copy, and no node may start from one. The cluster
knows the node as before. On the disk there must be space for a copy of the log.

If the command is interrupted at any point, run it again.
`;

export function convertCommand(calls: Calls): Command {
  return new Command('convert')
    .description('convert the data directory of a stopped node to another storage')
    .argument('<dir>', 'data directory')
    .option('--to <storage>', 'wal or rocksdb (default: wal)')
    .addHelpText('after', HELP)
    .action(calls.offline(lazy(async () => (await import('./convert.js')).convert)));
}
