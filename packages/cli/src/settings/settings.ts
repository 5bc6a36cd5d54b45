import type { StorageName } from '@lolraft/data-directory/names';
import type { MemberOption } from '@lolraft/raft-core';
import type { LogLevel } from '@lolraft/node/pino';

/** The modes of `httpTls`: `server` uses the node's certificate, and `mutual` also requires a client certificate. */
export const HTTP_TLS = ['off', 'server', 'mutual'] as const;

/** The validated `serve` settings that all apps share. */
export interface Settings {
  readonly id: string;
  readonly dataDir: string;
  readonly listen: string;
  readonly advertise: string | undefined;
  /** The initial members; empty if the node joins. */
  readonly members: readonly MemberOption[];
  /** Member addresses of a running cluster to join; undefined if the node bootstraps one. */
  readonly join: readonly string[] | undefined;
  /** How long to wait for one of the members in `join` to respond, in milliseconds. */
  readonly joinTimeout: number;
  readonly clusterName: string;
  readonly clusterToken: string;
  /**
   * Id of the cluster to join, or of the one that the data directory belongs to. It replaces name, token and members.
   */
  readonly clusterId: string | undefined;
  readonly initial: 'new' | 'existing';
  /** `manual`: an empty directory waits for `raftctl init`, or for a cluster among `members`. Absent: `auto`. */
  readonly bootstrap?: 'auto' | 'manual';
  /** @internal Whether the user has set `bootstrap` to `manual`. */
  readonly choosesManual?: boolean;
  /** See `HostOptions.autoRenew`. Default: true. */
  readonly autoRenew?: boolean;
  readonly groups: readonly string[];
  /** The kind of storage. Undefined means that of the existing data directory, or the default for a new one. */
  readonly storage: StorageName | 'memory' | undefined;
  readonly heartbeatInterval: number;
  readonly electionTimeoutMin: number;
  readonly electionTimeoutMax: number;
  readonly tlsCert: string | undefined;
  readonly tlsKey: string | undefined;
  readonly tlsCa: string | undefined;
  /** The pattern of a node's name in its certificate. See `TlsOptions`. */
  readonly tlsNodeName: string | undefined;
  /** Which callers must present a certificate. */
  readonly tlsRequire: 'peers' | 'everybody';
  /** File that says who may call the node, see docs/security.md. */
  readonly accessFile: string | undefined;
  /** Whether ports may serve data beyond loopback without TLS or credentials. Absent: no. */
  readonly insecure?: boolean;
  /** Where snapshots go, see `parseSnapshotLocation`. */
  readonly snapshots: string;
  readonly snapshotEntries: number;
  readonly snapshotBytes: number;
  readonly snapshotTrailing: number;
  readonly snapshotKeep: number;
  readonly s3Endpoint: string | undefined;
  readonly s3Region: string | undefined;
  readonly s3PathStyle: boolean;
  /** The snapshot file or the archive from which a new cluster bootstraps. */
  readonly restore: string | undefined;
  /** The first log index of the restored cluster. Default: `RESTORE_GAP` above the snapshot's index. */
  readonly restoreIndex: number | undefined;
  /** The options of a restore from an archive: see `RestoreOptions`. */
  readonly restoreAt?: string | undefined;
  readonly restoreBefore?: number | undefined;
  readonly restoreCluster?: string | undefined;
  readonly restoreAcceptDifferences?: boolean | undefined;
  /** Continuous backup: see `BackupOptions`. */
  readonly backupTo?: string | undefined;
  readonly backupEvery?: number | undefined;
  readonly backupKeep?: number | undefined;
  readonly backupRetention?: string | undefined;
  readonly backupPrune?: boolean | undefined;
  readonly backupRestoreIfEmpty?: boolean | undefined;
  /** A new cluster's leader may answer reads from a lease. */
  readonly leases: boolean;
  /** Whether a follower forwards writes to the leader. */
  readonly forward: boolean;
  /** Where health and metrics are served; undefined: nowhere. */
  readonly httpListen: string | undefined;
  readonly httpTls: (typeof HTTP_TLS)[number];
  /** Further values of the header `Host` that a JSON API without TLS or an access file accepts. */
  readonly httpNames?: readonly string[] | undefined;
  /** Whether `httpListen` serves `/status` too. Absent: no. */
  readonly statusPage?: boolean;
  /**
   * Shutdown timings in milliseconds: `drainDelay` is how long the node keeps serving after it reports "not ready",
   * `drainTimeout` limits the wait for open calls, and `shutdownTimeout` limits the entire shutdown.
   */
  readonly drainDelay: number;
  readonly drainTimeout: number;
  readonly shutdownTimeout: number;
  readonly logLevel: LogLevel;
}

/**
 * A setting. It is a flag, an environment variable (`variables` of the app, then the flag in capitals), and a key of
 * the configuration file.
 */
export interface Setting<Key extends string = string> {
  readonly key: Key;
  /** The flag in commander's syntax, such as `--data-dir <path>`. */
  readonly flag: string;
  readonly description: string;
}

/** An alternative flag for a setting, for compatibility with another program. Hidden from the help. */
export type SettingAlias<Key extends string = string> = Omit<Setting<Key>, 'description'>;

/** The environment variable of a setting: for `--data-dir <path>` of kvs, `KVS_DATA_DIR`. */
export function environmentName(variables: string, { flag }: Pick<Setting, 'flag'>): string {
  return `${variables}_${(flag.split(' ')[0] ?? '').slice(2).toUpperCase().replaceAll('-', '_')}`;
}
