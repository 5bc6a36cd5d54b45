// Rule 2 of service-switch.ts. Each host reads a backup of all shards, as any client can, into its snapshot store.
import { type Clock, type MountedService, RaftError, type SnapshotPart, UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { SHARD_TIMEOUT } from '../backup/read-shards.js';
import { saveBackup } from '../backup/save-backup.js';
import type { GroupClients } from '../client/group-clients.js';
import { ShardClient, type ShardClientOptions } from '../client/shard-client.js';
import { LAST_VERSION_SINCE, type ShardMap } from '../directory/shard-map.js';

const SERVICE = 'lol.sharding.v1.RollbackBackup';

/** Milliseconds for which the backups stay recent enough, if a later step of the switch has to be repeated. */
const MAX_AGE = 600_000;
/** Milliseconds after an attempt in which no host has saved a backup. Each attempt makes all shards take snapshots. */
const RETRY_DELAY = 60_000;

export interface RollbackServiceDeps {
  /** @throws {UnavailableError} while the host starts. */
  readonly clientOptions: () => ShardClientOptions;
  /** Stores the backup in place of an earlier one, and resolves with where it is. */
  readonly store: (backup: AsyncIterable<Uint8Array>, signal: AbortSignal) => Promise<string>;
  readonly log: (line: string) => void;
}

/** The service by which each host saves its rollback backup. */
export function rollbackService({ clientOptions, store, log }: RollbackServiceDeps): MountedService {
  async function* handle(_: Uint8Array, { signal }: { readonly signal: AbortSignal }): AsyncGenerator<Uint8Array> {
    await using shards = new ShardClient(clientOptions());
    // The backup may take long. After a response, the client neither retries nor times out.
    yield new Uint8Array();
    const parts = saveBackup(shards, { signal, timeout: SHARD_TIMEOUT, maxClusterVersion: LAST_VERSION_SINCE - 1 });
    try {
      log(
        'before the logs of calls end, this host has saved a backup of all shards that lol 0.4.0 can restore: ' +
          `${await store(beforeSwitch(parts, shards), signal)}. Once you need no way back, delete it by hand, or ` +
          'on all hosts that have a replica with "raftctl compact"',
      );
    } catch (error) {
      if (!signal.aborted) log(`this host has no backup for a rollback to 0.4.0: ${errorMessage(error)}`);
      throw error;
    }
  }
  return { name: SERVICE, maxCalls: 1, methods: { Save: { kind: 'stream', role: 'admin', handle } } };
}

/**
 * Yields a backup's bytes, and fails if the logs of calls have ended meanwhile. A deposed coordinator must not replace
 * the backup by one with shards that 0.4.0 cannot read.
 */
async function* beforeSwitch(parts: AsyncIterable<SnapshotPart>, shards: ShardClient): AsyncGenerator<Uint8Array> {
  for await (const { bytes } of parts) yield bytes;
  if ((await shards.map()).lastVersion?.isFinal === true)
    throw new UnavailableError('the logs of calls have ended meanwhile', 'not_applied');
}

/** Has the hosts save their rollback backups, on behalf of the coordinator. */
export class RollbackBackups {
  readonly #groups: Pick<GroupClients, 'call'>;
  readonly #clock: Clock;
  #last: { readonly validUntil: number; readonly problem: string | undefined } | undefined;

  constructor(groups: Pick<GroupClients, 'call'>, clock: Clock) {
    this.#groups = groups;
    this.#clock = clock;
  }

  /** Resolves with undefined once at least one host has a recent backup, and otherwise with the reason. */
  async save(map: ShardMap, signal: AbortSignal): Promise<string | undefined> {
    if (this.#last !== undefined && this.#clock.now() < this.#last.validUntil) return this.#last.problem;
    const failures: (string | undefined)[] = [];
    // The hosts save one after the other, so that the shards serve one transfer at a time.
    for (const [id, { address }] of Object.entries(map.hosts)) {
      const failure = await this.#saveOn(map, address, signal);
      failures.push(failure === undefined ? undefined : `${id}: ${failure}`);
    }
    const problem = failures.includes(undefined) ? undefined : `no host can save a backup (${failures[0]})`;
    const validUntil = this.#clock.now() + (problem === undefined ? MAX_AGE : RETRY_DELAY);
    if (!signal.aborted) this.#last = { validUntil, problem };
    return problem;
  }

  /** Has one host save a backup. Resolves with the reason if that fails. */
  async #saveOn(map: ShardMap, node: string, signal: AbortSignal): Promise<string | undefined> {
    try {
      // The client of any group can call every host.
      await this.#groups.call(map.directory ?? map.first, map, async (client) => {
        for await (const _ of client.stream(SERVICE, 'Save', new Uint8Array(), { node, leader: false, signal }));
      });
      return undefined;
    } catch (error) {
      if (error instanceof RaftError) return error.message;
      throw error;
    }
  }
}
