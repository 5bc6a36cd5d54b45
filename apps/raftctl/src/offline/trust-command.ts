import { Command } from 'commander';
import { type Calls, lazy } from '../command.js';

const HELP = `
A node stops for good if its directory is taken for a copy, or for part of a second cluster. This command lifts that.
The node must not run. At its next start the other nodes accept this directory, and refuse every copy of it.
It does not bring back a directory that the cluster has replaced by another one.
Afterwards, the node cannot be downgraded to a build without this command.

If another copy has acknowledged writes that this directory lacks, they can be lost. If you are not sure, and the other
nodes have a leader, use "raftctl renew" and an empty directory instead.
`;

export function trustCommand(calls: Calls): Command {
  return new Command('trust')
    .description('let a node start again whose data directory was wrongly refused')
    .argument('<dir>', 'data directory')
    .option('--yes', 'do not ask')
    .addHelpText('after', HELP)
    .action(calls.offline(lazy(async () => (await import('./trust.js')).trust)));
}
