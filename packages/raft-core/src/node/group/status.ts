import type { Progress } from '../../consensus/replication/progress.js';
import type { ConsensusState } from '../../consensus/state.js';
import { isJoint, membersOf, type Configuration, type Member } from '../../model/configuration.js';
import type { RaftError } from '../../model/errors.js';
import type { ClusterId, GroupId, NodeId } from '../../model/ids.js';
import type {
  ChangedSetting,
  DiskStatus,
  DivergenceStatus,
  MemberRole,
  MembershipStatus,
  NodeStatus,
  PeerStatus,
  PendingStatus,
  SnapshotStatus,
} from '../../model/service.js';
import type { Beats } from '../host/host-liveness.js';
import { FULL_VERSION, type VersionRange } from '../../model/versions.js';

function replicationOf(progress: Progress, beats: Beats | undefined, now: number): PeerStatus['replication'] {
  const { offer } = progress;
  return {
    state: offer === undefined ? progress.state : 'snapshot',
    matchIndex: progress.matchIndex,
    nextIndex: progress.nextIndex,
    inflightMessages: progress.inflightMessages,
    inflightBytes: progress.inflightBytes,
    lastContact: Math.max(0, now - Math.max(progress.lastContact, beats?.heardAt ?? -Infinity)),
    roundTrip: progress.roundTrip,
    phi: progress.phi.phi(now) ?? beats?.phi,
    snapshot:
      offer === undefined
        ? undefined
        : { index: offer.record.index, size: offer.record.size, received: offer.received },
  };
}

/** The snapshot status of a host without a snapshot store. */
const NO_SNAPSHOTS: SnapshotStatus = { size: 0, activity: 'idle', received: 0, total: 0, failure: undefined };

function roleOf(configuration: Configuration, id: NodeId): MemberRole {
  const votes = (list: readonly Member[]): boolean => list.some((m) => m.id === id);
  if (!votes(configuration.voters)) return votes(configuration.outgoing) ? 'outgoing' : 'learner';
  return !isJoint(configuration) || votes(configuration.outgoing) ? 'voter' : 'incoming';
}

/**
 * A group's only member reports the address at which it runs, never the stored one. No peer can refuse a clone of it,
 * and the stored address would lead the clone and its clients to the original, which has the same ids.
 */
function membershipOf(state: Readonly<ConsensusState>, ownAddress: string | undefined): MembershipStatus {
  const { configurations, commitIndex, leadership } = state;
  const { index, configuration } = configurations.current;
  const members = membersOf(configuration);
  const isAlone = members.length === 1 && members[0]?.id === state.identity.node;
  return {
    index,
    committed: index <= commitIndex,
    joint: isJoint(configuration),
    members: members.map(({ id, address, store, priority = 0, promoting }) => ({
      id,
      address: isAlone ? (ownAddress ?? address) : address,
      role: roleOf(configuration, id),
      store,
      priority,
      ...(promoting && { promoting }),
    })),
    catchingUp: [...(leadership?.change?.catchUps ?? [])]
      .filter(([, { ready }]) => !ready)
      .map(([id, { target, round }]) => ({
        id,
        matchIndex: leadership?.peers.get(id)?.matchIndex ?? 0,
        target,
        round,
      })),
  };
}

function diskOf({ openWrites, options }: Readonly<ConsensusState>, full: boolean, now: number): DiskStatus {
  const oldest = Math.max(0, now - (openWrites[0]?.since ?? now));
  const slow = oldest >= options.electionTimeoutMin / 2;
  return { state: full ? 'full' : slow ? 'slow' : 'ok', pendingWrites: openWrites.length, oldest };
}

function versionsOf(build: VersionRange | undefined): VersionRange | undefined {
  return build && { min: build.min, max: build.max };
}

/** The inputs to a group's status other than its consensus state. */
export interface StatusSources {
  readonly group: GroupId;
  readonly clusterId: ClusterId;
  readonly ownAddress: string | undefined;
  readonly appliedIndex: number;
  readonly snapshot: SnapshotStatus | undefined;
  readonly peersUp: Pick<ReadonlySet<NodeId>, 'has'>;
  readonly pending: Omit<PendingStatus, 'uncommittedBytes'>;
  readonly diskFull: boolean;
  readonly settings: readonly ChangedSetting[];
  readonly failure: RaftError | undefined;
  readonly divergence?: DivergenceStatus | undefined;
  /** The host-level beats, which replace heartbeats while the group rests. */
  readonly beatsOf: (peer: NodeId) => Beats | undefined;
  readonly now: number;
}

function phiOf(
  { atRest, phi }: Readonly<ConsensusState>,
  leader: NodeId,
  { beatsOf, now }: StatusSources,
): number | undefined {
  return atRest ? beatsOf(leader)?.phi : phi.phi(now);
}

/** Builds the public status of a group. */
export function groupStatus(state: Readonly<ConsensusState>, sources: StatusSources): NodeStatus {
  const { group, clusterId, appliedIndex, snapshot, peersUp, pending, diskFull, settings, failure, beatsOf, now } =
    sources;
  const { configuration, identity, log, leadership } = state;
  const { appVersion = 0 } = state.configurations.at(state.commitIndex).configuration;
  const { appVersion: statedAppVersion = 0 } = identity;
  const membership = membershipOf(state, sources.ownAddress);
  const peers: PeerStatus[] = [];
  for (const member of membersOf(configuration)) {
    if (member.id === identity.node) continue;
    const progress = leadership?.peers.get(member.id);
    const isOldCopy = member.store !== undefined && state.outdated.has(member.store);
    peers.push({
      id: member.id,
      address: member.address,
      role: roleOf(configuration, member.id) === 'learner' ? 'learner' : 'voter',
      connected: peersUp.has(member.id),
      versions: versionsOf(state.peerBuilds.get(member.id)),
      ...(isOldCopy && { oldCopy: true }),
      replication:
        progress === undefined
          ? undefined
          : replicationOf(progress, progress.resting ? beatsOf(member.id) : undefined, now),
    });
  }
  return {
    group,
    id: identity.node,
    clusterId,
    storeId: identity.store,
    role: failure === undefined ? state.role : 'follower',
    term: state.term,
    leader: failure === undefined ? state.leader : undefined,
    leaderAddress: membership.members.find(({ id }) => id === state.leader)?.address,
    commitIndex: state.commitIndex,
    appliedIndex,
    firstIndex: log.baseIndex + 1,
    lastIndex: log.lastIndex,
    lastTerm: log.lastTerm,
    durableIndex: log.durableIndex,
    snapshotIndex: state.snapshot.index,
    snapshot: snapshot ?? NO_SNAPSHOTS,
    clusterVersion: configuration.clusterVersion,
    ...(appVersion > 0 && { appVersion }),
    ...(statedAppVersion > 0 && { statedAppVersion }),
    membership,
    phi: state.role === 'leader' || state.leader === undefined ? undefined : phiOf(state, state.leader, sources),
    failure: failure?.message,
    peers,
    build: { version: FULL_VERSION, versions: state.build },
    uptime: Math.max(0, now - state.startedAt),
    pending: { ...pending, uncommittedBytes: state.uncommitted.bytes },
    disk: diskOf(state, diskFull, now),
    settings: settings.map(({ name, value }) => ({ name, value })),
    ...(sources.divergence !== undefined && { divergence: sources.divergence }),
  };
}
