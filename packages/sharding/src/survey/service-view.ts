import type { MemberStatus } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { groupOf, hostsOf, type ShardMap } from '../directory/shard-map.js';
import type { HostReport, ReplicaReport, Reports } from './reports.js';

/** The problems of a voter whose host is up without its data. */
export const NO_DATA = {
  otherStore: 'its host has another data directory',
  missing: 'it is missing',
  blank: 'it has no vote yet',
};
export const NO_CONTACT = 'it has no contact with its leader';

/** Combines the desired state (the map) with the observed state (the hosts' reports). */
export class ServiceView {
  readonly map: ShardMap;
  readonly reports: Reports;
  /** The reports of replicas, by group and then by host. */
  readonly #replicas = new Map<string, Map<string, ReplicaReport>>();
  readonly #needsContact: boolean;

  /** @param options With `needsContact`, a follower works only while it has contact with its leader. */
  constructor(map: ShardMap, reports: Reports, options: { readonly needsContact?: boolean } = {}) {
    this.#needsContact = options.needsContact ?? false;
    this.map = map;
    this.reports = reports;
    for (const id of Object.keys(map.hosts))
      for (const replica of this.host(id)?.replicas ?? []) {
        const ofGroup = this.#replicas.get(replica.group) ?? new Map<string, ReplicaReport>();
        this.#replicas.set(replica.group, ofGroup.set(id, replica));
      }
  }

  /** The report of a host. Undefined if the host is down. */
  host(id: string): HostReport | undefined {
    const report = Object.hasOwn(this.reports, id) ? this.reports[id] : undefined;
    return report === undefined || 'failure' in report || report.problem !== undefined ? undefined : report;
  }

  /** Why the host counts as down; undefined if it does not. */
  hostProblem(id: string): string | undefined {
    const report = Object.hasOwn(this.reports, id) ? this.reports[id] : undefined;
    if (report === undefined) return 'it has not been asked yet';
    return 'failure' in report ? report.failure : report.problem;
  }

  /** The groups of which a host that is up runs a replica. The map may lack some. */
  get reportedGroups(): string[] {
    return [...this.#replicas.keys()];
  }

  replica(group: string, host: string): ReplicaReport | undefined {
    return this.#replicas.get(group)?.get(host);
  }

  /** The leader with the highest term: another one may not know yet that it was deposed. */
  leader(group: string): ReplicaReport | undefined {
    const replicas = [...(this.#replicas.get(group)?.values() ?? [])];
    return replicas.filter(({ leadership }) => leadership !== undefined).sort((a, b) => b.term - a.term)[0];
  }

  /** The group's size at its leader, or else at its largest replica. */
  bytes(group: string): number {
    const replicas = [...(this.#replicas.get(group)?.values() ?? [])];
    return this.leader(group)?.bytes ?? Math.max(0, ...replicas.map(({ bytes = 0 }) => bytes));
  }

  /** The hosts of the group's voters, according to its leader, or else to the map. */
  voters(group: string): string[] {
    const members = this.leader(group)?.leadership?.membership.members;
    if (members === undefined) return [...(groupOf(this.map, group)?.hosts ?? [])];
    const voters = members.filter(({ role }) => role === 'voter' || role === 'outgoing');
    return voters.map(({ id }) => hostOfReplica(id) as string).sort();
  }

  /**
   * The hosts with a learner that the map does not have as a member, such as one from before the service had shards.
   * Without a leader, those that run a replica which the map does not know.
   */
  learners(group: string): string[] {
    const record = groupOf(this.map, group);
    if (record === undefined) return [];
    const members = this.leader(group)?.leadership?.membership.members;
    const running = [...(this.#replicas.get(group) ?? [])].flatMap(([host, { failure, lastIndex }]) =>
      failure === undefined && lastIndex > 0 && !record.left.includes(host) ? [host] : [],
    );
    const hosts = members?.flatMap(({ id, role }) => (role === 'learner' ? [hostOfReplica(id)] : [])) ?? running;
    return hosts.filter((host) => !hostsOf(record).includes(host));
  }

  /** Why the host has no working voter of the group; undefined if it has one. */
  replicaProblem(group: string, host: string): string | undefined {
    return this.#voteProblem(group, host) ?? this.replica(group, host)?.stateProblem;
  }

  /** Why the host has no working learner of the group; undefined if it has one. */
  learnerProblem(group: string, host: string): string | undefined {
    const replica = this.replica(group, host);
    const stateProblem = replica?.lastIndex === 0 ? 'it has no entries yet' : replica?.stateProblem;
    return this.#memberProblem(group, host) ?? stateProblem;
  }

  #voteProblem(group: string, host: string): string | undefined {
    const isLearner = this.#member(group, host)?.role === 'learner';
    const hasNoVote = isLearner || this.replica(group, host)?.lastIndex === 0;
    return this.#memberProblem(group, host) ?? (hasNoVote ? NO_DATA.blank : this.#contactProblem(group, host));
  }

  #contactProblem(group: string, host: string): string | undefined {
    const replica = this.replica(group, host);
    if (!this.#needsContact || replica?.lacksLeader !== true) return undefined;
    // A higher term shows an election that began after the leader's report.
    return replica.term <= (this.leader(group)?.term ?? -1) ? NO_CONTACT : undefined;
  }

  #member(group: string, host: string): MemberStatus | undefined {
    return this.leader(group)?.leadership?.membership.members.find(({ id }) => hostOfReplica(id) === host);
  }

  #memberProblem(group: string, host: string): string | undefined {
    const report = this.host(host);
    if (report === undefined) return 'its host is down';
    const member = this.#member(group, host);
    if (member?.store !== undefined && member.store !== report.store) return NO_DATA.otherStore;
    const replica = this.replica(group, host);
    if (replica === undefined || replica.id !== (member?.id ?? replica.id)) return NO_DATA.missing;
    if (replica.failure !== undefined) return `it has stopped: ${replica.failure}`;
    return this.leader(group) !== undefined && member === undefined ? 'it is not a member' : undefined;
  }

  /** The hosts with a working voter. */
  liveVoters(group: string): string[] {
    return this.voters(group).filter((host) => this.replicaProblem(group, host) === undefined);
  }

  /**
   * Whether a change of members is not committed yet. Until then, the former voters have to keep their majority too.
   */
  isChanging(group: string): boolean {
    const membership = this.leader(group)?.leadership?.membership;
    return membership !== undefined && (membership.joint || !membership.committed);
  }

  /** Whether a group serves. A leader at rest may not have noticed that its majority is gone, so voters are counted. */
  isAvailable(group: string): boolean {
    const leader = this.leader(group);
    if (leader === undefined || leader.stateProblem !== undefined) return false;
    const voters = this.voters(group);
    return 2 * voters.filter((host) => this.#voteProblem(group, host) === undefined).length > voters.length;
  }
}
