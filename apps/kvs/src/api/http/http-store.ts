import type { RangeRequest, RangeResult } from '@lolraft/kvs-client';
import type { ReadLevel } from '@lolraft/raft-core';
import type { LocalStore } from '../../service/local-store.js';

/** A page of a range. `next` is the request for the next page, or undefined if no key follows. */
export interface ListedPage {
  /** The revision of the page; 0 if the store has shards, since each has its own revisions. */
  readonly revision: number;
  readonly result: Omit<RangeResult, 'type'>;
  readonly next: RangeRequest | undefined;
}

/** The store interface that the routes use, for one caller. All methods fail with a `RaftError` or a `KvsError`. */
export interface HttpStore extends Pick<LocalStore, 'change' | 'write' | 'read' | 'renewLease' | 'leaseTime'> {
  /** @param key A key that the session will write. Only a store with shards needs it. */
  openSession(key: string | undefined): Promise<OpenedSession>;
  /** @returns the remaining time of the session, in milliseconds. */
  keepSession(session: string): Promise<number>;
  closeSession(session: string): Promise<void>;
  grantLease(ttl: number, id?: number): Promise<{ readonly id: number }>;
  /** `deleted` is undefined if the keys are deleted after the response, and so are not counted. */
  revokeLease(id: number): Promise<RevokedLease>;
  /** The next page is read at the same revision as this one, if possible. */
  page(range: RangeRequest, level?: ReadLevel['type']): Promise<ListedPage>;
}

export interface RevokedLease {
  readonly revision: number;
  readonly deleted: number | undefined;
}

export interface OpenedSession {
  /** The id that callers use for the session. */
  readonly session: number | string;
  readonly ttl: number;
}

/** Opens the store of a group for one caller, until the signal ends its calls. @throws {GroupNotFoundError} */
export type OpenStore = (group: string, signal: AbortSignal) => HttpStore;
