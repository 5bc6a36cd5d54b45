import type { EntryBatch } from './entry-batch.js';
import type { GroupId } from './ids.js';
import type { Seat } from './seat.js';
import type { SnapshotTag, TaggedRecord } from './state.js';

/**
 * The Raft messages of one group. Each carries the sender's term, and is sent only once that term is durable. The
 * sender's node id, store id and incarnation come from the connection (see `PeerIdentity`).
 */
export type ConsensusMessage =
  | PreVoteRequest
  | PreVoteReply
  | VoteRequest
  | VoteReply
  | AppendRequest
  | AppendReply
  | Heartbeat
  | HeartbeatReply
  | StoreRefused
  | MemberRemoved
  | TimeoutNow
  | ReadIndexRequest
  | ReadIndexReply
  | SnapshotOffer
  | SnapshotReply;

/** A candidate's view of both nodes' seats. Older builds omit it. */
export interface SeatInfo {
  /** The seat of the receiver's store, according to the sender's log. */
  readonly seat?: Seat | undefined;
  /** The seat of the sender's own store. */
  readonly standing?: Seat;
}

/** "Would you vote for me in `term`?" Changes nothing at the receiver (thesis §9.6). `term` is the prospective one. */
export interface PreVoteRequest extends SeatInfo {
  readonly type: 'preVoteRequest';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** A committed entry of the sender binds another store to the receiver's id. Older builds leave it out. */
  readonly bindsOtherStore?: boolean;
}

/** A grant echoes the requested term. A rejection carries the sender's term, so that a stale node catches up. */
export interface PreVoteReply {
  readonly type: 'preVoteReply';
  readonly term: number;
  readonly granted: boolean;
  /** The seat of the sender's own store. Sent to requesters without a seat. */
  readonly standing?: Seat;
  /** The version of the sender's cluster, if its host knows one and the group has not begun. */
  readonly clusterVersion?: number;
  /** The version that the sender's app states, if that is above 0. */
  readonly appVersion?: number;
}

/**
 * RequestVote (Raft §5.2). `transfer` marks an election requested by the leader, which bypasses stickiness
 * (thesis §3.10).
 */
export interface VoteRequest extends SeatInfo {
  readonly type: 'voteRequest';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly transfer: boolean;
}

export interface VoteReply {
  readonly type: 'voteReply';
  readonly term: number;
  readonly granted: boolean;
  /** See `PreVoteReply.standing`. */
  readonly standing?: Seat;
}

/** AppendEntries (Raft §5.3). An empty `entries` probes. */
export interface AppendRequest {
  readonly type: 'append';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly commit: number;
  readonly entries: EntryBatch | undefined;
  /** The seat of the receiver's store in the leader's log. Absent: presumed `taken`. Probes always include it. */
  readonly seat?: Seat | undefined;
}

/**
 * `accepted`: everything up to `matchIndex` is durable at the sender and equal to the leader's log.
 * `rejected`: the entry at `prevIndex` is missing or of another term; (`hintIndex`, `hintTerm`) is the sender's largest
 * entry at or below `prevIndex` whose term is not above the leader's `prevTerm`.
 */
export type AppendReply =
  | { readonly type: 'appendReply'; readonly term: number; readonly accepted: true; readonly matchIndex: number }
  | AppendRejected;

export interface AppendRejected {
  readonly type: 'appendReply';
  readonly term: number;
  readonly accepted: false;
  readonly prevIndex: number;
  readonly hintIndex: number;
  readonly hintTerm: number;
  /** The hint is an entry that is committed at the sender, and contradicts what the receiver has sent (rule 22). */
  readonly committed?: boolean;
}

/**
 * A heartbeat is separate from appends, so that it overtakes entries. `commit` never exceeds the receiver's match index
 * (rule 5).
 */
export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly term: number;
  readonly commit: number;
  /** The round's number, which rises within a term; a reply to round r proves contact after r was begun. */
  readonly round: number;
  /** See `AppendRequest.seat`. */
  readonly seat?: Seat | undefined;
  /**
   * Allows the follower to rest. The leader's host then sends keep-alives, and reports when the leader steps down.
   * Only the hosts interpret the number (see `HostBeat`).
   */
  readonly rest?: number;
}

export interface HeartbeatReply {
  readonly type: 'heartbeatReply';
  readonly term: number;
  readonly round: number;
  /** The length of the sender's promise to this leader, in milliseconds. Leases depend on it. Older builds omit it. */
  readonly electionTimeoutMin?: number;
  /** The sender avoids leading, because its app has no usable state, or could not serve requests as leader. */
  readonly lacksState?: boolean;
  /** The sender's disk is full, so new entries use its reserve. */
  readonly lacksSpace?: boolean;
  /** The last entry that the sender has applied, so that a leader can tell that its own app hangs. Absent: 0. */
  readonly appliedIndex?: number;
  /** Confirms that the follower rests, if the heartbeat allowed it. The number is as in `Heartbeat.rest`. */
  readonly rests?: number;
}

/** "The cluster knows another store under your node id" (rule 19). The receiver's group stops with a clear error. */
export interface StoreRefused {
  readonly type: 'storeRefused';
  readonly term: number;
  /**
   * The sender has seen a later start of the receiver's store, so that is an old copy. Any node may send this, in any
   * term.
   */
  readonly outdated?: boolean;
  /** @internal The index of the leader's configuration. Absent with `outdated`, and from older builds. */
  readonly index?: number;
}

/** The receiver's id was removed. Its group stops, unless the id has returned with this data directory since. */
export interface MemberRemoved {
  readonly type: 'memberRemoved';
  readonly term: number;
  /** See `Removal.generation`. */
  readonly generation?: number;
  /** See `Removal.store`. */
  readonly store?: string;
}

/**
 * A follower or learner requests the read index for its local callers (thesis §6.4). Retried if there is no response.
 */
export interface ReadIndexRequest {
  readonly type: 'readIndexRequest';
  readonly term: number;
  /** A number chosen at random at startup, so that responses to an earlier process are ignored (rule 13). */
  readonly asker: number;
  readonly id: number;
  /** Whether the leader may use its lease. Without a lease, a quorum confirms the read. */
  readonly lease: boolean;
}

/**
 * The read may be served once `index` is applied. A quorum confirmed the leader after the request arrived, or the
 * leader held a lease then.
 */
export interface ReadIndexReply {
  readonly type: 'readIndexReply';
  readonly term: number;
  readonly asker: number;
  readonly id: number;
  readonly index: number;
}

/**
 * Makes the receiver, which has the entire log, campaign immediately (thesis §3.10). Valid only in the term that the
 * sender leads.
 */
export interface TimeoutNow {
  readonly type: 'timeoutNow';
  readonly term: number;
}

/**
 * InstallSnapshot (Raft §7) without the data, for a follower whose next entries are compacted. The leader repeats it
 * like any probe, and the receiver responds to each with its progress.
 */
export interface SnapshotOffer {
  readonly type: 'snapshotOffer';
  readonly term: number;
  /** The offered snapshot. Never the group's initial record, which has no tag. */
  readonly record: TaggedRecord;
  /** Where the tag can be read (see `SnapshotStore.realm`). If undefined, the data must be pulled from the sender. */
  readonly realm: string | undefined;
  /** The approximate bytes of the files that an install builds, if they are larger than the snapshot. */
  readonly stateSize?: number;
  /** Like `AppendRequest.seat`, but always included. */
  readonly seat?: Seat | undefined;
}

/**
 * - `fetching`: the sender has `received` bytes of the snapshot at `index`.
 * - `failed`: the snapshot is unavailable or damaged, and the leader should offer another.
 * - `needed`: the sender's state is unreadable or has diverged, and it needs a snapshot at `index` or later.
 *
 * An `appendReply` reports success.
 */
export interface SnapshotReply {
  readonly type: 'snapshotReply';
  readonly term: number;
  readonly index: number;
  readonly status: 'fetching' | 'failed' | 'needed';
  readonly received: number;
}

/**
 * Messages that transfer snapshot data. They carry no term: resources are immutable, so any node that has one may
 * serve it.
 */
export type TransferMessage = SnapshotPull | SnapshotChunk | SnapshotGone;

/** Requests a byte range of the receiver's resource `tag`. Retried if there is no response. */
export interface SnapshotPull {
  readonly type: 'snapshotPull';
  readonly tag: SnapshotTag;
  readonly offset: number;
  /** The number of bytes, at most `MAX_CHUNK_BYTES`. */
  readonly length: number;
}

/** The requested bytes, or fewer at the end of the resource. */
export interface SnapshotChunk {
  readonly type: 'snapshotChunk';
  readonly tag: SnapshotTag;
  readonly offset: number;
  readonly bytes: Uint8Array;
  /** CRC-32C of `bytes`. */
  readonly checksum: number;
}

/** The sender does not have this resource. */
export interface SnapshotGone {
  readonly type: 'snapshotGone';
  readonly tag: SnapshotTag;
}

/** A host's keep-alive for all groups, sent while any of them may rest. Its group is `NO_GROUP`. */
export interface HostBeat {
  readonly type: 'hostBeat';
  /** The message belongs to no group, so it has no term. */
  readonly term: 0;
  /**
   * The running count of groups that the sender has reported as awake to this receiver. A receiver with a lower count
   * has missed some, and wakes all groups.
   */
  readonly named: number;
  /** The newly woken groups. Empty if there are more than `MAX_NAMED_GROUPS`, so that the receiver wakes all. */
  readonly awake: readonly GroupId[];
}

export const MAX_NAMED_GROUPS = 1_000;

/** The topic of a `PeerRequest`. A topic that the receiver does not know gets a response without a payload. */
export const PeerTopic = {
  /** `RaftApp.describeCode`. */
  Description: 1,
  /** The digests of a replica at a check entry. */
  Digests: 2,
  /** Asks the leader to compare the state soon. It has no response. */
  StateCheck: 3,
  /** Asks the leader to renew the sender, which is empty. The response is the text of a refusal, or empty. */
  Renewal: 4,
  /** Whether the receiver is connected to the store with this id. It responds with a payload only if so. */
  IsConnected: 5,
  /** Asks the leader's app to read the sender's description again. It has no response. */
  DescriptionChanged: 6,
  /** The `RaftApp.version` that the receiver states, in decimal digits. */
  AppVersion: 7,
} as const;

/** Largest payload of a `PeerRequest` or `PeerResponse`, in bytes. */
export const MAX_PEER_PAYLOAD_BYTES = 64 * 1024;

/** A request to a group on another host, outside of consensus. Only for peers with `PeerIdentity.responds`. */
export interface PeerRequest {
  readonly type: 'peerRequest';
  readonly term: 0;
  /** The request's id, which the sender chooses and the response repeats. */
  readonly id: number;
  readonly topic: number;
  readonly payload: Uint8Array;
}

export interface PeerResponse {
  readonly type: 'peerResponse';
  readonly term: 0;
  readonly id: number;
  /** The response's bytes. Undefined if the group does not run at the sender, or has no response. */
  readonly payload: Uint8Array | undefined;
}

/** The group of an envelope with a host-level message. */
export const NO_GROUP = '' as GroupId;

/** Any message between the peers of one group. */
export type GroupMessage = ConsensusMessage | TransferMessage;

/** Any message between peers. */
export type PeerMessage = GroupMessage | HostBeat | PeerRequest | PeerResponse;

/**
 * Replaces a message of `term` with entries or a snapshot that this build cannot read. Created by decoders and never
 * sent.
 */
export interface NotUnderstood {
  readonly type: 'notUnderstood';
  readonly term: number;
  /** A human-readable reason. */
  readonly why: string;
}

export type ReceivedMessage = PeerMessage | NotUnderstood;

export type ReceivedGroupMessage = GroupMessage | NotUnderstood;

/** Maximum size of a chunk, so that it fits in a frame with its header. */
export const MAX_CHUNK_BYTES = 128 * 1024;

/** A message and the group that it belongs to: what a transport carries. */
export interface PeerEnvelope {
  /** The id of the group. The numbers of two replicas may follow it, as in `orders.17.0`: carry it unchanged. */
  readonly group: GroupId;
  readonly message: PeerMessage;
}

export interface ReceivedEnvelope {
  readonly group: GroupId;
  readonly message: ReceivedMessage;
}

/**
 * The priority classes of a connection, each delivered in order. `control` overtakes `bulk` (entries), and both
 * overtake `background` (snapshot data).
 */
export type MessageClass = 'control' | 'bulk' | 'background';

const MAX_CONTROL_PAYLOAD_BYTES = 1024;

export function classOf(message: PeerMessage): MessageClass {
  switch (message.type) {
    case 'append':
      return 'bulk';
    case 'snapshotChunk':
      return 'background';
    case 'peerResponse':
      // Large responses of many groups must not fill the queue of heartbeats.
      return (message.payload?.length ?? 0) > MAX_CONTROL_PAYLOAD_BYTES ? 'background' : 'control';
    default:
      return 'control';
  }
}

export function isTransfer(message: ReceivedMessage): message is TransferMessage {
  return message.type === 'snapshotPull' || message.type === 'snapshotChunk' || message.type === 'snapshotGone';
}
