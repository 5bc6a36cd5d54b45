import { type MountingHostOptions, RaftHost } from '@lolraft/raft-core';
import { restoreOptions } from '../backup/restore-options.js';
import type { DirectoryClient } from '../client/directory-client.js';
import type { ShardMonitor } from '../monitor/shard-monitor.js';
import { ShardDuties } from './shard-duties.js';
import type { HostCallOptions, ShardDutyOptions } from './shard-duty-options.js';

/** As of `RaftHost`, which the groups are left out of: the map of shards says what runs here. */
export interface ShardHostOptions
  extends Omit<MountingHostOptions, 'groups' | 'storedGroups' | 'members' | 'initial' | 'clock'>,
    ShardDutyOptions,
    HostCallOptions {}

/**
 * A host of a sharded service. It runs the groups that the map of shards places on it, and takes its turn in carrying out moves. `host` is the
 * `RaftHost` below it, for its events, its status and its services.
 */
export class ShardHost implements AsyncDisposable {
  readonly host: RaftHost;
  readonly directory: DirectoryClient;
  readonly #duties: ShardDuties;
  #closing: Promise<void> | undefined;

  private constructor(host: RaftHost, duties: ShardDuties, directory: DirectoryClient) {
    this.host = host;
    this.directory = directory;
    this.#duties = duties;
  }

  /**
   * Starts the host, with the groups that its storage has. Resolves when it takes part; those that are new to it follow.
   * @throws {RaftError} as `RaftHost.start`.
   */
  static async start({ log, ...options }: ShardHostOptions): Promise<ShardHost> {
    const duties = new ShardDuties({ ...options, log });
    const { services = [] } = options;
    const host = await RaftHost.start({
      ...options,
      groups: {},
      ...(await restoreOptions({ ...options, log }, duties.storedGroups)),
      storedGroups: duties.storedGroups,
      services: (owner) => {
        // A group may stop before `start` resolves.
        logGroupFailures(owner, log);
        return [...(typeof services === 'function' ? services(owner) : services), ...duties.services];
      },
    });
    try {
      return new ShardHost(host, duties, await duties.begin(host, options));
    } catch (error) {
      await host.close();
      throw error;
    }
  }

  get id(): string {
    return this.host.id;
  }

  /** As `ShardDuties.monitor`. */
  monitor(): ShardMonitor {
    return this.#duties.monitor();
  }

  /** Hands over what the host leads, and ends everything that it began. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#duties.close().then(() => this.host.shutdown());
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** A host goes on if one of its groups stops or differs, so nothing else would show that. */
function logGroupFailures({ events }: RaftHost, log: ShardDutyOptions['log'] = (line) => console.warn(line)): void {
  events.on('diverged', ({ message }) => log(`lol sharding: ${message}`));
  events.on('repaired', ({ message }) => log(`lol sharding: ${message}`));
  events.on('bootstrapBlocked', ({ group, peer }) =>
    log(
      `lol sharding: this host does not bootstrap group ${group}, because ${peer} has another cluster id. For a new ` +
        'service, give all initial members empty data directories and the same cluster, members and restore',
    ),
  );
  events.on('stopped', ({ group, error }) => {
    // Moves remove members as a matter of course.
    if (error.code !== 'REMOVED') log(`lol sharding: group ${group} has stopped on this host: ${error.message}`);
  });
}
