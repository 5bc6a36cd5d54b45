import { Command } from 'commander';
import { type Calls, lazy } from '../command.js';

const actions = () => import('./snapshot-actions.js');

/** `snapshot`: backups of any app. */
export function snapshotCommand(calls: Calls): Command {
  const save = new Command('save')
    .description('take a snapshot, verify it, and save it to a file that a new cluster can start from')
    .argument('<file>', 'a file, pipe or device, or - for standard output')
    .option('--node <address>', 'the node (default: the leader)')
    .option('--stale', 'with --node: save what that node has, even if it lacks acknowledged writes')
    .option('--force', 'replace the file if it exists')
    .action(
      calls.online(
        lazy(async () => (await actions()).save),
        { anyGroup: true },
      ),
    );
  const info = new Command('info')
    .aliases(['status', 'verify'])
    .description('verify all checksums of a saved snapshot, and show where it is from')
    .argument('<file>')
    .action(calls.offline(lazy(async () => (await actions()).info)));
  return new Command('snapshot').description('save and verify backups').addCommand(save).addCommand(info);
}
