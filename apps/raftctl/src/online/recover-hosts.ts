import { EXIT } from '@lolraft/cli';
import { commaList } from '@lolraft/cli/internal';
import {
  checkArchivedWrites,
  fetchArchivedWrites,
  type GroupRecovery,
  groupsText,
  planGroupRecoveries,
  recoverGroup,
  recoversGroups,
} from '@lolraft/raft-client/internal';
import { DEFAULT_GROUP, InvalidArgumentError, UnavailableError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { RecoveredGroup } from '@lolraft/sharding';
import type { OnlineCall } from '../command.js';
import { confirmDataLoss } from '../offline/confirm-data-loss.js';
import { hasGroupsOption } from './members/all-groups.js';
import { lossTable, recoverShards } from './shards/recover-shards.js';

const OFFLINE_FLAGS = ['into', 'members', 'snapshots', 'newSnapshots', 'damaged', 'archive'] as const;
/** Milliseconds for each step. */
const TIMEOUT = 60_000;

interface RecoverFlags extends Partial<Record<(typeof OFFLINE_FLAGS)[number], unknown>> {
  readonly host?: readonly string[];
  readonly allowEmpty?: true;
  readonly keepMembers?: true;
  readonly dropArchived?: true;
  readonly yesIKnow?: true;
}

const warning = (hosts: readonly string[]): string[] => [
  '!! UNSAFE: this is only for data directories that are lost for ' +
    `good${hosts.length > 0 ? `: those of ${hosts.join(', ')}` : ''}.`,
  '!! If those hosts are only stopped or cut off, restart or reconnect them instead: then nothing is lost.',
  '!! Each group that has lost its majority goes on from its newest surviving replica. Acknowledged writes that this',
  '!! replica lacks are LOST. Writes in its log that were never acknowledged BECOME committed.',
  '!! A group that only those hosts have is LOST, and is not listed: restore its backup.',
  '!! Never start the lost directories again: apart from the other hosts, they would serve old data and take writes.',
];

const KEPT_CERTIFICATES =
  '!! Their certificates stay valid: whoever has such a key can join, and read and write all data.';

const START_KEPT = 'Take a new backup. Start each lost member with an empty directory: it returns by itself.';
const START_REMOVED =
  'Take a new backup. Start each lost member with an empty directory, with TLS also with a new certificate. Then:';
const STILL_NODES =
  'Take a new backup. For each lost node that is still a member of main, run or repeat "raftctl replace" or ' +
  '"raftctl remove", or start it with an empty directory.';

/** Prompts for confirmation, then recovers the groups of a running cluster that have lost their majority. */
export async function recoverHosts(call: OnlineCall<RecoverFlags>): Promise<number> {
  const { options, terminal, client, endpoints, namedGroup, namedTimeout = TIMEOUT } = call;
  const hosts = (options.host ?? []).flatMap(commaList);
  if (OFFLINE_FLAGS.some((flag) => options[flag] !== undefined))
    throw new InvalidArgumentError('give either a data directory and --into, or --host for each lost host');
  const keepsMembers = options.keepMembers === true;
  const plan = (): Promise<GroupRecovery[]> => planGroupRecoveries(client, endpoints, hosts, namedGroup, keepsMembers);
  const groups = (await recoversGroups(client, endpoints)) ? await plan() : undefined;
  if (groups !== undefined) await checkArchive(call, groups);
  const preview = groups === undefined || options.yesIKnow === true ? [] : [lossTable(groups.map(resultOf))];
  if (!(await confirmDataLoss(call, [...warning(hosts), ...(keepsMembers ? [KEPT_CERTIFICATES] : []), ...preview]))) {
    terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  if (groups === undefined)
    return recoverShards(call, hosts, options.allowEmpty === true, options.dropArchived === true);
  const recovered = groups.map(resultOf);
  // A host may have returned while the prompt was open.
  if (options.yesIKnow !== true && JSON.stringify((await plan()).map(resultOf)) !== JSON.stringify(recovered))
    throw new UnavailableError('the cluster has changed meanwhile: run the command again', 'not_applied');
  const ofStart = await groupsOfStart(call, groups);
  for (const group of groups) await recoverGroup(client, group, namedTimeout);
  const rest = groups.filter((group) => !ofStart.includes(group));
  const next = keepsMembers ? [] : rest.flatMap(addCommands);
  // A recovery never keeps a member with a replica number.
  const toJoin = ofStart.filter(({ removed }) => removed.some(({ id }) => !keepsMembers || id !== hostOfReplica(id)));
  call.show(
    () => [
      lossTable(recovered),
      'Move the directories of the lost members away before their machines start: together they would take writes.',
      rest.length === 0 ? STILL_NODES : keepsMembers ? START_KEPT : START_REMOVED,
      ...next.map((command) => `  ${command}`),
      ...(toJoin.length === 0 ? [] : [joinStep(toJoin)]),
    ],
    () => ({ recovered, next }),
  );
  return EXIT.ok;
}

async function checkArchive(call: OnlineCall<RecoverFlags>, groups: readonly GroupRecovery[]): Promise<void> {
  const hosts = new Set(groups.flatMap(({ newest, others }) => [newest, ...others].map(({ host }) => host)));
  const archived = await fetchArchivedWrites(call.client, [...hosts], call.namedTimeout);
  const check = { survivors: groups.map(({ newest }) => newest), dropArchived: call.options.dropArchived };
  for (const text of checkArchivedWrites(archived, check)) call.terminal.note(`!! ${text}`);
}

/** The groups other than `main` on nodes of `start`. A node enters those by `joinGroup`, not by `raftctl add`. */
async function groupsOfStart({ client }: OnlineCall, groups: readonly GroupRecovery[]): Promise<GroupRecovery[]> {
  const others = groups.filter(({ newest }) => newest.group !== DEFAULT_GROUP);
  const first = others[0]?.newest;
  return first !== undefined && (await hasGroupsOption(client.group(first.group), first.host.address)) ? others : [];
}

function joinStep(groups: readonly GroupRecovery[]): string {
  const names = groupsText(groups.map(({ newest }) => newest.group));
  return `Then call joinGroup for ${names} on each node that is to take the place of a lost member.`;
}

function resultOf({ newest: { group, host, lastIndex } }: GroupRecovery): RecoveredGroup {
  return { group, host: host.id, lastIndex };
}

function addCommands({ newest: { group, host }, removed }: GroupRecovery): string[] {
  const flags = `${group === DEFAULT_GROUP ? '' : ` --group ${group}`} --endpoints ${host.address}`;
  return removed.map(
    ({ id, address, isVoter }) => `raftctl add ${id} ${address}${isVoter ? '' : ' --learner'}${flags}`,
  );
}
