import path from 'node:path';
import { EXIT } from '@lolraft/cli';
import { commaList, table } from '@lolraft/cli/internal';
import { InvalidArgumentError, nodeId, type SnapshotStore } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import type { Call } from '../../command.js';
import { confirmDataLoss } from '../confirm-data-loss.js';
import { recover, type Recovered, type RecoveredMember } from './recover.js';
import { groupText } from '../replicas.js';
import { shardLines } from './recovered-shards.js';
import { snapshotFolder } from '../snapshot-folder.js';
import { bucketSnapshots } from '../bucket-snapshots.js';

interface RecoverFlags {
  readonly into?: string;
  readonly host?: readonly string[];
  readonly allowEmpty?: true;
  readonly keepMembers?: true;
  readonly members?: string;
  readonly snapshots?: string;
  readonly newSnapshots?: string;
  readonly damaged?: true;
  readonly archive?: string;
  readonly dropArchived?: true;
  readonly yesIKnow?: true;
}

const warning = (directory: string): string[] => [
  '!! To only read this directory, leave its cluster running, and give --members an address that no client uses.',
  '!! To replace the cluster, all of the following applies.',
  '!! First: stop every member of the old cluster that still runs, and see that nothing starts it again.',
  `!! Remove no data directory, neither ${directory}, which is only read, nor that of any other member, damaged or`,
  '!! not, until the new cluster runs and has what you need: each may hold writes that no other has.',
  '!! UNSAFE: this is for a cluster that has lost the majority of its voters for ever, and for nothing else.',
  '!! What the lost members had acknowledged and this one has not got is LOST. ' +
    'What this one has in its log and was never',
  '!! acknowledged BECOMES committed. If other members survive, take the one with the newest log: the highest last',
  '!! term, then the highest last index, of `raftctl log verify`. Leave out directories that were created after',
  '!! the loss: they may have a higher term, and none of your data.',
  '!! Never start a surviving member of the old cluster again: it might still find a majority, and then',
  '!! there are two clusters with two histories. Clients of the old one must be pointed to the new one.',
];

function parseMembers(text: string): RecoveredMember[] {
  const parts = commaList(text);
  if (parts.length === 0) throw new InvalidArgumentError('members must name at least one id=address');
  return parts.map((part) => {
    const at = part.indexOf('=');
    if (at < 1 || at === part.length - 1)
      throw new InvalidArgumentError(`members must be id=address,..., not ${JSON.stringify(text)}`);
    return { id: nodeId(part.slice(0, at).trim()), address: part.slice(at + 1).trim() };
  });
}

/** Prompts for confirmation, then creates a new cluster from a data directory. */
export async function recoverCluster(call: Call<RecoverFlags>, directory: string): Promise<number> {
  const { options } = call;
  const { into, newSnapshots } = options;
  if (call.namedGroup !== undefined || options.host !== undefined || options.allowEmpty !== undefined)
    throw new InvalidArgumentError(
      'a data directory is recovered with all its groups. --group, --host and --allow-empty are for a cluster ' +
        'that runs: give them without a directory',
    );
  if (options.keepMembers === true)
    throw new InvalidArgumentError('--keep-members is for a cluster that runs: give either a directory, or --host');
  if (into === undefined) throw new InvalidArgumentError('name the new data directory with --into');
  const members = options.members === undefined ? undefined : parseMembers(options.members);
  if (!(await confirmDataLoss(call, warning(directory)))) {
    call.terminal.note('raftctl: nothing was made');
    return EXIT.failed;
  }
  const snapshots = await snapshotFolder(directory, options.snapshots);
  try {
    // The keys of a bucket begin with the cluster id, so the new cluster can use the same one.
    const bucket = await bucketSnapshots(newSnapshots ?? options.snapshots);
    const openSnapshots = (at: string): SnapshotStore =>
      bucket ?? new FsSnapshots(newSnapshots ?? path.join(at, 'snapshots'));
    const warn = (text: string): void => call.terminal.note(`!! ${text}`);
    const archive = { location: options.archive, dropArchived: options.dropArchived, warn };
    const recovered = await recover(
      { from: directory, isDamaged: options.damaged === true, archive, into, snapshots, openSnapshots },
      members,
    );
    const { shards } = recovered;
    call.show(
      () => [...linesOf(recovered, into), ...(shards === undefined ? [] : shardLines(shards))],
      () => ({ ...recovered, directory: path.resolve(into) }),
    );
    return EXIT.ok;
  } finally {
    await snapshots?.close();
  }
}

function linesOf({ cluster, formerCluster, node, groups, missing, problems }: Recovered, into: string): string[] {
  return [
    `node ${node} is now cluster ${cluster}, in ${into}; it was of ${formerCluster}`,
    table([
      ['GROUP', 'LAST', 'LAST TERM', 'VOTER', 'LEARNERS', 'REMOVED'],
      ...groups.map(({ lastIndex, lastTerm, configuration, ...shown }) => [
        groupText(shown),
        String(lastIndex),
        String(lastTerm),
        configuration.voters.map(({ id, address }) => `${id} at ${address}`).join(', '),
        configuration.learners.map(({ id }) => id).join(', ') || '-',
        configuration.removed?.join(', ') ?? '-',
      ]),
    ]),
    ...problems.map((problem) => `damaged: ${problem}`),
    ...missing.map(({ group, from, to, why }) => `MISSING: entries ${from} to ${to} of group ${group} (${why})`),
    'Start it on that directory, and its new members on empty ones. Only a RaftNode or RaftHost needs the cluster id',
    `above, as cluster: { id } with initial 'existing'.`,
  ];
}
