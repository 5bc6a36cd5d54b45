import type { EntryBatch } from './entry-batch.js';
import type { GroupId } from './ids.js';
import type { Seat } from './seat.js';
import type { SnapshotTag, TaggedRecord } from './state.js';

/**
 * What peers of one group say to each other. Every message carries the sender's term, and none leaves before that term
 * is durable at its sender. The sender's node id, store id and incarnation are the connection's (see `PeerIdentity`).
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

/** What a candidate says of the stores of both sides. Builds that do not know of it leave it out. */
export interface Acquaintance {
  /** How the sender's log knows the receiver's store. */
  readonly seat?: Seat | undefined;
  /** How it knows the sender's own one. */
  readonly standing?: Seat;
}

/** "Would you vote for me in `term`?" Changes nothing at the receiver (thesis §9.6). `term` is the prospective one. */
export interface PreVoteRequest extends Acquaintance {
  readonly type: 'preVoteRequest';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** A committed entry of the sender binds another store to the receiver's id. Older builds leave it out. */
  readonly bindsOtherStore?: boolean;
}

/** A grant echoes the asked term; a refusal carries the refuser's own, so that a laggard catches up. */
export interface PreVoteReply {
  readonly type: 'preVoteReply';
  readonly term: number;
  readonly granted: boolean;
  /** How the sender's log knows its own store: for askers without a seat. */
  readonly standing?: Seat;
}

/** Raft §5.2. `transfer` is set where a leader asked for the election: stickiness does not apply (thesis §3.10). */
export interface VoteRequest extends Acquaintance {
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
  /** As in `PreVoteReply`. */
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
  /** How the leader's log knows the receiver's store; absent: `taken`, as far as is known. Probes say it always. */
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

/** Sent on its own so that it overtakes entries. `commit` is never above what the leader knows the receiver to match (rule 5). */
export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly term: number;
  readonly commit: number;
  /** Rises with each round within a term; a reply to round r proves contact after r was begun. */
  readonly round: number;
  /** As in `AppendRequest`. */
  readonly seat?: Seat | undefined;
  /**
   * "There is nothing to do: you need not watch me any more. My host tells yours that it lives, and when I do not lead any more." What the number
   * means is a matter between the hosts (see `HostBeat`).
   */
  readonly rest?: number;
}

export interface HeartbeatReply {
  readonly type: 'heartbeatReply';
  readonly term: number;
  readonly round: number;
  /** How long the sender keeps faith with this leader, in milliseconds: leases rest on it. Older builds do not say it. */
  readonly electionTimeoutMin?: number;
  /** The sender's app is still loading its state: this node could lead, and answer nobody. */
  readonly lacksState?: boolean;
  /** "I rest." Only in answer to a heartbeat that allows it. A number as there. */
  readonly rests?: number;
}

/** "The cluster knows another store under your node id" (rule 19). The receiver's group stops with a clear error. */
export interface StoreRefused {
  readonly type: 'storeRefused';
  readonly term: number;
  /** The sender has met a later start of the receiver's store: what the receiver has is an old copy. Then anybody may say it, in any term. */
  readonly outdated?: boolean;
}

/** "You were removed." True for ever, since ids are never reused: the receiver's group stops. */
export interface MemberRemoved {
  readonly type: 'memberRemoved';
  readonly term: number;
}

/**
 * "From which index on is a read linearizable that begins now?" A follower or learner asks for its own callers (thesis §6.4), again
 * where no answer comes.
 */
export interface ReadIndexRequest {
  readonly type: 'readIndexRequest';
  readonly term: number;
  /** Drawn by the asker when it starts: what was asked by a former process is not answered to this one (rule 13). */
  readonly asker: number;
  readonly id: number;
  /** The leader's lease is good enough; where it holds none, it is confirmed by a quorum. */
  readonly lease: boolean;
}

/** The leader was confirmed by a quorum after the request came, or held a lease then: whoever has applied `index` may answer. */
export interface ReadIndexReply {
  readonly type: 'readIndexReply';
  readonly term: number;
  readonly asker: number;
  readonly id: number;
  readonly index: number;
}

/**
 * "Take over" (thesis §3.10): the receiver, which has the whole log, campaigns at once. Valid in the sender's term only, which
 * it leads.
 */
export interface TimeoutNow {
  readonly type: 'timeoutNow';
  readonly term: number;
}

/**
 * "What you lack is compacted: take this snapshot" (Raft §7, but the bytes are not in it). The leader repeats it, as it
 * does any probe, until the receiver has what it needs; the receiver answers each with how far it is.
 */
export interface SnapshotOffer {
  readonly type: 'snapshotOffer';
  readonly term: number;
  /** The founding record is never offered. */
  readonly record: TaggedRecord;
  /** Where the tag can be read (see `SnapshotStore.realm`); undefined: at the sender only, by pulling. */
  readonly realm: string | undefined;
  /** As in `AppendRequest`, and always said. */
  readonly seat?: Seat | undefined;
}

/**
 * - `fetching`: `received` bytes of the offered snapshot `index` are there.
 * - `failed`: it cannot be had, or is damaged: offer another one.
 * - `needed`: the sender's own snapshot, at `index`, cannot be read, and it asks for that one or a newer one.
 *
 * That it is installed is said by an `appendReply`.
 */
export interface SnapshotReply {
  readonly type: 'snapshotReply';
  readonly term: number;
  readonly index: number;
  readonly status: 'fetching' | 'failed' | 'needed';
  readonly received: number;
}

/**
 * The bytes of snapshot resources. They say nothing of terms and promise nothing, since a resource never changes: any
 * holder may serve them, whoever leads.
 */
export type TransferMessage = SnapshotPull | SnapshotChunk | SnapshotGone;

/** "Send me these bytes of the resource that you call `tag`." Asked again where no answer comes. */
export interface SnapshotPull {
  readonly type: 'snapshotPull';
  readonly tag: SnapshotTag;
  readonly offset: number;
  /** At most `MAX_CHUNK_BYTES`. */
  readonly length: number;
}

/** As many bytes as were asked for; fewer at the end of the resource. */
export interface SnapshotChunk {
  readonly type: 'snapshotChunk';
  readonly tag: SnapshotTag;
  readonly offset: number;
  readonly bytes: Uint8Array;
  /** CRC-32C of `bytes`. */
  readonly checksum: number;
}

/** "I hold no such resource (any more)." */
export interface SnapshotGone {
  readonly type: 'snapshotGone';
  readonly tag: SnapshotTag;
}

/**
 * "This host lives." Said for all groups together, as long as some of them may rest because of it. It is of no group (`NO_GROUP`).
 */
export interface HostBeat {
  readonly type: 'hostBeat';
  /** It belongs to no group, and so to no term. */
  readonly term: 0;
  /**
   * Groups that the sender has ever named to the receiver as awake, by number. A receiver that counts fewer has missed some, and takes all
   * for awake.
   */
  readonly named: number;
  /** Those that it names now, at most `MAX_NAMED_GROUPS`; none where they are more, so that the receiver misses them. */
  readonly awake: readonly GroupId[];
}

export const MAX_NAMED_GROUPS = 1_000;

/** What a `PeerRequest` asks for. A topic that the receiver does not know gets a response without a payload. */
export const PeerTopic = {
  /** `RaftApp.describeCode`. */
  Description: 1,
  /** The digests of a replica at a check entry: see `docs/comparison.md`. */
  Digests: 2,
  /** Asks the leader to compare the state soon. It has no response. */
  StateCheck: 3,
} as const;

/** Largest payload of a `PeerRequest` or `PeerResponse`, in bytes. */
export const MAX_PEER_PAYLOAD_BYTES = 64 * 1024;

/** A request to a group on another host, outside of consensus. Only for peers with `PeerIdentity.responds`. */
export interface PeerRequest {
  readonly type: 'peerRequest';
  readonly term: 0;
  /** Chosen by the sender, and repeated in the response. */
  readonly id: number;
  readonly topic: number;
  readonly payload: Uint8Array;
}

export interface PeerResponse {
  readonly type: 'peerResponse';
  readonly term: 0;
  readonly id: number;
  /** Undefined if the group does not run at the sender, or has no response. */
  readonly payload: Uint8Array | undefined;
}

/** The group of an envelope whose message is the host's. */
export const NO_GROUP = '' as GroupId;

/** Everything that peers of one group say. */
export type GroupMessage = ConsensusMessage | TransferMessage;

/** Everything that peers say. */
export type PeerMessage = GroupMessage | HostBeat | PeerRequest | PeerResponse;

/**
 * In the place of a message of `term` whose entries, or whose snapshot, a newer build wrote and this one does not know. Decoders
 * make it; nobody sends it.
 */
export interface NotUnderstood {
  readonly type: 'notUnderstood';
  readonly term: number;
  /** For people. */
  readonly why: string;
}

export type ReceivedMessage = PeerMessage | NotUnderstood;

export type ReceivedGroupMessage = GroupMessage | NotUnderstood;

/** Bytes of one chunk, at most: with its header it fits a frame. */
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
 * Priority classes of a connection, each in order within itself: `control` overtakes `bulk` (entries), and both overtake
 * `background` (snapshot bytes).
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
