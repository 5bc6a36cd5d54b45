import type { Effect } from '../../consensus/effects.js';
import type { Member } from '../../model/configuration.js';
import type { ClusterId, GroupId, NodeId } from '../../model/ids.js';
import type { GroupMessage } from '../../model/messages.js';
import type { PeerBuild } from '../../model/versions.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import type { PeerIdentity, Transport } from '../../ports/transport.js';
import type { Events, HostEvents } from '../events.js';
import type { Elections } from './elections.js';
import type { Forwarder } from '../calls/forwarder.js';
import type { Beats, Vouched } from './host-liveness.js';
import type { HostLimits } from '../limits.js';
import type { LogMemory } from '../disk/log-memory.js';
import type { Housekeeping } from '../disk/pending-write.js';
import type { PeerRequests } from './peer-requests.js';
import type { GroupStorage } from '../disk/replica-storage.js';
import type { Semaphore } from '../snapshots/transfer/semaphore.js';
import type { Scheduler, Wakeable } from './scheduler.js';

export interface ConnectedPeer {
  readonly identity: PeerIdentity;
  /** The capabilities of the peer's build: one object for all groups. */
  readonly build: PeerBuild;
}

/** The services that a host provides to its groups. A group names its peers by member id, never by host. */
export interface HostServices {
  readonly clock: Clock;
  /** @throws {InvalidArgumentError} if the address cannot be dialled (see `Transport`). */
  checkAddress(address: string): void;
  readonly transport: Pick<Transport, 'threadCaller'>;
  /** See `HostOptions.credential`. */
  readonly credential: string | undefined;
  readonly storage: GroupStorage;
  /** The smallest message size limit of this host's transport and of the peers that have announced one. */
  readonly maxMessageBytes: number;
  /** The snapshot store. If it is undefined, no group takes snapshots. */
  readonly snapshots: SnapshotStore | undefined;
  /** Limits concurrent snapshot fetches over all groups. */
  readonly fetches: Semaphore;
  /** The current limits. */
  readonly limits: HostLimits;
  /** Forwards calls to the leader. Undefined if followers redirect them instead. */
  readonly forwarder: Forwarder | undefined;
  /** Replaces the limits for all groups. */
  tuneLimits(limits: HostLimits): void;
  readonly events: Events<HostEvents>;
  readonly clusterId: ClusterId;
  /** The cluster's name. Undefined if the host was started with the id of the cluster alone. */
  readonly clusterName: string | undefined;
  readonly requests: Pick<PeerRequests, 'request'>;
  /** The members whose hosts are connected. */
  readonly peersUp: Pick<ReadonlySet<NodeId>, 'has'>;
  /** The host of a member, if it is connected. */
  peerOf(member: NodeId): ConnectedPeer | undefined;
  /** The monotonic time. Read it once per input, so that all decisions on that input use the same value. */
  now(): number;
  wake(group: Wakeable): void;
  readonly turns: Scheduler;
  readonly logMemory: LogMemory;
  readonly elections: Elections;
  write(group: GroupId, effect: Extract<Effect, { type: 'write' }>): void;
  dropWrites(group: GroupId): void;
  diskFull(): boolean;
  /** See `RaftHost.address`. Undefined until the transport has started. */
  address(): string | undefined;
  /** See `RaftStorage.checkSpace`. Resolves if the storage cannot tell. */
  checkSpace(bytes: number): Promise<void>;
  /** See `RaftHost.isArchived`. True if the host has no archive. */
  isArchived(group: GroupId, index: number): Promise<boolean>;
  /** See `DiskWriter.admit`. */
  admitToDisk(bytes: number, needsPeerReserve: boolean): boolean;
  /** See `DiskWriter.addHousekeeping`. */
  tidy(group: GroupId, housekeeping: Housekeeping): void;
  send(to: NodeId, group: GroupId, message: GroupMessage): void;
  /** See `HostLiveness.set`. */
  companionsChanged(group: Vouched, peers: readonly NodeId[]): void;
  /** The liveness of the peer's host. Undefined if it is disconnected or does not support resting groups. */
  beatsOf(peer: NodeId): Beats | undefined;
  /** Sets the members that the group must connect to. The list may include this node. */
  contactsChanged(group: GroupId, members: readonly Member[]): void;
}
