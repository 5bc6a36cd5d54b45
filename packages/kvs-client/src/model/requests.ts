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
  | LeaseExpireRequest;

/** Answered without a change; travels as the payload of a read. A transaction must be without puts and deletes. */
export type Query = RangeRequest | TxnRequest | StatsRequest | LeaseRequest | LeasesRequest;

/** One step of a transaction. */
export type Operation = PutRequest | DeleteRangeRequest | RangeRequest | TxnRequest;

/**
 * Which keys: an empty `rangeEnd` means the one key; a single zero byte means every key from `key` on; else the range is
 * from `key` on up to, but without, `rangeEnd`.
 */
export interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

export interface PutRequest {
  readonly type: 'put';
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** Answer with what was there before. */
  readonly prevKv: boolean;
  /** The key is deleted when this lease ends. Left out, or 0: it has none from now on. */
  readonly lease?: number;
  /** The key must be there, and keeps its value; `value` is empty. */
  readonly keepValue?: boolean;
  /** The key must be there, and keeps its lease; `lease` is left out. */
  readonly keepLease?: boolean;
}

export interface DeleteRangeRequest extends KeyRange {
  readonly type: 'deleteRange';
  /** Answer with what was there before. */
  readonly prevKv: boolean;
  /** Any number of keys, where it is at most 32,768 otherwise. Other changes wait until all of them are deleted. */
  readonly unbounded?: boolean;
}

export interface RangeRequest extends KeyRange {
  readonly type: 'range';
  /** Most keys to answer with; 0: as many as fit an answer. */
  readonly limit: number;
  /** Of the past; 0: now. */
  readonly revision: number;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  /**
   * Only in queries, in the place of `revision`: a revision of the shard that has the keys, by which the next page of a range is as of the same
   * moment as the first one. A store that has shards has no `revision` of its own.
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
 * A change that needs a fencing token at least as new as all that were seen under the name. The answer is that of the
 * change itself.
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
  /** Changes of this many revisions. For more than 1,000,000 the cluster version must be 2. */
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
  /** Of the caller's choice: a whole number from 1, and not that of a lease which there is. */
  readonly id: number;
  /** Milliseconds. */
  readonly ttl: number;
  /** Only for the node that serves etcd's API: the id that this API shows, in decimal. Needs cluster version 5. */
  readonly alias?: string;
}

/** Ends a lease. */
export interface LeaseRevokeRequest {
  readonly type: 'leaseRevoke';
  readonly id: number;
}

/** By which the leader ends leases that were not renewed in time, each at a revision of its own. */
export interface LeaseExpireRequest {
  readonly type: 'leaseExpire';
  /** The leader's. In the log of another leader's term, it does nothing. */
  readonly term: number;
  /** `epoch` says which lease is meant: another one may have got its id meanwhile. */
  readonly leases: readonly { readonly id: number; readonly epoch: number }[];
}

/** What only a part of a store is asked that has shards: the client does so, and puts the answers together. */
export interface PartRequest {
  /**
   * Keys that are all in one shard. The answer is about these alone, and about leases that have their place among them: of others it has the id, and
   * no time to live.
   */
  readonly part?: KeyRange;
}

/** Asks for a lease, and for keys that are attached to it. */
export interface LeaseRequest extends PartRequest {
  readonly type: 'lease';
  readonly id: number;
  /** Most keys to answer with. */
  readonly limit: number;
  /** Only keys behind this one; empty: all. */
  readonly after: Uint8Array;
}

/** Asks for all leases, in the order of their ids. */
export interface LeasesRequest extends PartRequest {
  readonly type: 'leases';
  /** Only those with a larger id. */
  readonly after: number;
  /** 0: as many as fit an answer. */
  readonly limit: number;
}
