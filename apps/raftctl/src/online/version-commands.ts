import { EXIT } from '@lolraft/cli';
import { table, wholeNumber } from '@lolraft/cli/internal';
import { statusesOf } from '@lolraft/raft-client/internal';
import { InvalidArgumentError, type NodeStatus, RaftError, type VersionRange } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { absentAdvice } from './absent-member.js';
import { noteHeldBack } from './held-back.js';
import { noteOneGroup, noteOtherGroups } from './one-group.js';
import { hasShards } from './shards/has-shards.js';
import { surveyNodes } from './nodes.js';

/** The known details of one member's build. */
interface MemberBuild {
  readonly id: string;
  readonly role: string;
  /** The member's package version, if it responds. */
  readonly build: string | undefined;
  /** The cluster versions that the member supports, if known. */
  readonly versions: VersionRange | undefined;
}

/** Prefers a member's own status to what the leader knows about it. */
function buildsOf(best: NodeStatus, responding: readonly NodeStatus[]): MemberBuild[] {
  return best.membership.members.map(({ id, role }) => {
    const own = responding.find((each) => each.id === id)?.build;
    const reported = best.peers.find((each) => each.id === id)?.versions;
    return { id, role, build: own?.version, versions: own?.versions ?? reported };
  });
}

/** The highest version that every member supports. Undefined if any member's versions are unknown. */
function highestOf(members: readonly MemberBuild[]): number | undefined {
  let highest = Infinity;
  for (const { versions } of members) {
    if (versions === undefined) return undefined;
    highest = Math.min(highest, versions.max);
  }
  return highest === Infinity ? undefined : highest;
}

async function survey(
  call: OnlineCall,
): Promise<{ best: NodeStatus; members: MemberBuild[]; highest: number | undefined }> {
  const { best, answers } = await surveyNodes(call);
  const members = buildsOf(best, statusesOf(answers));
  return { best, members, highest: highestOf(members) };
}

async function show(call: OnlineCall): Promise<number> {
  const { best, members, highest } = await survey(call);
  const { clusterVersion } = best;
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
      `the cluster has version ${clusterVersion}; ` +
        (highest === undefined
          ? 'not every member says what it supports'
          : highest > clusterVersion
            ? `every member supports ${highest}`
            : 'there is none above it that every member supports'),
    ],
    () => ({ clusterVersion, highest, members }),
  );
  await noteOneGroup(call);
  return EXIT.ok;
}

interface RaiseFlags {
  readonly yes?: true;
  readonly expected?: string;
}

async function isConfirmed(call: OnlineCall<RaiseFlags>, from: number, to: number): Promise<boolean> {
  const question =
    `raise the cluster from version ${from} to ${to}, ` +
    'after which older builds take no part in it any more? [y/N] ';
  if (call.options.yes === true || (await call.confirm(question, '--yes'))) return true;
  call.terminal.note('raftctl: not raised');
  return false;
}

/** One sentence for each member that is not connected to the leader. */
function adviceOnAbsent({ namedGroup }: OnlineCall, { id: self, membership, peers }: NodeStatus): string[] {
  const group = namedGroup === undefined ? '' : ` --group ${namedGroup}`;
  return membership.members
    .filter(({ id }) => id !== self && !peers.some((peer) => peer.id === id && peer.connected))
    .map((member) => `${member.id} ${absentAdvice(member, `${member.id}${group}`)}`);
}

async function raise(call: OnlineCall<RaiseFlags>, text: string | undefined): Promise<number> {
  const { expected } = call.options;
  const wanted = text === undefined ? undefined : wholeNumber(text, 'version');
  // The index of a configuration belongs to one group.
  if (call.namedGroup === undefined && expected === undefined && (await hasShards(call.connection))) {
    const { raiseGroups } = await import('./shards/raise-groups.js');
    return raiseGroups(call, wanted, (from, to) => isConfirmed(call, from, to));
  }
  const { best, members, highest } = await survey(call);
  await noteOtherGroups(call, 'this raises only');
  const heldBackBy = noteHeldBack(
    call,
    members.map(({ id, versions }) => ({ id, max: versions?.max })),
    wanted,
  );
  const version = wanted ?? highest;
  const advice = adviceOnAbsent(call, best);
  if (version === undefined)
    throw new InvalidArgumentError(['not every member says what it supports', ...advice].join('; '));
  if (version > best.clusterVersion && !(await isConfirmed(call, best.clusterVersion, version))) return EXIT.failed;
  const options = {
    ...(expected === undefined ? undefined : { expected: wholeNumber(expected, 'expected') }),
    timeout: call.namedTimeout,
  };
  const { index } = await call.client.raiseClusterVersion(version, options).catch((error: unknown) => {
    if (!(error instanceof RaftError) || error.code !== 'CLUSTER_VERSION' || advice.length === 0) throw error;
    throw new RaftError(error.code, `${error.message}. ${advice.join('; ')}`, { cause: error });
  });
  call.show(
    () => `the cluster has version ${version}, since the configuration of index ${index}`,
    () => ({ clusterVersion: version, index, heldBackBy }),
  );
  return EXIT.ok;
}

export function versionCommand(calls: Calls): Command {
  return new Command('cluster-version')
    .description('show or raise the cluster version, which decides which formats its members may write')
    .addCommand(
      new Command('show')
        .description('show the version, and the versions that each member supports')
        .action(calls.online(show, { anyGroup: true })),
      { isDefault: true },
    )
    .addCommand(
      new Command('raise')
        .description(
          'raise it, with shards in every group; there is no way back, and older builds can no longer take part',
        )
        .argument('[version]', 'the new version (default: the highest that every member supports)')
        .option('--yes', 'do not ask')
        .option('--expected <index>', 'only if the configuration still has this index')
        .action(calls.online(raise)),
    );
}
