/** A change of the store; travels as the payload of a write. */
export type Command =
  | PutRequest
  | DeleteRangeRequest
  | TxnRequest
  | CompactRequest
  | SetRetentionRequest
  | GuardedRequest
  | LeaseGrantRequest
  | LeaseRevokeRequest
  | LeaseExpireRequest
  | LeaseCheckpointRequest;

/** A read-only request, sent as the payload of a read. A transaction must have no puts or deletes. */
export type Query = RangeRequest | TxnRequest | StatsRequest | LeaseRequest | LeasesRequest;

/** One step of a transaction. */
export type Operation = PutRequest | DeleteRangeRequest | RangeRequest | TxnRequest;

/**
 * Which keys: an empty `rangeEnd` means the one key; a single zero byte means every key from `key` on; else the range
 * is from `key` on up to, but without, `rangeEnd`.
 */
export interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

export interface PutRequest {
  readonly type: 'put';
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** Return the previous value. */
  readonly prevKv: boolean;
  /** The key is deleted when this lease ends. Left out, or 0: it has none from now on. */
  readonly lease?: number;
  /** Keep the key's value. The key must exist, and `value` must be empty. */
  readonly keepValue?: boolean;
  /** Keep the key's lease. The key must exist, and `lease` must be omitted. */
  readonly keepLease?: boolean;
}

export interface DeleteRangeRequest extends KeyRange {
  readonly type: 'deleteRange';
  /** Return the previous values. */
  readonly prevKv: boolean;
  /** Lifts the limit of 32,768 keys. Other changes wait until all keys are deleted. */
  readonly unbounded?: boolean;
}

export interface RangeRequest extends KeyRange {
  readonly type: 'range';
  /** Maximum number of keys to return. 0: as many as fit in a response. */
  readonly limit: number;
  /** The revision to read at. 0: the current one. */
  readonly revision: number;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  /**
   * Replaces `revision` in queries to a sharded store, which has no global revision. It is a revision of the shard
   * that has the keys, and keeps later pages of a range consistent with the first.
   */
  readonly shardRevision?: number;
}

export type Relation = '=' | '!=' | '<' | '>';

export type CompareTarget =
  | { readonly field: 'version' | 'createRevision' | 'modRevision' | 'lease'; readonly number: number }
  | { readonly field: 'value'; readonly value: Uint8Array };

/**
 * Holds if every key of the range compares like this. If the range has no keys, one key is compared whose numbers are
 * all 0. A comparison of its value never holds.
 */
export interface Compare extends KeyRange {
  readonly relation: Relation;
  readonly target: CompareTarget;
}

/**
 * If every comparison holds, the operations of `success` are done, else those of `failure`: in order, at one revision,
 * all or none. Comparisons, those of inner transactions too, see the state before the transaction.
 */
export interface TxnRequest {
  readonly type: 'txn';
  readonly compare: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}

/** A name, and a fencing token for it: of a lock, say. */
export interface Guard {
  readonly name: string;
  readonly token: number;
}

/**
 * A change that needs a fencing token at least as new as all that were seen under the name. The response is that of
 * the change itself.
 */
export interface GuardedRequest {
  readonly type: 'guarded';
  readonly guard: Guard;
  readonly change: PutRequest | DeleteRangeRequest | TxnRequest;
}

/** Drops the history before `revision`. */
export interface CompactRequest {
  readonly type: 'compact';
  readonly revision: number;
}

/** How much history is kept. */
export interface Retention {
  /** Changes of this many revisions. */
  readonly revisions: number;
  /** Bytes of keys and replaced values, about. */
  readonly bytes: number;
}

export interface SetRetentionRequest extends Retention {
  readonly type: 'setRetention';
}

/** Asks for the size of the store, or of the shard that has a part of it. */
export interface StatsRequest extends PartRequest {
  readonly type: 'stats';
}

/** Begins a lease. When it ends, the keys that are attached to it are deleted, at one revision. */
export interface LeaseGrantRequest {
  readonly type: 'leaseGrant';
  /** A positive integer that the caller chooses. No existing lease may have it. */
  readonly id: number;
  /** The time to live, in milliseconds. */
  readonly ttl: number;
  /** Only for the node that serves etcd's API: the id that this API shows, in decimal. */
  readonly alias?: string;
}

/** Ends a lease. */
export interface LeaseRevokeRequest {
  readonly type: 'leaseRevoke';
  readonly id: number;
}

/** The leader's command to expire leases that were not renewed in time, each at its own revision. */
export interface LeaseExpireRequest {
  readonly type: 'leaseExpire';
  /** The leader's term. The command does nothing in an entry of another term. */
  readonly term: number;
  /** `epoch` says which lease is meant: another one may have got its id meanwhile. */
  readonly leases: readonly { readonly id: number; readonly epoch: number }[];
}

/** The leader's record of when idle leases expire, so that the next leader does not restart their TTLs. */
export interface LeaseCheckpointRequest {
  readonly type: 'leaseCheckpoint';
  /** The leader's term. The command does nothing in an entry of another term. */
  readonly term: number;
  /** The lease clock: it counts the milliseconds in which a leader could take renewals. */
  readonly clock: number;
  /** Deadlines on the lease clock. */
  readonly leases: readonly { readonly id: number; readonly epoch: number; readonly deadline: number }[];
  /** Ids of leases that lose their checkpoints, because they are renewed. */
  readonly cleared: readonly number[];
}

/** A request that can be limited to one shard. The client sends one to each shard, and merges the responses. */
export interface PartRequest {
  /**
   * A range within one shard. The response covers only these keys, and the leases whose routing keys are among them.
   * Other leases appear with their id, but without a time to live.
   */
  readonly part?: KeyRange;
}

/** Asks for a lease, and for keys that are attached to it. */
export interface LeaseRequest extends PartRequest {
  readonly type: 'lease';
  readonly id: number;
  /** Maximum number of keys to return. */
  readonly limit: number;
  /** Only keys after this one. Empty: all keys. */
  readonly after: Uint8Array;
}

/** Asks for all leases, in the order of their ids. */
export interface LeasesRequest extends PartRequest {
  readonly type: 'leases';
  /** Only leases with an id greater than this. */
  readonly after: number;
  /** Maximum number of leases to return. 0: as many as fit in a response. */
  readonly limit: number;
}
