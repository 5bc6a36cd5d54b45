import { hasBegun, statusesOf, survey, type Survey, surveyGroups } from '@lolraft/raft-client/internal';
import type { VersionRange } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { isGroupElsewhere } from '../find-groups.js';
import { requireResponse } from '../nodes.js';
import { clusterGroups } from './cluster-groups.js';

/** The known details of one member's build. */
interface MemberBuild {
  readonly id: string;
  readonly role: string;
  /** The member's package version, if it responds. */
  readonly build: string | undefined;
  /** The cluster versions that the member supports, if known. */
  readonly versions: VersionRange | undefined;
}

export interface Versions {
  /** The lowest version of any group that responds. */
  readonly clusterVersion: number;
  /** True if no group that responds has had a leader yet. `clusterVersion` is then provisional. */
  readonly isNew: boolean;
  /** The groups with a higher version, as after an interrupted raise. A rollback depends on them. */
  readonly higher: Readonly<Record<string, number>>;
  /** The highest version that every member supports. Undefined if any member's versions are unknown. */
  readonly highest: number | undefined;
  /** Each node once. A host of shards without a replica has the role `host`. */
  readonly members: readonly MemberBuild[];
  /** The groups of which no replica has given its members. */
  readonly unknown: readonly string[];
}

/** Surveys the cluster versions. It needs no leader. @throws {RaftError} if no replica responds. */
export async function surveyVersions(call: OnlineCall): Promise<Versions> {
  const own = await survey(call.client, call.endpoints, call.namedTimeout);
  // Endpoints that only lack the group can still name the others.
  if (!own.answers.some((each) => 'error' in each && isGroupElsewhere(each.error))) requireResponse(own);
  await using groups = await clusterGroups(call);
  const others = new Map([...groups.addresses].filter(([group]) => group !== own.best?.group));
  const surveys = await surveyGroups(
    (group, address, timeout) => call.client.group(group).status(address, { timeout }),
    others,
  );
  // A replica without members has not got the version of its group yet.
  const isKnown = (each: Survey | undefined): boolean => (each?.best?.membership.members.length ?? 0) > 0;
  const known = [own, ...surveys].filter(isKnown);
  if (known.length === 0) known.push(requireResponse(own));
  const byNode = new Map<string, MemberBuild>();
  for (const member of known.flatMap(buildsOf))
    if (byNode.get(hostOfReplica(member.id))?.versions === undefined) byNode.set(hostOfReplica(member.id), member);
  const members = [...byNode.values()];
  for (const { id, versions } of groups.hostsWithout(members))
    members.push({ id, role: 'host', build: undefined, versions });
  const maxima = members.flatMap(({ versions }) => versions?.max ?? []);
  const found = known.flatMap(({ best }) => best ?? []);
  // A node that waits to be added has no entry either, but its cluster may have begun.
  const isNew = known.every(isKnown) && !found.some(hasBegun);
  const statuses = found.some(hasBegun) ? found.filter(hasBegun) : found;
  const clusterVersion = Math.min(...statuses.map((each) => each.clusterVersion));
  const above = statuses.filter((each) => each.clusterVersion > clusterVersion);
  return {
    clusterVersion,
    isNew,
    higher: Object.fromEntries(above.map((each) => [each.group, each.clusterVersion])),
    highest: maxima.length > 0 && maxima.length === members.length ? Math.min(...maxima) : undefined,
    members,
    unknown: [...[...others.keys()].filter((_, i) => !isKnown(surveys[i])), ...groups.stopped],
  };
}

/** The builds of a group's members. It prefers a member's own status to what the leader knows about it. */
function buildsOf({ best, answers }: Survey): MemberBuild[] {
  if (best === undefined) return [];
  return best.membership.members.map(({ id, role }) => {
    const own = statusesOf(answers).find((each) => each.id === id)?.build;
    const reported = best.peers.find((each) => each.id === id)?.versions;
    return { id, role, build: own?.version, versions: own?.versions ?? reported };
  });
}
