import type { StorageName } from '@lolraft/data-directory';
import {
  checkOptionNames,
  clusterId,
  InvalidArgumentError,
  REQUIRED,
  type ClientTransport,
  type HostOptions,
  type Mounting,
  type OptionNames,
  type RaftNode,
  type RaftStorage,
  type SnapshotStore,
  type Transport,
} from '@lolraft/raft-core';
import type { AccessPolicy, TlsOptions } from '@lolraft/transport-ws';
import { checkClusterName } from '../cluster-check.js';

/** The options of `start` that are common to declared apps and class apps. */
export interface NodeOptions extends Pick<HostOptions, 'consensus' | 'compaction' | 'limits' | 'settings'> {
  /** Name of this node: 1 to 63 letters, digits, `-` or `_`. A dot counts as `_`. Never use it for another node. */
  readonly id: string;
  /** Name of the cluster: 1 to 63 letters, digits, `-` or `_`. */
  readonly cluster: string;
  /**
   * The initial members and their addresses, such as `{ n1: 'ws://10.0.0.1:7001' }`. Pass the same value to each node.
   * With the automatic bootstrap, never change it: together with the name, it identifies the cluster. To add, remove
   * or move members later, use `raftctl`.
   */
  readonly members: Readonly<Record<string, string>>;
  /**
   * How a new cluster begins. `auto`, the default: when its members have met. `manual`, for production: only by
   * `raftctl init`. With a new folder, `start` then waits for that command, or until one of `members` has the cluster.
   */
  readonly bootstrap?: 'auto' | 'manual';
  /** Whether the cluster takes a member back that returns with an empty folder. Default: with the manual bootstrap. */
  readonly autoRenew?: boolean;
  /** Ends the wait of the manual bootstrap: `start` rejects with `ABORTED`. It has no effect on a node that runs. */
  readonly signal?: AbortSignal;
  /** Folder for the data of this node. Default: `data/CLUSTER/ID`. */
  readonly folder?: string;
  /**
   * The storage engine of a new folder. Default: `wal`, or `rocksdb` if the system cannot lock the folder for `wal`. An
   * existing folder keeps its engine, and is refused if this names another. `memory` keeps nothing beyond `close`, for
   * tests. The node closes a storage that you pass.
   */
  readonly storage?: StorageName | 'memory' | RaftStorage;
  /** The snapshot store, such as `S3Snapshots`. The node closes it. Default: `snapshots` in the folder. */
  readonly snapshots?: SnapshotStore;
  /**
   * Replaces WebSockets, together with `clientTransport`. The node starts and closes it. The manual bootstrap needs a
   * function that makes a new one at each call.
   */
  readonly transport?: Transport | (() => Transport);
  /** How this node calls nodes that listen on `transport`. */
  readonly clientTransport?: ClientTransport;
  /** Services of your own, which clients call with `RaftClient.call`. */
  readonly services?: Mounting<RaftNode<unknown, unknown>>;
  /**
   * A file from `raftctl snapshot save` to bootstrap a new cluster from. Pass the same file to each initial member. It
   * is read only if the folder is new.
   */
  readonly restore?: string;
  /** For an app in SQLite: the module of the binding, `'node:sqlite'` or `'better-sqlite3'`, or its path. */
  readonly sqlite?: string | undefined;
  /** Serves `/livez`, `/readyz` and `/metrics`: on this port of the loopback interface, or on `host:port`. */
  readonly http?: number | string;
  /** Serves a web page at `/status` of `http`, to all who may read `/metrics`. Default: false. */
  readonly statusPage?: boolean;
  /**
   * Timeout in milliseconds of calls that have none of their own. Without this option it is 10,000, except that calls
   * made before this node has seen its first leader wait until the cluster is up.
   */
  readonly timeout?: number;
  /** Milliseconds after which a query is sent again. Raise it for slower queries. Default: 3,000. */
  readonly attemptTimeout?: number;
  /** Address at which others reach this node. Default: the one in `members`. */
  readonly address?: string;
  /**
   * `host:port` to listen on. Default: that of the address. If the address has a name instead of an IP address, the
   * node listens on this port of all interfaces.
   */
  readonly listen?: string;
  /** Set this to true to add the node to a running cluster. It then waits until a member adds it (`raftctl add`). */
  readonly join?: boolean;
  /**
   * The cluster id that `raftctl recover` printed. Set it on all nodes of the recovered cluster. It replaces the id
   * derived from `cluster` and `members`. A node with this option never bootstraps a cluster.
   */
  readonly clusterId?: string;
  /** Certificates, for `wss:` addresses. */
  readonly tls?: TlsOptions;
  /**
   * Instead of `tls`: the paths of the node's certificate, its key, and the authorities, as PEM. The node reads them
   * again within seconds of a change, and its connections follow.
   */
  readonly tlsCert?: string | undefined;
  readonly tlsKey?: string | undefined;
  readonly tlsCa?: string | undefined;
  /** With `tlsCert`: as `require` and `nodeName` of `tls`. */
  readonly tlsRequire?: TlsOptions['require'];
  readonly tlsNodeName?: string | undefined;
  /** Instead of `access`: the path of an access file. The node reads it again within seconds of a change. */
  readonly accessFile?: string | undefined;
  /** Who may call the node. Default: everyone who can reach it. */
  readonly access?: AccessPolicy;
  /** Token for this node's own calls. With an access policy, `node.commands` need one of the role `write`. */
  readonly credential?: string;
  /**
   * Whether SIGINT and SIGTERM stop the node cleanly and then end the process. Default: true. If the program has its
   * own handler for the signal, the process is not ended, and the node serves until you close it, for at most 30
   * seconds.
   */
  readonly endOnSignals?: boolean;
  /** Called with a message if something keeps the node from working. Default: prints it to standard error. */
  readonly log?: (line: string) => void;
}

const NAMES: OptionNames<NodeOptions & { readonly app: unknown; readonly shards?: unknown }> = {
  id: REQUIRED,
  cluster: REQUIRED,
  members: REQUIRED,
  app: REQUIRED,
  bootstrap: true,
  autoRenew: true,
  signal: true,
  folder: true,
  clusterId: true,
  storage: true,
  address: true,
  listen: true,
  join: true,
  tls: true,
  tlsCert: true,
  tlsKey: true,
  tlsCa: true,
  tlsRequire: true,
  tlsNodeName: true,
  accessFile: true,
  access: true,
  credential: true,
  endOnSignals: true,
  log: true,
  snapshots: true,
  transport: true,
  clientTransport: true,
  services: true,
  restore: true,
  shards: true,
  sqlite: true,
  http: true,
  statusPage: true,
  timeout: true,
  attemptTimeout: true,
  consensus: true,
  compaction: true,
  limits: true,
  settings: true,
};

/**
 * Checks the options of `start`, with `app` among them. Call it before you read any of them.
 * @throws {InvalidArgumentError}
 */
export function checkStartOptions(options: NodeOptions & { readonly app: unknown }): void {
  checkOptionNames('start', options, NAMES, { only: true });
  const { cluster, members, bootstrap = 'auto', signal, restore, timeout, transport, clientTransport } = options;
  checkClusterName(cluster);
  if (!isAddressMap(members))
    throw new InvalidArgumentError("members must map ids to addresses, such as { n1: 'ws://10.0.0.1:7001' }");
  if (!['auto', 'manual'].includes(bootstrap))
    throw new InvalidArgumentError(`bootstrap must be 'auto' or 'manual', not ${JSON.stringify(bootstrap)}`);
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw new InvalidArgumentError('signal must be an AbortSignal');
  if (options.clusterId !== undefined) {
    clusterId(options.clusterId);
    if (restore !== undefined) throw new InvalidArgumentError('restore makes a new cluster, so it takes no clusterId');
  }
  if (restore !== undefined && (typeof restore !== 'string' || restore === ''))
    throw new InvalidArgumentError('restore must be the path of a file from "raftctl snapshot save"');
  for (const [name, value] of Object.entries({ timeout, attemptTimeout: options.attemptTimeout }))
    if (value !== undefined && !(Number.isFinite(value) && value > 0))
      throw new InvalidArgumentError(`${name} must be a number of milliseconds above 0, not ${value}`);
  if (options.statusPage !== undefined && typeof options.statusPage !== 'boolean')
    throw new InvalidArgumentError('statusPage must be true or false');
  if (options.statusPage === true && options.http === undefined)
    throw new InvalidArgumentError('statusPage needs http, which says where to serve it, such as http: 9464');
  if ((transport === undefined) !== (clientTransport === undefined))
    throw new InvalidArgumentError('transport and clientTransport go together: give both, or neither');
  if (bootstrap === 'manual' && typeof transport === 'object')
    throw new InvalidArgumentError(
      'the manual bootstrap listens twice, so transport must be a function, such as () => new GrpcTransport(options)',
    );
  const ignored = (['listen', 'tls', 'access'] as const).find((name) => options[name] !== undefined);
  if (transport !== undefined && ignored !== undefined)
    throw new InvalidArgumentError(`${ignored} is for the default transport: give it to your own transport instead`);
  checkFileOptions(options);
}

function checkFileOptions(options: NodeOptions): void {
  const { tls, tlsCert, tlsKey, tlsCa, tlsRequire, tlsNodeName, access, accessFile } = options;
  // A key that is passed by mistake must not appear in an error, as the name of a missing file.
  for (const [name, value] of Object.entries({ tlsCert, tlsKey, tlsCa, accessFile }))
    if (value !== undefined && (typeof value !== 'string' || value === '' || value.includes('-----BEGIN')))
      throw new InvalidArgumentError(`${name} must be the path of a file`);
  const usesFiles = (tlsCert ?? tlsKey ?? tlsCa ?? tlsRequire ?? tlsNodeName) !== undefined;
  if (usesFiles && (tls !== undefined || tlsCert === undefined || tlsKey === undefined))
    throw new InvalidArgumentError('give either tls alone, or both tlsCert and tlsKey');
  if (![undefined, 'peers', 'everybody', 'nobody'].includes(tlsRequire))
    throw new InvalidArgumentError("tlsRequire must be 'peers', 'everybody' or 'nobody'");
  if (access !== undefined && accessFile !== undefined)
    throw new InvalidArgumentError('give either access or accessFile');
}

function isAddressMap(members: unknown): boolean {
  if (typeof members !== 'object' || members === null || Array.isArray(members)) return false;
  return Object.values(members).every((address) => typeof address === 'string');
}

/** The logger of a node: that of the options, or standard error. */
export function logOf({ id, log }: NodeOptions): (line: string) => void {
  return log ?? ((line) => console.error(`${id}: ${line}`));
}
