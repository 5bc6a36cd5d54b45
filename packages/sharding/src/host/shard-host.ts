import { identityService } from '@lolraft/raft-client/client/internal';
import { type MountingHostOptions, RaftHost } from '@lolraft/raft-core';
import { type StatusSource, AWAITS_RENEWAL, isRefusedBlank, withAdvice } from '@lolraft/raft-client/internal';
import { forwarded, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { restoreOptions } from '../backup/restore-options.js';
import type { DirectoryClient } from '../client/directory-client.js';
import type { ShardMonitor } from '../monitor/shard-monitor.js';
import type { ShardStatusOptions } from '../monitor/status-source.js';
import { SHARD_RUNTIME_OPTIONS, ShardRuntime } from './shard-runtime.js';
import type { HostCallOptions, ShardRuntimeOptions } from './shard-runtime-options.js';

/** The options of `RaftHost`, without groups: the shard map decides which groups run here. */
export interface ShardHostOptions
  extends Omit<MountingHostOptions, 'autoRenew' | 'groups' | 'storedGroups' | 'members' | 'initial' | 'clock'>,
    ShardRuntimeOptions,
    HostCallOptions {}

const OPTIONS = {
  ...SHARD_RUNTIME_OPTIONS,
  id: true,
  cluster: true,
  transport: true,
  storage: true,
  snapshots: true,
  compaction: true,
  settings: true,
  forward: true,
  consensus: true,
  limits: true,
  services: true,
  problems: true,
  clients: true,
  credential: true,
};
const ADVICE = "for the options of a complete node, such as bootstrap and http, use start() of 'lolraft'";

/**
 * A host of a sharded service. It runs the groups that the shard map places on it, and coordinates moves while it
 * leads the directory. `host` is the underlying `RaftHost`, for its events, status and services.
 */
export class ShardHost implements AsyncDisposable {
  readonly host: RaftHost;
  readonly directory: DirectoryClient;
  readonly #runtime: ShardRuntime;
  #closing: Promise<void> | undefined;

  private constructor(host: RaftHost, runtime: ShardRuntime, directory: DirectoryClient) {
    this.host = host;
    this.directory = directory;
    this.#runtime = runtime;
  }

  /**
   * Starts the host with the groups in its storage. New groups are created after this resolves.
   * @throws {RaftError} as `RaftHost.start`.
   */
  static async start(input: ShardHostOptions): Promise<ShardHost> {
    warnOfUnknownOptions('ShardHost.start', input, OPTIONS, ADVICE);
    const { log, ...options } = forwarded(input);
    const runtime = new ShardRuntime({ ...options, log });
    const { services = [] } = options;
    const host = await RaftHost.start({
      ...options,
      groups: {},
      ...(await restoreOptions({ ...options, log }, runtime.storedGroups)),
      storedGroups: runtime.storedGroups,
      services: (owner) => {
        // A group may stop before `start` resolves.
        logGroupFailures(owner, log);
        return [
          ...(typeof services === 'function' ? services(owner) : services),
          ...runtime.servicesOf(owner),
          identityService(owner),
        ];
      },
    });
    try {
      return new ShardHost(host, runtime, await runtime.begin(host, options));
    } catch (error) {
      await host.close();
      throw error;
    }
  }

  get id(): string {
    return this.host.id;
  }

  /** See `ShardRuntime.monitor`. */
  monitor(): ShardMonitor {
    return this.#runtime.monitor();
  }

  /** See `ShardRuntime.statusSource`. */
  statusSource(options?: ShardStatusOptions): StatusSource {
    return this.#runtime.statusSource(options);
  }

  /** Transfers the host's leaderships, and shuts it down. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#runtime.close().then(() => this.host.shutdown());
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Logs the failures of groups. A host keeps running if a group stops or diverges, so only the log shows it. */
function logGroupFailures(host: RaftHost, log: ShardRuntimeOptions['log'] = (line) => console.warn(line)): void {
  const { events } = host;
  events.on('diverged', ({ message }) => log(`lol sharding: ${withAdvice(message)}`));
  events.on('repaired', ({ message }) => log(`lol sharding: ${message}`));
  events.on('bootstrapBlocked', ({ group, peer }) =>
    log(
      `lol sharding: this host does not bootstrap group ${group}, because ${peer} has another cluster id. For a new ` +
        'service, give all initial members empty data directories and the same cluster, members and restore',
    ),
  );
  events.on('stopped', ({ group, error }) => {
    // Removal is normal when replicas move.
    if (error.code === 'REMOVED') return;
    const { message, why } = AWAITS_RENEWAL;
    const advice = isRefusedBlank(host.groups.get(group)) ? `${message}: ${why}` : withAdvice(error);
    log(`lol sharding: group ${group} has stopped on this host: ${advice}`);
  });
}
