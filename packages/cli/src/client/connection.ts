import { type ClientTransport, DEFAULT_GROUP } from '@lolraft/raft-core';
import { type Command, Option } from 'commander';
import { AnyClientTransport } from './client-transport.js';
import { commaList } from './input/comma-list.js';
import { fromEnvironment } from './input/environment.js';
import { milliseconds } from './input/numbers.js';
import { readPemFile, readTokenFile } from './input/text-file.js';

/** The options of a command that connects to a cluster. */
export interface ConnectionOptions {
  readonly endpoints: string;
  readonly group: string;
  readonly timeout: string;
  readonly tlsCa?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly token?: string;
  readonly tokenFile?: string;
  /** @internal Milliseconds for which a node may not respond to pings. */
  readonly keepAliveTimeout?: number;
}

/** The options for creating a client. */
export interface Connection {
  readonly transport: ClientTransport;
  readonly endpoints: readonly string[];
  readonly group: string;
  readonly timeout: number;
  /** A bearer token; never printed. */
  readonly credential?: string;
}

/** Adds the options; each is an environment variable too: `--tls-ca` is `PREFIX_TLS_CA`. */
export function addConnectionOptions(command: Command, prefix: string): Command {
  const option = (name: string, flags: string, text: string): Option =>
    fromEnvironment(new Option(flags, text), `${prefix}_${name}`);
  return (
    command
      .addOption(
        option('ENDPOINTS', '--endpoints <list>', 'addresses of some nodes, ws:, wss:, grpc: or grpcs:').default(
          'ws://127.0.0.1:7001',
        ),
      )
      .addOption(option('GROUP', '--group <name>', 'the Raft group').default(DEFAULT_GROUP))
      .addOption(
        option('TIMEOUT', '--timeout <time>', 'how long to wait: milliseconds, or as 500ms, 5s, 2m').default('10000'),
      )
      .addOption(option('TLS_CA', '--tls-ca <file>', 'PEM certificate of the authority that signs those of the nodes'))
      .addOption(option('TLS_CERT', '--tls-cert <file>', 'PEM certificate of this client'))
      .addOption(option('TLS_KEY', '--tls-key <file>', 'PEM key of that certificate'))
      .addOption(option('TOKEN_FILE', '--token-file <file>', `file with the access token (or set ${prefix}_TOKEN)`))
      // Hidden in favour of its environment variable: every user of the machine can read a command line.
      .addOption(option('TOKEN', '--token <token>', 'the access token itself').hideHelp())
  );
}

/** @throws {InvalidArgumentError} */
export function connectionOf(options: ConnectionOptions): Connection {
  const [ca, cert, key] = [options.tlsCa, options.tlsCert, options.tlsKey].map((file) =>
    file === undefined ? undefined : readPemFile(file),
  );
  const fromFile = options.tokenFile === undefined ? undefined : readTokenFile(options.tokenFile);
  const credential = options.token?.trim() ?? fromFile;
  const tls = {
    ...(ca === undefined ? undefined : { ca }),
    ...(cert === undefined ? undefined : { cert }),
    ...(key === undefined ? undefined : { key }),
  };
  return {
    endpoints: commaList(options.endpoints),
    group: options.group,
    timeout: milliseconds(options.timeout, 'timeout'),
    ...(credential === undefined || credential === '' ? undefined : { credential }),
    transport: new AnyClientTransport(Object.keys(tls).length === 0 ? undefined : tls, options.keepAliveTimeout),
  };
}
