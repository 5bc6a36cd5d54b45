import { EXIT } from '@lolraft/cli';
import { table, wholeNumber } from '@lolraft/cli/internal';
import { groupsText, statusesOf, surveyGroups } from '@lolraft/raft-client/internal';
import { AppVersionError, InvalidArgumentError, requireClusterVersion } from '@lolraft/raft-core';
import { APP_VERSION_SINCE } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { requireResponse } from '../nodes.js';
import { type ClusterGroups, clusterGroups } from './cluster-groups.js';
import { inEachGroup } from './raise-groups.js';

interface GroupVersions {
  readonly group: string;
  /** The version in force. */
  readonly appVersion: number;
  readonly clusterVersion: number;
  /** `stated` is undefined for a member that does not respond. */
  readonly members: readonly { readonly id: string; readonly stated: number | undefined }[];
}

/** Surveys the app versions. It needs no leader. @throws {RaftError} if no replica of a group responds. */
async function versionsOf({ client, namedTimeout }: OnlineCall, groups: ClusterGroups): Promise<GroupVersions[]> {
  const surveys = await surveyGroups(
    (group, address, timeout) => client.group(group).status(address, { timeout: namedTimeout ?? timeout }),
    groups.addresses,
  );
  return surveys.map((survey) => {
    const { group, appVersion = 0, clusterVersion, membership } = requireResponse(survey).best;
    const statuses = statusesOf(survey.answers);
    const members = membership.members.map(({ id }) => {
      const status = statuses.find((each) => each.id === id);
      return { id, stated: status && (status.statedAppVersion ?? 0) };
    });
    return { group, appVersion, clusterVersion, members };
  });
}

async function show(call: OnlineCall): Promise<number> {
  await using groups = await clusterGroups(call);
  const found = await versionsOf(call, groups);
  const rows = found.map(({ group, appVersion, members }) => [
    group,
    String(appVersion),
    members.map(({ id, stated = '?' }) => `${id}=${stated}`).join(' '),
  ]);
  call.show(
    () => table([['GROUP', 'IN FORCE', 'STATED'], ...rows]),
    () => ({ groups: found }),
  );
  return EXIT.ok;
}

/**
 * Raises the app version of all groups. It checks them first, so that none is raised while a node is down, and a
 * rollback stays possible.
 * @param text Undefined for the version that the members of each group state. Groups may have different apps.
 */
async function raise(call: OnlineCall<{ readonly yes?: true }>, text: string | undefined): Promise<number> {
  const wanted = text === undefined ? undefined : wholeNumber(text, 'version');
  await using groups = await clusterGroups(call);
  const found = await versionsOf(call, groups);
  if (found.every(({ members }) => members.every(({ stated = 0 }) => stated === 0)))
    throw new InvalidArgumentError(
      'no member states a version: deploy a RaftApp with "version" first. Declared apps and shards have their own ' +
        'versions, and need no raise',
    );
  const goals = new Map(found.map((each) => [each.group, goalOf(each, wanted)]));
  const due = found.filter(({ group, appVersion }) => appVersion < (goals.get(group) ?? 0)).map(({ group }) => group);
  const versions = [...new Set(due.map((group) => goals.get(group)))].join(' or ');
  const question = `raise ${groupsText(due)} to app version ${versions}, after which older builds stop? [y/N] `;
  if (due.length > 0 && call.options.yes !== true && !(await call.confirm(question, '--yes'))) {
    call.terminal.note('raftctl: not raised');
    return EXIT.failed;
  }
  const raised: string[] = [];
  const raiseGroup = (group: string): Promise<void> =>
    groups.call(group, async (client) => {
      const { appVersion = 0, statedAppVersion = 0 } = await client.status();
      // A group that was created meanwhile follows the first one, as if it had inherited its version.
      const goal = goals.get(group) ?? Math.min(statedAppVersion, goals.get(groups.first) ?? 0);
      if (goal <= appVersion) return;
      await client.raiseAppVersion(goal, { timeout: call.namedTimeout });
      raised.push(group);
    });
  await inEachGroup(groups, call, raiseGroup, 'APP_VERSION');
  if (groups.stopped.length > 0)
    call.terminal.note(`raftctl: warning: no node runs ${groupsText(groups.stopped)}: run this again once one does`);
  call.show(
    () => (raised.length === 0 ? 'no group needs a raise' : `raised the app version of ${groupsText(raised)}`),
    () => ({ raised, appVersions: Object.fromEntries(goals) }),
  );
  return EXIT.ok;
}

/** The version that the group is to have. @throws {RaftError} if its leader would refuse that. */
function goalOf({ group, appVersion, clusterVersion, members }: GroupVersions, wanted: number | undefined): number {
  const goal = wanted ?? Math.max(...members.map(({ stated = 0 }) => stated));
  if (goal <= appVersion) return appVersion;
  requireClusterVersion(APP_VERSION_SINCE, clusterVersion, 'an app version');
  const obstacles = members
    .filter(({ stated = 0 }) => stated < goal)
    .map(({ id, stated }) => (stated === undefined ? `${id} does not respond` : `${id} states ${stated}`));
  if (obstacles.length === 0) return goal;
  throw new AppVersionError(
    `no group was raised, because not every member of group ${group} has app version ${goal}: ${obstacles.join(', ')}`,
  );
}

export function appVersionCommand(calls: Calls): Command {
  return new Command('app-version')
    .description('show or raise the version of a RaftApp that is in force')
    .addCommand(
      new Command('show')
        .description('show the version in force of each group, and those that its members state')
        .action(calls.online(show, { anyGroup: true })),
      { isDefault: true },
    )
    .addCommand(
      new Command('raise')
        .description('raise it in every group; there is no way back, and older builds of the app stop')
        .argument('[version]', 'the new version (default: the highest that a member of the group states)')
        .option('--yes', 'do not ask')
        .action(calls.online(raise)),
    );
}
