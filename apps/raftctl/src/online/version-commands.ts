import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { groupsText } from '@lolraft/raft-client/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { raiseGroups } from './versions/raise-groups.js';
import { surveyVersions } from './versions/survey-versions.js';

async function show(call: OnlineCall): Promise<number> {
  const { clusterVersion, isNew, higher, highest, members, unknown } = await surveyVersions(call);
  const ahead = Object.keys(higher);
  const upTo = ahead.length === 0 ? '' : `, and up to ${Math.max(...Object.values(higher))} in ${groupsText(ahead)}`;
  call.show(
    () => [
      table([
        ['ID', 'ROLE', 'BUILD', 'CLUSTER VERSIONS'],
        ...members.map(({ id, role, build = '?', versions }) => [
          id,
          role,
          build,
          versions === undefined ? '?' : `${versions.min} to ${versions.max}`,
        ]),
      ]),
      `the cluster ${isNew ? 'has not begun, so it has no version yet' : `has version ${clusterVersion}${upTo}`}; ` +
        (highest === undefined
          ? 'not every member says what it supports'
          : isNew || highest > clusterVersion
            ? `every member supports ${highest}`
            : 'there is none above it that every member supports'),
    ],
    () => ({ clusterVersion: isNew ? undefined : clusterVersion, higher, highest, members }),
  );
  if (unknown.length > 0) call.terminal.note(`raftctl: warning: the version of ${groupsText(unknown)} is not known`);
  return EXIT.ok;
}

export function versionCommand(calls: Calls): Command {
  return new Command('cluster-version')
    .description('show or raise the cluster version, which decides which formats its members may write')
    .addCommand(
      new Command('show')
        .description('show the versions of the groups, and those that each member supports')
        .action(calls.online(show, { anyGroup: true })),
      { isDefault: true },
    )
    .addCommand(
      new Command('raise')
        .description('raise it in every group; there is no way back, and older builds can no longer take part')
        .argument('[version]', 'the new version (default: the highest that every member supports)')
        .option('--yes', 'do not ask')
        .option('--expected <index>', 'only in one group, if its configuration still has this index')
        .action(calls.online(raiseGroups)),
    );
}
