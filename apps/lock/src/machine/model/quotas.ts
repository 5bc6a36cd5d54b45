/** Limits on the state that the clients of one namespace may create. Sizes are in UTF-8 bytes. */
export interface Quotas {
  /** Open sessions. */
  readonly sessions: number;
  /** Objects that have holders or waiters. */
  readonly objects: number;
  /** Waiters, across all objects. */
  readonly waiters: number;
  /** Request records, across all sessions: requests that hold or wait, and finished ones that may be retried. */
  readonly requests: number;
  /** Request records of one session. */
  readonly sessionRequests: number;
  readonly nameBytes: number;
  /** The size of a candidate's value. */
  readonly valueBytes: number;
  /** The size of a session's owner label. */
  readonly ownerBytes: number;
}

export type QuotaName = keyof Quotas;

export const DEFAULT_QUOTAS: Quotas = {
  sessions: 20_000,
  objects: 100_000,
  waiters: 100_000,
  requests: 400_000,
  sessionRequests: 65_536,
  nameBytes: 256,
  valueBytes: 1_024,
  ownerBytes: 256,
};

/** The defaults before `Upgrade`. Old logs must replay with them. */
export const FORMER_QUOTAS: Quotas = { ...DEFAULT_QUOTAS, sessionRequests: 1_024 };

/** A namespace's quotas after `Upgrade`. A namespace with one custom quota stores all, including former defaults. */
export function upgradedQuotas(quotas: Quotas): Quotas {
  const isFormer = quotas.sessionRequests === FORMER_QUOTAS.sessionRequests;
  return isFormer ? { ...quotas, sessionRequests: DEFAULT_QUOTAS.sessionRequests } : quotas;
}

/** The upper bound of each quota. */
export const MAX_QUOTAS: Quotas = {
  sessions: 1_000_000,
  objects: 10_000_000,
  waiters: 10_000_000,
  requests: 10_000_000,
  sessionRequests: 65_536,
  nameBytes: 4_096,
  valueBytes: 32_768,
  ownerBytes: 4_096,
};

/** The names of the quotas, in encoding order. */
export const QUOTA_NAMES = Object.keys(DEFAULT_QUOTAS) as readonly QuotaName[];

/** @limit Namespaces with sessions or custom quotas. */
export const MAX_NAMESPACES = 1_024;
/** @limit Requests that share one hold or one queue position. */
export const MAX_STAKE_REQUESTS = 64;
/** The maximum number of sessions that one command expires. */
export const MAX_EXPIRY_BATCH = 256;
/** @limit Permits of a semaphore. */
export const MAX_PERMITS = 0xffff_ffff;
/** @limit Parties of a barrier. */
export const MAX_PARTIES = 65_536;
/** Bounds of a session's TTL, in milliseconds. */
export const MIN_TTL_MS = 100;
export const MAX_TTL_MS = 7 * 24 * 3_600_000;
