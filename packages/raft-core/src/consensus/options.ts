import { withDefaults } from '../internal/with-defaults.js';
import { InvalidArgumentError } from '../model/errors.js';
import { checkOptionNames } from '../model/option-names.js';
import { checkSettings, FINITE, type SettingDefinitions } from '../model/setting-definition.js';

/** Settings of the protocol. Times are milliseconds; sizes are bytes. */
export interface ConsensusOptions {
  /** Time between a leader's heartbeat rounds. At most half of `electionTimeoutMin`. */
  readonly heartbeatInterval: number;
  /**
   * How long a voter rejects candidates after contact with a leader, and how long a leader continues without a quorum.
   * It must be equal on all nodes, and is never adaptive (rule 9).
   */
  readonly electionTimeoutMin: number;
  /**
   * The longest that adaptive failure detection may wait before it suspects the leader. Also how long a leader waits
   * for its disk, or for a follower's acknowledgement before it probes again. At least `electionTimeoutMin`.
   */
  readonly electionTimeoutMax: number;
  /**
   * The phi value at which the leader is presumed dead. 8 means one false suspicion in 10^8 normally distributed
   * heartbeats.
   */
  readonly phiThreshold: number;
  /**
   * Longest random delay of a pre-vote that does not wait for the election timeout, as after the connection to the
   * leader has closed, or after a split vote.
   */
  readonly closedConnectionSpread: number;
  /**
   * Maximum bytes of entries in one append message. A larger entry is sent alone. At most what the transport carries.
   */
  readonly maxAppendBytes: number;
  /** Maximum append messages in flight to one follower. */
  readonly maxInflightMessages: number;
  /** Maximum bytes in flight to one follower: of entries, or (from 1 to 16 MiB) of a snapshot. */
  readonly maxInflightBytes: number;
  /**
   * A leader refuses commands while more bytes than this are appended but not committed. Entries of former leaders
   * count too, so a cluster without a majority cannot fill its log.
   */
  readonly maxUncommittedBytes: number;
  /**
   * Bytes of durable entries that each group keeps in memory for replication and apply. Above 1 MiB, it keeps only
   * those that its app or a follower still needs.
   */
  readonly logCacheBytes: number;
  /**
   * How long a snapshot fetch may make no progress before the follower is offered another snapshot. Also the timeout
   * for a stalled learner in a membership change.
   */
  readonly snapshotPatience: number;
  /** How long an idle leader may delay sending a new commit index. Appends and heartbeats carry it for free. */
  readonly commitNoticeDelay: number;
  /**
   * How long a busy leader batches entries for a follower outside its fastest majority. If that follower is needed
   * after all, a write is delayed by at most this much. A leader is busy if its commits are less than this apart. With
   * 0, all followers get each entry immediately.
   */
  readonly appendDelay?: number;
  /**
   * Whether heartbeats are coalesced per host, and an idle group may become quiescent. Its hosts then detect failures
   * on its behalf. For hosts with hundreds of groups.
   */
  readonly rest: boolean;
  /** How soon after a write the replicas are compared. With `Infinity` this node takes no part in the comparison. */
  readonly checkInterval?: number;
  /** If false, a diverged replica keeps serving its own state, even if its app has `comparison.repair`. */
  readonly repair?: boolean;
}

export const DEFAULT_CONSENSUS_OPTIONS: ConsensusOptions = {
  heartbeatInterval: 100,
  electionTimeoutMin: 1_000,
  electionTimeoutMax: 3_000,
  phiThreshold: 8,
  closedConnectionSpread: 60,
  maxAppendBytes: 256 * 1024,
  maxInflightMessages: 64,
  maxInflightBytes: 4 * 1024 * 1024,
  maxUncommittedBytes: 64 * 1024 * 1024,
  logCacheBytes: 16 * 1024 * 1024,
  snapshotPatience: 30_000,
  commitNoticeDelay: 10,
  appendDelay: 10,
  rest: false,
  checkInterval: 1_000,
  repair: true,
};

export const CONSENSUS: SettingDefinitions<ConsensusOptions> = {
  heartbeatInterval: { kind: 'number', unit: 'ms', min: 1, max: FINITE },
  electionTimeoutMin: { kind: 'number', unit: 'ms', min: 2, max: FINITE },
  electionTimeoutMax: { kind: 'number', unit: 'ms', min: 2, max: FINITE },
  phiThreshold: { kind: 'number', unit: 'phi', min: 1, max: 16 },
  closedConnectionSpread: { kind: 'number', unit: 'ms', min: 0, max: FINITE },
  maxAppendBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE },
  maxInflightMessages: { kind: 'number', unit: 'messages', min: 1, max: FINITE },
  maxInflightBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE },
  maxUncommittedBytes: { kind: 'number', unit: 'bytes', min: 1, max: FINITE },
  logCacheBytes: { kind: 'number', unit: 'bytes', min: 0, max: FINITE },
  snapshotPatience: { kind: 'number', unit: 'ms', min: 0, max: FINITE },
  commitNoticeDelay: { kind: 'number', unit: 'ms', min: 0, max: FINITE },
  appendDelay: { kind: 'number', unit: 'ms', min: 0, max: 1_000 },
  rest: { kind: 'switch' },
  checkInterval: { kind: 'number', unit: 'ms', min: 1, max: Infinity },
  repair: { kind: 'switch' },
};

/** Fills in missing options from `base` and validates the result. @throws {InvalidArgumentError} */
export function consensusOptions(
  overrides: Partial<ConsensusOptions> = {},
  base: ConsensusOptions = DEFAULT_CONSENSUS_OPTIONS,
): ConsensusOptions {
  checkOptionNames('consensus', overrides, CONSENSUS);
  const options = withDefaults(base, overrides);
  checkSettings(CONSENSUS, options);
  if (options.electionTimeoutMin < 2 * options.heartbeatInterval) {
    throw new InvalidArgumentError('electionTimeoutMin must be at least twice the heartbeatInterval');
  }
  if (options.electionTimeoutMax < options.electionTimeoutMin) {
    throw new InvalidArgumentError('electionTimeoutMax must not be below electionTimeoutMin');
  }
  return options;
}
