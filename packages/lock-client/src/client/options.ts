import { InvalidArgumentError } from '@lolraft/raft-core';
import type { RaftClientOptions } from '@lolraft/raft-client';
import { DEFAULT_NAMESPACE, MAX_TTL_MS, MIN_TTL_MS } from '../protocol/limits.js';
import type { Session } from './sessions/client-session.js';

/** Options of a session. */
export interface SessionOptions {
  /**
   * Milliseconds after which the session ends without a keep-alive, and its holds are lost. Choose more than the
   * cluster needs to elect a leader; otherwise every leader change ends the session. Default: 10,000.
   */
  readonly ttl?: number;
  /**
   * Milliseconds that your work has to end after `Lock.signal` has fired. The cluster keeps the session for that much
   * longer than `ttl`. Default: half of `ttl`.
   */
  readonly grace?: number;
  /** A human-readable label for the client, which `lock info` shows. Default: none. */
  readonly owner?: string;
  /** The namespace of the session's locks. Each namespace has its own names and quotas. Default: `default`. */
  readonly namespace?: string;
}

/** Options of `RaftClient`, and defaults for sessions: `ttl` 10,000, no `owner`, namespace `default`. */
export type LockClientOptions = Omit<RaftClientOptions, 'session'> & SessionOptions;

/** The session to acquire in, or the `ttl` and namespace of one that the client manages. */
export interface InSession {
  /** A result of `client.session()`. Default: the client's own session for this `ttl` and namespace. */
  readonly session?: Session;
  /** The session's time to live, in milliseconds. Default: that of the client. */
  readonly ttl?: number;
  /** The namespace of the name. Default: that of the client. */
  readonly namespace?: string;
}

export interface AcquireOptions extends InSession {
  /** Ends the wait. The client then withdraws the request, also if it was granted meanwhile. */
  readonly signal?: AbortSignal;
  /**
   * Milliseconds to wait in the queue; 0 means no wait. Default: no limit. Reaching the cluster may add up to
   * `timeout`. The wait outlasts an outage, unless you pass a `session`.
   */
  readonly wait?: number;
  /**
   * Milliseconds after the grant in which no other client gets the lock, even if you release it sooner. `release` waits
   * for that time to pass. So several machines can start the same job, and it runs once, although their clocks differ
   * and the job is short. If the session or the client ends, the lock is free at once.
   */
  readonly atLeastFor?: number;
}

export interface SemaphoreOptions extends AcquireOptions {
  /** How many permits the semaphore has. If its holders have named another number, the request waits for them. */
  readonly permits: number;
  /** How many permits to take. Default: 1. */
  readonly weight?: number;
}

export interface CampaignOptions extends AcquireOptions {
  /** The value that observers see. */
  readonly value?: Uint8Array | string;
}

export type LeadOptions = Pick<CampaignOptions, 'value' | 'signal' | 'ttl' | 'namespace'>;

export interface BarrierOptions extends InSession {
  /** How many parties must arrive before all enter. */
  readonly parties: number;
}

export interface CheckedSession {
  readonly ttl: number;
  /** The grace in milliseconds; undefined for the default, which depends on `ttl`. */
  readonly grace: number | undefined;
  readonly owner: string;
  readonly namespace: string;
}

/** @throws {InvalidArgumentError} */
export function checkedSession(options: SessionOptions, defaults: CheckedSession): CheckedSession {
  const {
    ttl = defaults.ttl,
    grace = defaults.grace,
    owner = defaults.owner,
    namespace = defaults.namespace,
  } = options;
  if (!Number.isSafeInteger(ttl) || ttl < MIN_TTL_MS || ttl > MAX_TTL_MS)
    throw new InvalidArgumentError(`ttl must be an integer from ${MIN_TTL_MS} to ${MAX_TTL_MS} ms, not ${ttl}`);
  if (grace !== undefined && (!Number.isSafeInteger(grace) || grace < 0 || grace > MAX_TTL_MS / 2))
    throw new InvalidArgumentError(`grace must be an integer from 0 to ${MAX_TTL_MS / 2} ms, not ${grace}`);
  return { ttl, grace, owner, namespace };
}

export const DEFAULT_SESSION: CheckedSession = {
  ttl: 10_000,
  grace: undefined,
  owner: '',
  namespace: DEFAULT_NAMESPACE,
};

/** @throws {InvalidArgumentError} */
export function checkWait({ wait, atLeastFor, signal }: Pick<AcquireOptions, 'wait' | 'atLeastFor' | 'signal'>): void {
  if (signal && typeof signal.aborted !== 'boolean')
    throw new InvalidArgumentError('signal must be an AbortSignal, such as controller.signal');
  if (wait !== undefined && !(wait >= 0))
    throw new InvalidArgumentError(`wait must be 0 or more milliseconds, not ${wait}`);
  if (atLeastFor !== undefined && !(atLeastFor >= 0 && atLeastFor <= MAX_TTL_MS))
    throw new InvalidArgumentError(`atLeastFor must be 0 to ${MAX_TTL_MS} milliseconds, not ${atLeastFor}`);
}
