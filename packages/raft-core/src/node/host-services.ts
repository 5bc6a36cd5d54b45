import type { Effect } from '../consensus/effects.js';
import type { Member } from '../model/configuration.js';
import type { ClusterId, GroupId, NodeId } from '../model/ids.js';
import type { GroupMessage } from '../model/messages.js';
import type { PeerBuild } from '../model/versions.js';
import type { Clock } from '../ports/clock.js';
import type { SnapshotStore } from '../ports/snapshots.js';
import type { PeerIdentity } from '../ports/transport.js';
import type { Events, HostEvents } from './events.js';
import type { Elections } from './elections.js';
import type { Forwarder } from './forwarder.js';
import type { Beats, Vouched } from './host-liveness.js';
import type { HostLimits } from './limits.js';
import type { LogMemory } from './log-memory.js';
import type { Housekeeping } from './pending-write.js';
import type { PeerRequests } from './peer-requests.js';
import type { GroupStorage } from './replica-storage.js';
import type { Slots } from './snapshots/slots.js';
import type { Turns, Wakeable } from './turns.js';

export interface ConnectedPeer {
  readonly identity: PeerIdentity;
  /** One object for all groups. */
  readonly build: PeerBuild;
}

/** What a host gives to each of its groups. A group names its peers by their member ids, never by their hosts. */
export interface HostServices {
  readonly clock: Clock;
  /** @throws {InvalidArgumentError} where nobody can reach a member there (see `Transport`). */
  checkAddress(address: string): void;
  readonly storage: GroupStorage;
  /** The largest message that the own transport and those of all peers carry, as far as they tell. */
  readonly maxMessageBytes: number;
  /** Undefined: no group takes snapshots. */
  readonly snapshots: SnapshotStore | undefined;
  /** Snapshots that are fetched at once, over all groups. */
  readonly fetches: Slots;
  /** As they are now. */
  readonly limits: HostLimits;
  /** Undefined: who does not lead says who does. */
  readonly forwarder: Forwarder | undefined;
  /** Other limits from now on, for all groups. */
  tuneLimits(limits: HostLimits): void;
  readonly events: Events<HostEvents>;
  readonly clusterId: ClusterId;
  /** Undefined if the host was started with the id of the cluster alone. */
  readonly clusterName: string | undefined;
  readonly requests: Pick<PeerRequests, 'request'>;
  /** The members whose hosts are connected. */
  readonly peersUp: Pick<ReadonlySet<NodeId>, 'has'>;
  /** The host of a member, if it is connected. */
  peerOf(member: NodeId): ConnectedPeer | undefined;
  /** Monotonic and equal for everything that is judged within one input. */
  now(): number;
  wake(group: Wakeable): void;
  readonly turns: Turns;
  readonly logMemory: LogMemory;
  readonly elections: Elections;
  write(group: GroupId, effect: Extract<Effect, { type: 'write' }>): void;
  dropWrites(group: GroupId): void;
  diskFull(): boolean;
  /** See `DiskWriter.tidy`. */
  tidy(group: GroupId, housekeeping: Housekeeping): void;
  send(to: NodeId, group: GroupId, message: GroupMessage): void;
  /** See `HostLiveness.set`. */
  companionsChanged(group: Vouched, peers: readonly NodeId[]): void;
  /** What was heard of a host; undefined if no group may rest because of it. */
  beatsOf(peer: NodeId): Beats | undefined;
  /** Whom the group is to be connected with, itself perhaps among them. */
  contactsChanged(group: GroupId, members: readonly Member[]): void;
}
