import type { Connection, ConnectionOptions, Terminal } from '@lolraft/cli';

/** The environment in which a command runs. */
export interface Context {
  readonly terminal: Terminal;
  /** How a cluster is reached. @throws {InvalidArgumentError} */
  connect(options: ConnectionOptions): Connection;
}
