import type { HttpRequest, HttpResponse, Route } from '@lolraft/node';
import type { AppParts, PortFiles, SearchArchives } from '@lolraft/node/internal';
import type { AccessRole, MaybePromise, RaftError, RaftHost, RestoreSource } from '@lolraft/raft-core';
import type { ClientMemory, TlsOptions } from '@lolraft/transport-kit';
import type { AppBackup } from '../backup/app-backup.js';
import type { RawSettings } from '../settings/raw-settings.js';
import type { HttpCaller } from '../http/http-access.js';
import type { Setting, SettingAlias, Settings } from '../settings/settings.js';

/** An app that a node can run: its settings, and the components that it builds from them. */
export interface NodeApp<Own extends object = object> {
  /** Name of the command, such as `kvs`. It is also the default name of a cluster. */
  readonly name: string;
  /** Prefix of the app's environment variables, such as `KVS`. */
  readonly variables: string;
  /** Text for the help of `serve`, such as `a replicated key-value server`. */
  readonly what: string;
  /** Settings of this app, in addition to those of every app. */
  readonly settings: readonly Setting<keyof Own & string>[];
  /** Other flags for settings: of this app, or of every app. */
  readonly aliases?: readonly SettingAlias<keyof (Settings & Own) & string>[];
  /** @internal Flags of another product that are refused, each with what to do instead. */
  readonly refusedFlags?: ReadonlyMap<string, string>;
  /** @internal What to do with a data directory that holds no store, if it is one of another product. */
  explainDirectory?(directory: string): string | undefined;
  /**
   * Checks the app's own settings, and fills in defaults.
   * @throws {InvalidArgumentError} that names the setting.
   */
  check(raw: RawSettings): Own;
  /**
   * For an app that places groups on running nodes (see `Composition.placedGroup`): the group that records the
   * placement of all others. The initial members run it, and joining nodes query it. Undefined if the settings list a
   * node's groups.
   */
  directory?(own: Own): string | undefined;
  /** @internal The token with which the node calls other nodes, also to find its cluster. */
  credential?(own: Own): Promise<string | undefined>;
  /** @internal The certificate files of the app's own port. The node reloads them: see `AppSecurity.port`. */
  portFiles?(own: Own): PortFiles;
  /** @internal The ports on which the app serves data, besides that of the node. */
  ports?(settings: Settings & Own): AppPorts;
  /** How backups hold the state. Without it, `--restore` takes the state as it is. */
  readonly backup?: AppBackup;
  /** @internal Replaces `backup` for one restore, if the first state also depends on the settings or the archive. */
  backupToRestore?(own: Own, search: SearchArchives, warn: (text: string) => void): Promise<AppBackup>;
  /**
   * Makes the app's parts of this node, without starting them. Import the app's code here, so that commands that run no
   * node do not load it. The restore of an archive first calls it with a temporary `dataDir`, and replays the log in
   * the app of `group`. It does not attach those parts.
   * @param restore The first snapshot of a new cluster, for an app that creates its groups itself.
   */
  compose(settings: Settings & Own, restore?: RestoreSource): MaybePromise<Composition>;
}

/** @internal */
export interface AppPorts {
  /**
   * Whether the app serves data at `httpListen`. If that would be open to strangers, an `optional` API is left out, and
   * a `required` one prevents the start. Default: `optional`.
   */
  readonly httpApi?: 'off' | 'optional' | 'required';
  /** The URLs at which the members serve the HTTP API. */
  readonly httpMembers?: ReadonlyMap<string, string> | undefined;
  /** A server of the app, which has the certificates of `portFiles`, or else those of the node. */
  readonly own?: { readonly name: string; readonly listen: string; readonly advertise: string | undefined } | undefined;
}

/** The app's parts of one node. */
export interface Composition extends AppParts {
  /** Resolves if the app cannot continue without a restart. The node then ends, as if all groups had failed. */
  readonly failed?: Promise<RaftError>;
  /** Size of the largest command in bytes. */
  readonly maxEntryBytes?: number;
  /** Whether the app issues writes itself, even on followers. */
  readonly isWriter?: boolean;
  /** Whether a node that forwards a write acknowledges it only when it has applied it too. Default: no. */
  readonly readYourWrites?: boolean;
  /** A budget that the requests and responses of the node's clients count against. Default: none. */
  readonly clientMemory?: ClientMemory;
  /**
   * Called once the node has started.
   * @param http Undefined if the node has no HTTP port, or if that port would give data to strangers.
   * @param security For other servers that the app runs.
   * @returns a function that is called before the node stops, while it still serves requests.
   * @throws to abort the node's start.
   */
  attach?(host: RaftHost, http: AppHttp | undefined, security: AppSecurity): MaybePromise<() => MaybePromise<void>>;
}

/** The node's certificates and access policy, for an app's own servers. */
export interface AppSecurity {
  /** Whether an access policy is set. */
  readonly hasPolicy: () => boolean;
  /**
   * Checks that the caller has this role.
   * @returns the caller's name, such as `token ci`; undefined if there is no policy.
   * @throws {UnauthenticatedError | PermissionDeniedError}
   */
  authorize(role: AccessRole, caller: HttpCaller): string | undefined;
  /**
   * @internal The revocation check of `authorize`, for an app that has its own users.
   * @throws {UnauthenticatedError} if the certificate is that of a node which has been removed since.
   */
  readonly checkRevocation?: (certificate: HttpCaller['certificate']) => void;
  /** @internal Why the app's own port must refuse a caller that has come through a proxy, if it must. */
  readonly proxyProblem?: (
    headerOf: (name: string) => unknown,
    caller: Pick<HttpCaller, 'certificate'>,
  ) => string | undefined;
  /** @internal The result of `NodeApp.credential`. */
  readonly credential?: string | undefined;
  /** @internal Makes the node report if this token, with which the app calls the cluster, is not valid. */
  readonly checkOwnCalls?: (credential: string | undefined) => void;
  /** @internal The security of the app's own port, if that port has the certificate of `NodeApp.portFiles`. */
  readonly port?: AppSecurity | undefined;
  /** The node's TLS options; undefined if the node uses no TLS. */
  readonly tls: TlsOptions | undefined;
  /** Registers a callback for reloaded certificates. */
  onTls(renew: (tls: TlsOptions) => void): void;
  /** Logs a warning for the operator. */
  warn(text: string): void;
}

/** Lets an app extend the HTTP server of its node. */
export interface AppHttp {
  /** Serves these routes on the same port as health and metrics. */
  mount(routes: readonly Route[]): void;
  /** Checks that the caller has this role. Else it throws an `UNAUTHENTICATED` or `PERMISSION_DENIED` error. */
  authorize(role: AccessRole, caller: HttpCaller): void;
  /**
   * Forwards the request to another node, with the caller's credentials. Returns undefined if the request has already
   * been forwarded, or the caller is identified only by a certificate, which this node cannot present.
   * @param url The other node's HTTP address.
   * @throws {UnavailableError} if that node does not respond; with outcome `unknown` if it may have received the
   * request.
   */
  passOn?(url: string, request: HttpRequest): Promise<HttpResponse> | undefined;
}
