import { Command } from 'commander';
import { type Calls, lazy } from '../../command.js';

const HELP = `
Without a directory: each group that has lost its majority goes on from its newest replica, while the survivors run.
Name each lost host with --host, also one that runs again with an empty disk. All other hosts must run.
--group limits it to one group. If the command is interrupted, run it again. See docs/runbooks/losing-a-majority.md.
Until it completes, a survivor may ignore all other members. It must reach each survivor at its own address, as admin.

Without shards, it removes the lost members and revokes their certificates. With --keep-members, only their data
directories are refused, and each returns once it runs with an empty one. With shards, it never revokes.

It changes nothing if a member is silent but not named, if a named one is connected or responds with its data, if each
group has a majority, or if --group leaves out a shard that has a survivor but no majority. A replica with only a
restored backup, and no entry from a leader, is no survivor: restore again.

With continuous backup, both forms refuse if the archive has writes that the survivors lack: restore it, or add
--drop-archived. They also need that flag if the archive cannot be read within 20 seconds (with --host: or --timeout).

With a directory:
Makes a new cluster from the data of one member. The data directory of that member is only read. The new directory, --into, gets
new ids, so members of the old cluster cannot join it by mistake. The new cluster treats all other old members as removed. Members
that --members names besides the survivor start as learners: start them with empty directories, then run \`raftctl promote\`.

A damaged directory needs --damaged. Then everything before the first damage is used, and the command says what is missing. Look at the
other members first: an undamaged directory has more.

If the snapshots are in a bucket, give --snapshots a URL like that of an archive: s3://BUCKET/PREFIX?endpoint=URL.
The new cluster's snapshots then go there too.
`;

export function recoverCommand(calls: Calls): Command {
  const offline = calls.offline(lazy(async () => (await import('./recover-cluster.js')).recoverCluster));
  const online = calls.online(
    lazy(async () => (await import('../../online/recover-hosts.js')).recoverHosts),
    { showsNodes: true },
  );
  return new Command('recover')
    .description('unsafe: go on after the loss of a majority, from the survivors or from one data directory')
    .argument('[dir]', 'data directory of a surviving member; the member must be stopped')
    .option('--host <id>', 'a host that is lost for good; repeat it for each', (id, ids: string[] | undefined) => [
      ...(ids ?? []),
      id,
    ])
    .option('--keep-members', 'with --host: revoke no certificate, so that the lost hosts can return with empty disks')
    .option('--allow-empty', 'with shards: serve keys again of which no replica has survived, without their data')
    .option('--drop-archived', 'go on although the archive has writes that the survivors lack, or cannot be read')
    .option('--archive <location>', 'with a directory: its archive (default: the one that its node last used)')
    .option('--into <dir>', 'new data directory to create')
    .option(
      '--members <list>',
      'members of the new cluster, as id=address,... (default: only the survivor, at its address)',
    )
    .option('--snapshots <dir>', 'folder or bucket of its snapshots (default: snapshots in its data directory)')
    .option(
      '--new-snapshots <dir>',
      'folder or bucket for snapshots of the new cluster (default: snapshots in the new directory)',
    )
    .option('--damaged', 'recover what is left in a damaged directory, and say what is missing')
    .option('--yes-i-know', 'do not ask for confirmation')
    .addHelpText('after', HELP)
    .action((directory: string | undefined, ...rest: unknown[]) =>
      directory === undefined ? online(...rest) : offline(directory, ...rest),
    );
}
