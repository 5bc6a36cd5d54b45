import type { RangeRequest, RangeResult } from '@lolraft/kvs-client';
import type { ReadLevel } from '@lolraft/raft-core';
import type { StoreCalls } from '../api/store-calls.js';

/** A page of a range, and what to ask for behind it; undefined where no key follows. */
export interface ListedPage {
  /** That it shows; 0 if the store has shards, each of which counts its own. */
  readonly revision: number;
  readonly result: Omit<RangeResult, 'type'>;
  readonly next: RangeRequest | undefined;
}

/** What the routes need of a store, for one caller. All of it fails with a `RaftError` or a `KvsError`. */
export interface HttpStore extends Pick<StoreCalls, 'change' | 'write' | 'read' | 'renewLease' | 'leaseTime'> {
  /** @param key one of those that it is for: only a store that has shards asks for it. */
  openSession(key: string | undefined): Promise<OpenedSession>;
  /** @returns how long it lives from now on, in milliseconds. */
  keepSession(session: string): Promise<number>;
  closeSession(session: string): Promise<void>;
  grantLease(ttl: number, id?: number): Promise<{ readonly id: number }>;
  /** `deleted` is undefined if the keys are deleted after the response, and so are not counted. */
  revokeLease(id: number): Promise<RevokedLease>;
  /** The next page is of the moment of this one, as far as that goes. */
  page(range: RangeRequest, level?: ReadLevel['type']): Promise<ListedPage>;
}

export interface RevokedLease {
  readonly revision: number;
  readonly deleted: number | undefined;
}

export interface OpenedSession {
  /** What callers name it by. */
  readonly session: number | string;
  readonly ttl: number;
}

/** Opens the store of a group for one caller, until the signal ends its calls. @throws {GroupNotFoundError} */
export type OpenStore = (group: string, signal: AbortSignal) => HttpStore;
