import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import type { ClientTransport, OptionsInput } from '@lolraft/raft-core';
import {
  aClientTransport,
  aDuration,
  anObject,
  aString,
  InvalidArgumentError,
  type LineLog,
  type OptionRules,
  readLog,
  readOptions,
} from '@lolraft/raft-core/client/internal';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import { WsClientTransport } from '@lolraft/transport-ws/client/internal';
import { checkClusterName, onlyClusterNamed } from './cluster-check.js';

export interface ConnectOptions {
  /**
   * The name of the cluster, as in `start`. At each new connection, a node of another cluster is refused with
   * `IDENTITY_MISMATCH`. So is a node whose build is too old to report its name. Default: the name of the app,
   * checked at each call instead.
   */
  readonly cluster?: string;
  /** Timeout of calls that have none of their own. Default: `'10s'`. */
  readonly timeout?: number;
  /** Time after which a query is sent again. Default: only if its node is stuck, or no longer leads. */
  readonly attemptTimeout?: number;
  /**
   * For `wss:` addresses: `ca` is the authority of the nodes, and `cert` and `key` are the client's own certificate, if
   * it has one. Each is the content of a PEM file, not its path. Default: trusts Node's built-in authorities.
   */
  readonly tls?: ClientTlsOptions;
  /** Token to send with every call, if the nodes have an access policy. */
  readonly credential?: string;
  /** Another transport, like the `clientTransport` of the nodes. Pass `tls` to it instead. Default: WebSockets. */
  readonly transport?: ClientTransport;
  /** A function, `console` or a pino logger, for the warnings of the client. Default: prints to standard error. */
  readonly log?: (line: string) => void;
}

export interface CheckedConnectOptions extends ConnectOptions {
  readonly log: LineLog;
}

/** @throws {InvalidArgumentError} */
export function readConnectOptions(input: OptionsInput<ConnectOptions> | undefined): CheckedConnectOptions {
  const log = readLog(input?.log, warnOnConsole);
  const rules: OptionRules<ConnectOptions, CheckedConnectOptions> = {
    cluster: checkClusterName,
    transport: aClientTransport,
    log: () => log,
    timeout: aDuration,
    attemptTimeout: aDuration,
    // The address decides whether TLS is used. The transport checks the contents.
    tls: anObject,
    credential: aString,
  };
  return { ...readOptions('connect', input, rules, { warn: log, only: true }), log };
}

/** The default of the option `log`. */
export function warnOnConsole(line: string): void {
  console.error(`lolraft: ${line}`);
}

/**
 * Creates the Raft client that `connect` uses for an app without shards. It connects at its first call.
 * @throws {InvalidArgumentError} if an address or option is invalid.
 */
export function openClient(addresses: string | readonly string[], options: CheckedConnectOptions): RaftClient {
  return new RaftClient(clientOptions(addresses, options));
}

/** @throws {InvalidArgumentError} if an address or option is invalid. */
export function clientOptions(
  addresses: string | readonly string[],
  options: CheckedConnectOptions,
): RaftClientOptions {
  const { cluster, tls, timeout, attemptTimeout, credential, log } = options;
  if (options.transport !== undefined && tls !== undefined)
    throw new InvalidArgumentError('tls is for the default transport: give it to your own transport instead');
  const plain = options.transport ?? new WsClientTransport(tls === undefined ? {} : { tls });
  const transport = cluster === undefined ? plain : onlyClusterNamed(cluster, plain, credential);
  if (
    typeof addresses !== 'string' &&
    !(Array.isArray(addresses) && addresses.every((each) => typeof each === 'string'))
  )
    throw new InvalidArgumentError('connect needs the address of a node, or a list of them');
  const endpoints: readonly string[] = typeof addresses === 'string' ? [addresses] : addresses;
  for (const endpoint of endpoints) transport.checkAddress?.(endpoint);
  if (tls !== undefined && endpoints.some((endpoint) => endpoint.startsWith('ws:')))
    log('an address begins with ws:, so the option tls does not encrypt its calls and tokens: write wss:');
  return { transport, endpoints, timeout, attemptTimeout, credential };
}
