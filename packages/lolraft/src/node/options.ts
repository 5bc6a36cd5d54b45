import type { StorageName } from '@lolraft/data-directory';
import { checkOptionNames, REQUIRED, type OptionNames } from '@lolraft/raft-core';
import type { AccessPolicy, TlsOptions } from '@lolraft/transport-ws';

/** The options of `start` that do not depend on the form of the app. */
export interface NodeOptions {
  /** Name of this node: 1 to 63 letters, digits, `-` or `_`. Never use it for another node. */
  readonly id: string;
  /** Name of the cluster: 1 to 63 letters, digits, `-` or `_`. */
  readonly cluster: string;
  /**
   * The first members and their addresses, such as `{ n1: 'ws://10.0.0.1:7001' }`. Give the same to each node, and
   * never change it: with the name, it identifies the cluster. To add, remove or move members later, use `raftctl`.
   */
  readonly members: Readonly<Record<string, string>>;
  /** Folder for the data of this node. Default: `data/CLUSTER/ID`. */
  readonly folder?: string;
  /**
   * What keeps a new folder. Default: `wal`, or `rocksdb` if the system cannot lock the folder for `wal`. An existing folder stays what it is; if this names
   * another storage, it is refused.
   */
  readonly storage?: StorageName;
  /** Address at which others reach this node. Default: the one in `members`. */
  readonly address?: string;
  /**
   * `host:port` to listen on. Default: that of the address. If the address has a name instead of an IP address, the
   * node listens on this port of all interfaces.
   */
  readonly listen?: string;
  /** Set this to true to add the node to a running cluster. It then waits until a member adds it (`raftctl add`). */
  readonly join?: boolean;
  /** Certificates, for `wss:` addresses. */
  readonly tls?: TlsOptions;
  /** Who may call the node. Default: everyone who can reach it. */
  readonly access?: AccessPolicy;
  /** Token that this node sends with its own calls, if there is an access policy. */
  readonly credential?: string;
  /** Whether SIGINT and SIGTERM stop the node cleanly, and then end the process: true. */
  readonly endOnSignals?: boolean;
  /** Called with a message if something keeps the node from working. Default: prints it to standard error. */
  readonly log?: (line: string) => void;
}

const NAMES: OptionNames<NodeOptions & { readonly app: unknown }> = {
  ...{ id: REQUIRED, cluster: REQUIRED, members: REQUIRED, app: REQUIRED },
  ...{ folder: true, storage: true, address: true, listen: true },
  ...{ join: true, tls: true, access: true, credential: true, endOnSignals: true, log: true },
};

/**
 * Checks the names of the options of `start`, with `app` among them. Call it before you read any of them.
 * @throws {InvalidArgumentError}
 */
export function checkStartOptions(options: NodeOptions & { readonly app: unknown }): void {
  checkOptionNames('start', options, NAMES, { only: true });
}

/** The logger of a node: that of the options, or standard error. */
export function logOf({ id, log }: NodeOptions): (line: string) => void {
  return log ?? ((line) => console.error(`${id}: ${line}`));
}
