import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type Command, LocalCluster, ProcessCluster } from '@lolraft/tool-process-kit';
import { type DeclaredApp, type DeclaredNode, type NodeOptions, start } from 'lolraft';
import { ROWS, type SqlApp, sqlApp } from './app.js';
import { BINDING, ROOT } from './binding.js';

export const run = promisify(execFile);

export function raftctl(...args: string[]): Promise<unknown> {
  return run(process.execPath, [`${ROOT}apps/raftctl/bin/raftctl.cjs`, ...args]);
}

export function failure(promise: Promise<unknown>): Promise<string> {
  return promise.then(() => 'no failure', String);
}

/** Nodes with real sockets and files, in this process or in their own. */
export class Cluster extends LocalCluster {
  /** Whether the nodes of `spawn` log calls. */
  isReleased = false;
  readonly #servers = new ProcessCluster();

  static async of(count: number): Promise<Cluster> {
    const cluster = new Cluster();
    const { nodes } = await cluster.#servers.add(...Array.from({ length: count }, (_, i) => `n${i + 1}`));
    cluster.members = Object.fromEntries(nodes.map(({ id, address }) => [id, address]));
    return cluster;
  }

  override get output(): string {
    return [super.output, ...this.#servers.nodes.map(({ id }) => this.#servers.log(id))].join('\n');
  }

  async start(
    id: string,
    options: Partial<NodeOptions> = {},
    app: DeclaredApp = sqlApp(ROWS),
  ): Promise<DeclaredNode<SqlApp>> {
    await this.stop(id);
    return this.adopt(await start({ ...this.options(id), sqlite: BINDING, app: app as SqlApp, ...options }));
  }

  /**
   * Starts a node in its own process, which `stop` kills.
   * @param command ends with the path of Node.
   * @param migrations see `server.ts`.
   */
  async spawn(
    id: string,
    sqlite = BINDING,
    command: Command = [process.execPath],
    migrations?: Record<string, string>,
    restore?: string,
  ): Promise<void> {
    const server = fileURLToPath(new URL('server.js', import.meta.url));
    const { members, isReleased } = this;
    const options = { id, members, folder: this.path(id), sqlite, migrations, restore, isReleased };
    const child = await this.#servers.launch(id, [...command, server, JSON.stringify(options)]);
    this.adopt({ id, close: () => child.stop('SIGKILL') });
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    await this.#servers[Symbol.asyncDispose]();
  }
}
