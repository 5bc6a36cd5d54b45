import type { Command, Guard, GuardedRequest, LeaseTime, Query, Result, ResultOf } from '@lolraft/kvs-client';
import {
  decodeLeaseTimes,
  decodeTtls,
  lendCommand,
  encodeNamedLeases,
  encodeQuery,
  type LESSOR_METHODS,
  resultInSteps,
  resultOf,
} from '@lolraft/kvs-client/internal';
import { randomInt } from 'node:crypto';
import {
  type ApplyOptions,
  type CallerOptions,
  InvalidArgumentError,
  type RaftGroup,
  type ReadLevel,
  type WriteOptions,
  type WriteResult,
} from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { Turns } from './turns.js';

/** The part of a group that the store uses. */
export interface KvsGroup extends Pick<RaftGroup, 'read'> {
  write(payload: Uint8Array, options?: ApplyOptions): Promise<WriteResult>;
}

/** A session, by its number in the group that it belongs to. */
export interface SessionHome {
  readonly number: number;
  readonly group: KvsGroup;
}

/** Calls this node's lessor, the service that tracks the remaining time of leases; see `LESSOR_SERVICE`. */
export type Lessor = (
  method: keyof typeof LESSOR_METHODS,
  request: Uint8Array,
  signal: AbortSignal,
) => Promise<Uint8Array>;

/** The timeout of one call to the cluster (milliseconds). After it, the outcome of a write is unknown. */
export const CALL_MS = 10_000;

/** The options of a write. */
export interface ChangeOptions {
  readonly guard: Guard | undefined;
  /** The client session, as the caller names it. */
  readonly session: string | undefined;
  /** The sequence number in that session; see `WriteOptions`. */
  readonly sequence: number | undefined;
}

const NEVER = new AbortController().signal;
/** The largest range that `randomInt` accepts. */
const MAX_RANDOM = 2 ** 48 - 1;

type ResultPromise<T extends Result['type']> = Promise<{
  readonly revision: number;
  readonly result: ResultOf<T>;
}>;

/** A longer response is decoded in slices (bytes). */
const MAX_UNSLICED_BYTES = 256 * 1024;

function readResult<T extends Result['type']>(
  type: T,
  bytes: Uint8Array,
): ResultPromise<T> | Awaited<ResultPromise<T>> {
  return bytes.length <= MAX_UNSLICED_BYTES ? resultOf(type, bytes) : new Turns().complete(resultInSteps(type, bytes));
}

/** @throws {InvalidArgumentError} */
export function parseSessionNumber(session: string): number {
  if (/^\d{1,16}$/.test(session)) return Number(session);
  throw new InvalidArgumentError(`a session id must be an integer, not ${JSON.stringify(session)}`);
}

/** The store of a group on this node, for one caller. */
export class LocalStore {
  readonly #name: string;
  readonly #group: KvsGroup;
  readonly #lessor: Lessor;
  readonly #signal: AbortSignal;
  readonly #options: CallerOptions;

  /**
   * @param name The name of the group.
   * @param signal Aborts the calls. Do not share one among many callers: its long listener list slows each of them.
   * @param credential The caller's token, for requests that are forwarded to the leader.
   */
  constructor(name: string, group: KvsGroup, lessor: Lessor, signal?: AbortSignal, credential?: string) {
    this.#name = name;
    this.#group = group;
    this.#lessor = lessor;
    this.#signal = signal ?? NEVER;
    this.#options = { signal, credential, timeout: CALL_MS };
  }

  /** @throws {RaftError | KvsError} */
  async change<T extends GuardedRequest['change']['type']>(
    change: GuardedRequest['change'] & { readonly type: T },
    { guard, session, sequence }: ChangeOptions,
  ): ResultPromise<T> {
    const command: Command = guard === undefined ? change : { type: 'guarded', guard, change };
    const sessionOptions = sequence === undefined ? {} : { sequence };
    if (session === undefined) return readResult<T>(change.type, await this.#append(command, sessionOptions));
    const { number, group } = this.homeOf(session);
    return readResult<T>(change.type, await this.#append(command, { ...sessionOptions, session: number }, group));
  }

  /** The group that receives the writes of a session. @throws {InvalidArgumentError} */
  protected homeOf(session: string): SessionHome {
    return { number: parseSessionNumber(session), group: this.#group };
  }

  /** @throws {RaftError | KvsError} */
  async write<T extends Exclude<Command['type'], 'guarded'>>(
    command: Command & { readonly type: T },
  ): ResultPromise<T> {
    return readResult<T>(command.type, await this.#append(command));
  }

  async #append(
    command: Command,
    sessionOptions: Pick<WriteOptions, 'session' | 'sequence'> = {},
    group = this.#group,
  ): Promise<Uint8Array> {
    // A short command uses Node's buffer pool, since allocating an array takes longer than the encoding. A long
    // command has its own memory, and the group copies it in a later turn.
    const payload = lendCommand(command, (bytes) => (bytes.length > MAX_UNSLICED_BYTES ? bytes : Buffer.from(bytes)));
    if (payload.length > MAX_UNSLICED_BYTES) await new Turns().next();
    const { value } = await group.write(payload, { ...this.#options, ...sessionOptions });
    return unwrapResponse(value);
  }

  /** @throws {RaftError | KvsError} */
  async grantLease(
    ttl: number,
    id = randomInt(1, MAX_RANDOM),
  ): Promise<{ readonly id: number; readonly revision: number }> {
    const { revision } = await this.write({ type: 'leaseGrant', id, ttl });
    return { id, revision };
  }

  /** @returns the remaining time of the lease in milliseconds; 0 if it does not exist. */
  async renewLease(id: number): Promise<number> {
    const [ttl = 0] = await this.renewLeases([id]);
    return ttl;
  }

  /** Like `renewLease`, but for 1 to `MAX_KEPT_LEASES` leases in one call. */
  async renewLeases(ids: readonly number[]): Promise<readonly number[]> {
    return decodeTtls(await this.#lessor('KeepAlive', this.#encodeLeases(ids), this.#signal));
  }

  async leaseTime(id: number): Promise<LeaseTime | undefined> {
    return decodeLeaseTimes(await this.#lessor('TimeToLive', this.#encodeLeases([id]), this.#signal))[0];
  }

  #encodeLeases(leases: readonly number[]): Uint8Array {
    return encodeNamedLeases({ group: this.#name, leases });
  }

  /** @throws {RaftError | KvsError} */
  async read<T extends Query['type']>(
    query: Query & { readonly type: T },
    level: ReadLevel['type'] = 'linearizable',
  ): ResultPromise<T> {
    // Spreading the options would slow every read.
    const { signal, credential, timeout } = this.#options;
    const { value } = await this.#group.read(encodeQuery(query), { signal, credential, timeout, level });
    return readResult<T>(query.type, value);
  }
}
