import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePorts, until } from '@lolraft/tool-process-kit';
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
export class Cluster implements AsyncDisposable {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
  readonly members: Record<string, string> = {};
  output = '';
  readonly #stops = new Map<string, () => Promise<unknown>>();

  static async of(count: number): Promise<Cluster> {
    const cluster = new Cluster();
    for (const [i, port] of (await freePorts(count)).entries()) cluster.members[`n${i + 1}`] = `ws://127.0.0.1:${port}`;
    return cluster;
  }

  path(id: string, ...names: string[]): string {
    return path.join(this.folder, id, ...names);
  }

  async start(
    id: string,
    options: Partial<NodeOptions> = {},
    app: DeclaredApp = sqlApp(ROWS),
  ): Promise<DeclaredNode<SqlApp>> {
    await this.stop(id);
    const log = (line: string): void => void (this.output += `${line}\n`);
    const node = await start({ ...this.#options(id), log, endOnSignals: false, app: app as SqlApp, ...options });
    this.#stops.set(id, () => node.close());
    return node;
  }

  /** `stop` kills such a node. @param command ends with the path of Node. */
  spawn(id: string, sqlite = BINDING, [program = '', ...args]: readonly string[] = [process.execPath]): ChildProcess {
    const server = fileURLToPath(new URL('server.js', import.meta.url));
    const child = spawn(program, [...args, server, JSON.stringify({ ...this.#options(id), sqlite })]);
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (this.output += String(chunk)));
    const exit = once(child, 'exit');
    this.#stops.set(id, () => {
      child.kill('SIGKILL');
      return exit;
    });
    return child;
  }

  async stop(id: string): Promise<void> {
    await this.#stops.get(id)?.();
    this.#stops.delete(id);
  }

  async prints(pattern: RegExp): Promise<void> {
    await until(
      () => pattern.test(this.output),
      () => `${String(pattern)} is in: ${this.output}`,
    );
  }

  #options(id: string): Omit<NodeOptions, 'cluster'> {
    return { id, members: this.members, folder: this.path(id), sqlite: BINDING };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#stops.keys()].map((id) => this.stop(id)));
    rmSync(this.folder, { recursive: true });
  }
}
