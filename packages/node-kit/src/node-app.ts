import type {
  AccessRole,
  GroupId,
  GroupOptions,
  MaybePromise,
  MountedService,
  RaftHost,
  StoredState,
} from '@lolraft/raft-core';
import type { MetricSource } from '@lolraft/raft-metrics';
import type { ClientMemory } from '@lolraft/transport-kit';
import type { TlsOptions } from '@lolraft/transport-kit';
import type { Barrier, Check, HttpAnswer, HttpRequest, Placement, Route } from '@lolraft/service-kit';
import type { AppBackup } from './backup/app-backup.js';
import type { Given } from './given.js';
import type { HttpCaller } from './http-access.js';
import type { Setting, SettingAlias, Settings } from './settings.js';

/** What an app adds to a node: its settings, and the parts that it makes from them. */
export interface NodeApp<Own extends object = object> {
  /** Name of the command, such as `kvs`. It is also the default name of a cluster. */
  readonly name: string;
  /** Prefix of its environment variables, such as `KVS`. */
  readonly variables: string;
  /** Text for the help of `serve`, such as `a replicated key-value server`. */
  readonly what: string;
  /** Settings of this app, in addition to those of every app. */
  readonly settings: readonly Setting<keyof Own & string>[];
  /** Other flags for settings: of this app, or of every app. */
  readonly aliases?: readonly SettingAlias<keyof (Settings & Own) & string>[];
  /**
   * Checks the app's own settings, and fills in defaults.
   * @throws {InvalidArgumentError} that names the setting.
   */
  check(given: Given): Own;
  /**
   * For an app that places groups on nodes while they run (see `Composition.placedGroup`): the group that says where all others are. Founders run it,
   * and whoever joins asks for it. Undefined if the groups of a node are those of its settings.
   */
  directory?(own: Own): string | undefined;
  /** How backups hold the state. Without it, `--restore` takes the state as it is. */
  readonly backup?: AppBackup;
  /**
   * Makes the app's parts of this node, without starting them. Import the app's code here, so that commands that run no
   * node do not load it.
   */
  compose(settings: Settings & Own): MaybePromise<Composition>;
}

/** The app's parts of one node. */
export interface Composition {
  /** The app of a group. */
  group(id: GroupId): Pick<GroupOptions, 'app'>;
  /**
   * For an app that places groups on this node while it runs: with what a group starts that the storage has. The node begins with those alone. The
   * app founds the first ones in `attach`, and the node goes on without any.
   */
  placedGroup?(id: GroupId): GroupOptions;
  /**
   * Checks that these settings fit the data directory, before any group starts.
   * @throws {InvalidArgumentError} that names the setting.
   */
  checkStored?(stored: StoredState): void;
  /** Size of the largest command in bytes. */
  readonly maxEntryBytes?: number;
  /** Whether the app writes by itself, also on nodes that do not lead. */
  readonly isWriter?: boolean;
  /** Whether a node that forwards a write acknowledges it only when it has applied it too. Default: no. */
  readonly readYourWrites?: boolean;
  /** A budget that the requests and responses of the node's clients count against. Default: none. */
  readonly clientMemory?: ClientMemory;
  /** A query that the app can always answer, at no cost. */
  readonly barrier: Barrier;
  /** Services for clients of the app, in addition to the one of every node. Called before clients can connect. */
  services?(host: RaftHost): readonly MountedService[];
  /**
   * Metrics of the app. `/metrics` and the service `lol.metrics.v1.Metrics` show them after those of the node. Called
   * once, after `services`.
   */
  metrics?(): readonly MetricSource[];
  /** Problems of the app that an operator should see. Status and `/readyz` show them, and the node stays ready. */
  readonly notes?: readonly Check[];
  /** With `placedGroup`: which groups the node needs to be ready. Default: all that it runs. */
  placement?(): Placement;
  /**
   * Called once the node has started.
   * @param http undefined if the node serves nothing over HTTP.
   * @param security for servers that the app has beside that.
   * @returns a function that is called before the node stops, while it still answers.
   * @throws if the node cannot work like this: then it does not start.
   */
  attach?(host: RaftHost, http: AppHttp | undefined, security: AppSecurity): MaybePromise<() => MaybePromise<void>>;
}

/** What a server of an app needs to keep out those who may not come in: the node's own certificates and access file. */
export interface AppSecurity {
  /** Whether callers have to show who they are. */
  readonly hasPolicy: () => boolean;
  /**
   * Checks that the caller has this role.
   * @returns the name of the caller, such as `token ci`; undefined if nobody needs one.
   * @throws {UnauthenticatedError | PermissionDeniedError}
   */
  authorize(role: AccessRole, caller: HttpCaller): string | undefined;
  /** Undefined if the node uses no TLS. */
  readonly tls: TlsOptions | undefined;
  /** Calls with newer certificates from now on. */
  onTls(renew: (tls: TlsOptions) => void): void;
  /** Warns of what whoever runs the node should know. */
  warn(text: string): void;
}

/** What an app may add to the HTTP server of its node. */
export interface AppHttp {
  /** Serves these routes on the same port as health and metrics. */
  mount(routes: readonly Route[]): void;
  /** Checks that the caller has this role. Else it throws an `UNAUTHENTICATED` or `PERMISSION_DENIED` error. */
  authorize(role: AccessRole, caller: HttpCaller): void;
  /**
   * Passes the request on to another node, with the credentials of the caller. Undefined if that is impossible: the
   * request was passed on before, or the caller is known only by a certificate, which this node cannot show.
   * @param url where that node serves HTTP.
   * @throws {UnavailableError} if it does not answer; with outcome `unknown` if it may have got the request.
   */
  passOn?(url: string, request: HttpRequest): Promise<HttpAnswer> | undefined;
}
