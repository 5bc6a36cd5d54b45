import type { Configuration, Member } from '../model/configuration.js';
import type { EntryBatch } from '../model/entry-batch.js';
import type { EntryDraft } from '../model/entry-draft.js';
import type { Proposal } from '../model/entry.js';
import type { LeaderHint, RaftError } from '../model/errors.js';
import type { NodeId, StoreId } from '../model/ids.js';
import type { ConfigurationChange } from '../model/membership.js';
import type { ConsensusMessage, NotUnderstood } from '../model/messages.js';
import type { Role } from '../model/service.js';
import type { PeerBuild } from '../model/versions.js';
import type { ConsensusOptions } from './options.js';
import type { HardState, SnapshotRecord, SnapshotTag, TaggedRecord } from '../model/state.js';

/** Why a proposal was rejected. */
export type Refusal =
  | { readonly reason: 'notLeader'; readonly leader: LeaderHint | undefined }
  | { readonly reason: 'overloaded' }
  /** Nothing is appended until the leadership transfer has succeeded or failed. */
  | { readonly reason: 'transferring' };

/** How much of the log before a snapshot is retained for slightly lagging followers. */
export interface Trailing {
  readonly entries: number;
  readonly bytes: number;
  /** Maximum bytes retained for a follower that is fetching a snapshot, so that it can continue from the log. */
  readonly fetchingBytes: number;
  /** @internal A checkpoint also retains this multiple of that snapshot's size. */
  readonly growth?: number;
  /** @internal The indexes that open feeds have read. The entries after each are retained up to `fetchingBytes`. */
  readonly followed?: readonly number[];
  /** @internal The running export, with its estimated size. The entries after it are retained likewise. */
  readonly exporting?: { readonly index: number; readonly size: number } | undefined;
}

/** An input event. Each carries `now`, in monotonic milliseconds. */
export type Input =
  /** `Consensus.deadline` has been reached. */
  | { readonly type: 'tick'; readonly now: number }
  /** A message from a peer. `store` comes from the connection's handshake. */
  | {
      readonly type: 'message';
      readonly now: number;
      readonly from: NodeId;
      readonly store: StoreId;
      readonly message: ConsensusMessage | NotUnderstood;
    }
  /** Proposals for the log. The accepted ones are copied before the step returns. */
  | {
      readonly type: 'propose';
      readonly now: number;
      readonly proposals: EntryDraft | readonly Proposal[];
      /** @internal Allows the append during a transfer. For check entries, which a transfer waits for. */
      readonly duringTransfer?: boolean;
    }
  /**
   * A batch of linearizable reads. The driver assigns increasing ids. With `lease` they may use the leader lease, and
   * `now` must not precede their arrival.
   */
  | { readonly type: 'read'; readonly now: number; readonly id: number; readonly lease?: boolean }
  /**
   * Changes the membership, the settings or the cluster version. The driver assigns `id`. If `expected` is set, it
   * must be the index of the current configuration.
   */
  | {
      readonly type: 'changeMembership';
      readonly now: number;
      readonly id: number;
      readonly changes: readonly ConfigurationChange[];
      readonly expected: number | undefined;
      /** Promotes a learner as soon as it has the configuration, and skips the reachability checks. */
      readonly force: boolean;
      /** The id of a change whose caller has gone. If that change is still in progress, this one replaces it. */
      readonly supersedes?: number | undefined;
    }
  /** Transfers leadership to `target`, or else to the best voter. The driver assigns `id`. */
  | { readonly type: 'transfer'; readonly now: number; readonly id: number; readonly target: NodeId | undefined }
  /** Replaces the options. `electionTimeoutMin` and `logCacheBytes` cannot change. */
  | { readonly type: 'tune'; readonly now: number; readonly options: ConsensusOptions }
  /** Sets the maximum bytes of entries per message that the transport and all peers accept. */
  | { readonly type: 'fitMessages'; readonly now: number; readonly maxMessageBytes: number }
  /** Storage writes up to number `write` are durable. They complete in order. */
  | { readonly type: 'written'; readonly now: number; readonly write: number }
  /** The hard states of writes up to `write` are durable, although earlier writes of entries await disk space. */
  | { readonly type: 'hardStateWritten'; readonly now: number; readonly write: number }
  /** The disk is healthy but rejected entries for lack of space (sent on each rejection), or has space again. */
  | { readonly type: 'diskFull'; readonly now: number; readonly full: boolean }
  | { readonly type: 'applied'; readonly now: number; readonly index: number }
  | {
      readonly type: 'peerUp';
      readonly now: number;
      readonly peer: NodeId;
      readonly store: StoreId;
      /** The cluster versions that the peer's build supports. */
      readonly build: PeerBuild;
      /** See `PeerIdentity`. */
      readonly incarnation?: number;
      readonly history?: readonly number[] | undefined;
    }
  /** Peers that know this node's address will have dialled it by `until`. */
  | { readonly type: 'listening'; readonly now: number; readonly until: number }
  /** A node of another cluster runs at the address of `peer`. */
  | { readonly type: 'otherCluster'; readonly now: number; readonly peer: NodeId }
  /** The host has learnt from `peer`, outside this group, that the group has been bootstrapped. */
  | { readonly type: 'olderCluster'; readonly now: number; readonly peer: NodeId }
  /** The host has learnt, outside this group, that it has bootstrapped a second cluster beside an older one. */
  | { readonly type: 'secondCluster'; readonly now: number }
  /** @internal Unsafe: a step of a forced recovery, from `planFence` or `planRecovery`. */
  | { readonly type: 'beginEra'; readonly now: number; readonly term: number; readonly entries?: EntryBatch }
  /** A peer has found another process that runs with this node's store. */
  | { readonly type: 'originalRunning'; readonly now: number }
  | { readonly type: 'peerDown'; readonly now: number; readonly peer: NodeId }
  /**
   * The host of the companion `peer` no longer vouches for it. `silentSince` is the last contact with that host. It is
   * absent if the host reported this itself.
   */
  | {
      readonly type: 'notVouched';
      readonly now: number;
      readonly peer: NodeId;
      readonly silentSince?: number | undefined;
    }
  /**
   * A snapshot of the applied state is durably recorded. The entries it covers may be compacted, except `trailing`.
   */
  | {
      readonly type: 'snapshotRecorded';
      readonly now: number;
      readonly record: TaggedRecord;
      readonly trailing: Trailing;
    }
  /** Bytes received so far of the snapshot that is being fetched. */
  | { readonly type: 'snapshotProgress'; readonly now: number; readonly received: number }
  /**
   * The snapshot of a `fetchSnapshot` effect is in the local store and verified. `record` has the local tag. The
   * driver must keep the applier paused and idle, with no log read in flight, until `installSnapshot` or
   * `dropSnapshot`.
   */
  | { readonly type: 'snapshotFetched'; readonly now: number; readonly record: TaggedRecord }
  /** The snapshot could not be fetched. */
  | { readonly type: 'snapshotFailed'; readonly now: number }
  /**
   * The app has the state of the newest snapshot: after an `installSnapshot` effect, or at the start. A durable state
   * may be at a later `index` of the local log.
   */
  | { readonly type: 'snapshotInstalled'; readonly now: number; readonly index?: number }
  /** `record` is the snapshot to offer while the log begins at a checkpoint. `isExporting`: a new one is being made. */
  | {
      readonly type: 'exportChanged';
      readonly now: number;
      readonly record: TaggedRecord | undefined;
      readonly isExporting: boolean;
    }
  /** The recorded snapshot could not be read, at the start or when it was to be installed. */
  | { readonly type: 'snapshotUnreadable'; readonly now: number }
  /** The app's state differs from a report, from `index` at the earliest. See `Notes.diverged`. */
  | {
      readonly type: 'diverged';
      readonly now: number;
      readonly index: number;
      readonly mark: number;
      readonly expected: number;
      /** @internal See `Notes.stoppedAt`. If this index is set, the notes get nothing else. */
      readonly foundAt?: number | undefined;
    }
  /** The diverged state may be replaced now. */
  | { readonly type: 'repair'; readonly now: number }
  /** The state is served again without a repair: an operator accepts it, or a dispute begins. */
  | { readonly type: 'divergenceEnded'; readonly now: number }
  /** The state that came from a peer's snapshot is that of the majority. */
  | { readonly type: 'copyConfirmed'; readonly now: number }
  /** The result of a `readLog` effect. */
  | { readonly type: 'logRead'; readonly now: number; readonly peer: NodeId; readonly batch: EntryBatch };

/** An action for the driver, as a plain value. Effects must be carried out in order. */
export type Effect =
  /**
   * Write to storage. Writes are numbered consecutively. The driver may merge pending writes, but reports completions
   * in order. The order within a write is hard state, truncation, entries, snapshot. A snapshot removes all entries up
   * to its index. If that is past the end of the log, the log restarts after it.
   */
  | {
      readonly type: 'write';
      readonly write: number;
      readonly hardState: HardState | undefined;
      readonly truncateFrom: number | undefined;
      readonly entries: EntryBatch | undefined;
      readonly snapshot: SnapshotRecord | undefined;
      /** See `Notes`. */
      readonly notes?: Uint8Array;
    }
  /**
   * Send a message. It depends on the hard state of write number `after`, which is already durable. The core holds the
   * message until then, because it must be dropped if the term changes meanwhile. The driver asserts this again.
   */
  | { readonly type: 'send'; readonly to: NodeId; readonly message: ConsensusMessage; readonly after: number }
  /** Fetch entries that are not cached, for a follower that is behind. One at a time per peer. */
  | {
      readonly type: 'readLog';
      readonly peer: NodeId;
      readonly from: number;
      readonly to: number;
      readonly maxBytes: number;
    }
  /** Entries up to `index` are committed and may be applied. */
  | { readonly type: 'commit'; readonly index: number }
  /** The first `count` proposals were appended from `firstIndex` on in `term`. The others are rejected as overload. */
  | { readonly type: 'proposed'; readonly term: number; readonly firstIndex: number; readonly count: number }
  | { readonly type: 'proposalRefused'; readonly refusal: Refusal }
  /** Read `id` may be served once `index` is applied. */
  | { readonly type: 'readReady'; readonly id: number; readonly index: number }
  /** This node cannot determine the index for read `id`. `leader` may be able to. */
  | { readonly type: 'readFailed'; readonly id: number; readonly leader: LeaderHint | undefined }
  /** The role, term or leader changed. On step-down the driver settles pending proposals with an unknown outcome. */
  | { readonly type: 'state'; readonly role: Role; readonly term: number; readonly leader: NodeId | undefined }
  /** Another configuration is in effect (appended, not necessarily committed; or rolled back). */
  | { readonly type: 'configuration'; readonly configuration: Configuration; readonly index: number }
  /** The nodes to connect to: the members, and removed members that have not learnt of their removal. */
  | { readonly type: 'contacts'; readonly members: readonly Member[] }
  /**
   * Replaces the group's companions. Their hosts need keep-alives from this host while the group rests, and hosts that
   * are no longer listed must be notified. `notVouched` is the reverse direction. Precedes any message that lets a
   * node rest.
   */
  | { readonly type: 'companions'; readonly peers: readonly NodeId[] }
  /** Change `id` is complete, and the configuration at `index` is committed. */
  | {
      readonly type: 'membershipChanged';
      readonly id: number;
      readonly index: number;
      readonly configuration: Configuration;
    }
  /** Change `id` was rejected, or did not complete in this leader term. */
  | { readonly type: 'membershipRefused'; readonly id: number; readonly error: RaftError }
  /** The leader knows another store under the id of this empty node. Repeated with each of its heartbeats. */
  | { readonly type: 'renewalNeeded'; readonly leader: NodeId }
  /** Transfer `id` has begun. It succeeds when `target` is seen as the leader of a later term. */
  | { readonly type: 'transferBegun'; readonly id: number; readonly target: NodeId }
  /** Transfer `id` was rejected or has failed. This node keeps its role. */
  | { readonly type: 'transferFailed'; readonly id: number; readonly error: RaftError }
  /** Remove the entries up to `to`, once no read of them is in flight. */
  | { readonly type: 'compact'; readonly to: number }
  /** Fetch this snapshot into the local store. Replaces any fetch in progress. */
  | {
      readonly type: 'fetchSnapshot';
      readonly from: NodeId;
      readonly record: TaggedRecord;
      readonly realm: string | undefined;
      readonly stateSize?: number;
    }
  /** Cancel the snapshot fetch in progress. */
  | { readonly type: 'cancelFetch' }
  /** Delete the fetched snapshot, which is no longer needed. */
  | { readonly type: 'dropSnapshot'; readonly tag: SnapshotTag }
  /** The record is durable. Load the snapshot into the app, then report `snapshotInstalled`. */
  | { readonly type: 'installSnapshot'; readonly record: TaggedRecord }
  /** A follower needs a newer snapshot than the current one. */
  | { readonly type: 'snapshotWanted' }
  /**
   * `peer` has a seat in a cluster that was bootstrapped without this node's new store. This node waits until a leader
   * admits or rejects it.
   */
  | { readonly type: 'latecomer'; readonly peer: NodeId }
  /** The group does not bootstrap without `peer`, at whose address another cluster runs. */
  | { readonly type: 'bootstrapBlocked'; readonly peer: NodeId }
  /** A peer violated the protocol, and its message was ignored. */
  | { readonly type: 'peerFault'; readonly peer: NodeId; readonly why: string }
  /** Stop the group on this node, once the committed entries up to `after` are applied. */
  | { readonly type: 'stop'; readonly error: RaftError; readonly after: number };
