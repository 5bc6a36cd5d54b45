import type { StorageName } from '@lolraft/data-directory';
import type {
  ClientTransport,
  HostOptions,
  Mounting,
  RaftNode,
  RaftStorage,
  SnapshotStore,
  Transport,
} from '@lolraft/raft-core';
import type { BackupOptions, RestoreOptions } from '@lolraft/node';
import type { CheckedBackup } from '@lolraft/node/internal';
import type { LineLog } from '@lolraft/raft-core/internal';
import type { AccessPolicy, TlsOptions } from '@lolraft/transport-ws';
import type { ErrorHookOptions } from '@lolraft/app';

/** The options of `start` that are common to all kinds of app. */
export interface NodeOptions extends Pick<HostOptions, 'consensus' | 'compaction' | 'limits' | 'settings'> {
  /** Name of this node: 1 to 63 letters, digits, `-` or `_`. A dot counts as `_`. Never use it for another node. */
  readonly id: string;
  /** Name of the cluster: 1 to 63 letters, digits, `-` or `_`. */
  readonly cluster: string;
  /**
   * The initial members and their addresses, such as `{ n1: 'ws://10.0.0.1:7001' }`. Pass the same value to each node.
   * Once the cluster exists, it only gives this node's address, and the nodes to contact if the folder is new.
   * To add, remove or move members, use `raftctl`.
   */
  readonly members: Readonly<Record<string, string>>;
  /**
   * How a new cluster begins. With `auto`, it begins once all its members have said that they are empty. With
   * `manual`, only `raftctl init` creates it. With a new folder, `start` then waits for that command, or until one of
   * `members` has the cluster. Default: `auto` if all members, and the port of this node, are on loopback.
   */
  readonly bootstrap?: 'auto' | 'manual';
  /**
   * Whether the cluster takes a member back that returns with an empty folder. With shards, false is refused: use
   * `raftctl shards pause`. Default: true.
   */
  readonly autoRenew?: boolean;
  /** Ends the wait for a cluster: `start` rejects with `ABORTED`. It has no effect on a node that runs. */
  readonly signal?: AbortSignal;
  /** Folder for the log, the snapshots and the other data of this node. Default: `data/CLUSTER/ID`. */
  readonly folder?: string;
  /**
   * The storage engine of a new folder: `wal`, `rocksdb`, `memory`, or an open storage, which the node closes. An
   * existing folder keeps its engine, and is refused if this names another. `memory` is for tests, and keeps nothing
   * beyond `close`. Default: `wal`, or `rocksdb` if the system cannot lock the folder for `wal`.
   */
  readonly storage?: StorageName | 'memory' | RaftStorage;
  /** The snapshot store, such as `S3Snapshots`. The node closes it. Default: `snapshots` in the folder. */
  readonly snapshots?: SnapshotStore;
  /**
   * Another transport, such as gRPC, together with `clientTransport`. The node starts and closes it. To wait for
   * `raftctl init`, it needs a function that makes a new one at each call. Pass `listen`, `tls`, `access` and
   * `insecure` to the transport instead of `start`. Its `reload` gets the policy of `accessFile`, and each change of
   * that file or of `tlsCert`. Default: WebSockets.
   */
  readonly transport?: Transport | (() => Transport);
  /** How this node calls nodes that listen on `transport`. Default: WebSockets. */
  readonly clientTransport?: ClientTransport;
  /**
   * Services of your own, which clients call with `RaftClient.call`, or a function that makes them from the `RaftNode`
   * (with shards, the `RaftHost`).
   */
  readonly services?: Mounting<RaftNode<unknown, unknown>>;
  /**
   * What to bootstrap a new cluster from: a file of `raftctl snapshot save`, an archive or a point in it, or for an app
   * in SQLite a plain database. An export with pending tasks needs `{ from, tasks }`. Pass the same to each initial
   * member. It is read only if the folder is new.
   */
  readonly restore?: string | RestoreOptions;
  /**
   * Continuous backup: the leader stores backups on a schedule, and the log every few seconds. Shards, and groups
   * other than `main`, get only the backups. Default: none.
   */
  readonly backup?: BackupOptions | undefined;
  /**
   * For a test of a restore: this node runs no timer, effect, cron job or `lead` work, and ignores `backup`. Set it on
   * all members. A restart without it resumes them. Default: false.
   */
  readonly drill?: boolean | undefined;
  /**
   * For an error tracker: gets each unexpected error of a declared app's code, or of the work of a `RaftApp`'s leader.
   * Default: none.
   */
  readonly onError?: ErrorHookOptions['onError'];
  /** Required for an app in SQLite: the module of the binding, `'node:sqlite'` or `'better-sqlite3'`, or its path. */
  readonly sqlite?: string | undefined;
  /** For an app in SQLite: lets a caller with the role `admin` run `raftctl app sql`. Default: false. */
  readonly allowSql?: boolean | undefined;
  /**
   * Serves `/livez`, `/readyz` and `/metrics`, without TLS or tokens: on this port of the loopback interface, or on
   * `host:port`. `node.httpUrl` has the URL. Default: not served.
   */
  readonly http?: number | string;
  /** Serves a web page at `/status` of `http`, to all who may read `/metrics`. Default: false. */
  readonly statusPage?: boolean;
  /**
   * Timeout of calls that have none of their own. Unless you set it, calls made before this node has
   * seen its first leader wait until the cluster is up. Default: `'10s'`.
   */
  readonly timeout?: number;
  /** Time after which a query is sent again. Default: only if its node is stuck, or no longer leads. */
  readonly attemptTimeout?: number;
  /**
   * Address at which others reach this node. A cluster of one node with the automatic bootstrap may use port 0:
   * `node.raft.address` then has the chosen port. Default: the one in `members`.
   */
  readonly address?: string;
  /**
   * `host:port` to listen on. Default: that of the address, or its port on all interfaces if it has a host name other
   * than `localhost`.
   */
  readonly listen?: string;
  /**
   * Whether this node never begins a cluster by itself, and reads no `restore`. Without it, an empty node joins the
   * cluster of its `members` too. Default: false.
   */
  readonly join?: boolean;
  /**
   * The id of the cluster, as `raftctl info` prints it. A node with this option joins only that cluster, and begins
   * none. Default: the id in the folder, or that of the members.
   */
  readonly clusterId?: string;
  /** Fixed certificates, as `{ ca, cert, key }`, instead of the files of `tlsCert`. New ones need a restart. */
  readonly tls?: TlsOptions;
  /**
   * Path of this node's certificate, as PEM, for `wss:` addresses. The node reads it, `tlsKey` and `tlsCa` again within
   * seconds of a change, and its connections follow. Required beyond loopback. Default: no TLS.
   */
  readonly tlsCert?: string | undefined;
  /** Path of the private key of `tlsCert`, as PEM. */
  readonly tlsKey?: string | undefined;
  /** Path of a PEM file with the authorities that sign the certificates of nodes and clients. */
  readonly tlsCa?: string | undefined;
  /**
   * With `tlsCert`: which callers must present a certificate. `peers` means other nodes, and `everybody` clients too.
   * With `nobody`, TLS only encrypts, and any caller can impersonate a node: beyond loopback, that needs `insecure`.
   * Default: `peers`.
   */
  readonly tlsRequire?: TlsOptions['require'];
  /**
   * With `tlsCert`: the name that a node's certificate must have. It begins with `URI:`, `DNS:` or `CN:`, contains
   * `{node}`, and may contain `{cluster}` for the cluster's id. Default: `URI:lol://node/{node}`.
   */
  readonly tlsNodeName?: string | undefined;
  /**
   * Path of the file that gives tokens and certificates their roles. The node reads it again within seconds of a
   * change. Default: every caller may do everything, and beyond loopback needs a certificate of `tlsCa`.
   */
  readonly accessFile?: string | undefined;
  /** A fixed access policy instead of `accessFile`, such as from `parseAccessFile` of `@lolraft/transport-ws`. */
  readonly access?: AccessPolicy;
  /**
   * Lets the node listen or be advertised beyond loopback without TLS or credentials, in a network that something else
   * protects. An access file still applies. Default: false.
   */
  readonly insecure?: boolean | undefined;
  /**
   * Token for this node's own calls, which then have its role. A member with a certificate needs none. Without TLS, an
   * access policy requires one of the role `write`, or `admin` for a sharded app and for the notices of calls that
   * block a node. A new token needs a restart.
   */
  readonly credential?: string;
  /**
   * Whether SIGINT and SIGTERM stop the node cleanly and then end the process. If the program has its own handler for
   * the signal, the process is not ended, and the node serves until you close it, for at most 30 seconds. With false,
   * the node handles no signal, not even SIGHUP for new certificates. Default: true.
   */
  readonly endOnSignals?: boolean;
  /**
   * A function, `console` or a pino logger. It gets each warning and error of the node as one line of text, even with a
   * stack. Control characters are escaped, such as `\u{1b}`. Default: prints to standard error, after
   * `CLUSTER/ID: `.
   */
  readonly log?: (line: string) => void;
}

/** The options after `readStartOptions`. Times are in milliseconds. */
export interface CheckedOptions extends NodeOptions {
  readonly backup?: CheckedBackup;
  readonly log: LineLog;
}

/** Names the option `restore` in messages. */
export function restoreName({ restore }: CheckedOptions): string | undefined {
  if (typeof restore !== 'object') return restore;
  return restore.tasks !== undefined && typeof restore.from === 'string' ? restore.from : 'the archive';
}
