import type { Cluster, Launch } from '../world/cluster.js';

/** By the id of each write: its value. */
export type Contents = ReadonlyMap<number, string>;

export interface Client {
  /** Makes the write with this id, and returns its value. */
  write(id: number): Promise<string>;
  /** @param ids the ids of all writes that were ever made. */
  read(ids: readonly number[]): Promise<Contents>;
  /** Checks what holds once the writes and the faults have ended. @throws {Violation} */
  audit?(): Promise<void>;
}

/** A cluster, or some of its nodes. */
export type ClientTarget = Pick<Cluster, 'endpoints' | 'settings'>;

/** An app, as a set of writes that must survive. */
export interface Service {
  readonly hasShards: boolean;
  /** Whether the running code may give other results for archived entries than they had. */
  readonly mayDiffer: boolean;
  readonly launch: Launch;
  /** Creates a client that belongs to the calling process. */
  connect(target: ClientTarget): Client;
}

/** Shards are split at some of `SPLIT_KEYS`. */
export const KEYS: readonly string[] = ['a', 'h', 'p', 'x'];
export const SPLIT_KEYS: readonly string[] = ['d', 'm', 't'];

export const keyOf = (id: number): string => KEYS[id % KEYS.length] as string;
