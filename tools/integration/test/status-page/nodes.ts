import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePortRange, makeDataFolder, ServerProcess, until } from '@lolraft/tool-process-kit';
import { ROOT } from '../support/shell.js';

const bin = (name: string): string => fileURLToPath(new URL(`apps/${name}/bin/${name}.cjs`, ROOT));

function isListening(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
  }).finally(() => socket.destroy());
}

/** The processes n1, n2 and so on, each with a port for Raft and one for HTTP. */
export class Nodes implements AsyncDisposable {
  readonly ids: readonly string[];
  readonly folder = makeDataFolder(undefined, 'status');
  readonly #base: number;
  readonly #scheme: string;
  readonly #processes = new Map<string, ServerProcess>();

  private constructor(count: number, base: number, scheme: string) {
    this.ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    this.#base = base;
    this.#scheme = scheme;
  }

  static async plan(count: number, scheme = 'ws'): Promise<Nodes> {
    return new Nodes(count, await freePortRange(2 * count), scheme);
  }

  port(id: string): number {
    return this.#base + this.ids.indexOf(id);
  }

  httpPort(id: string): number {
    return this.port(id) + this.ids.length;
  }

  address(id: string): string {
    return `${this.#scheme}://127.0.0.1:${this.port(id)}`;
  }

  url(id: string, route = '/status'): string {
    return `http://127.0.0.1:${this.httpPort(id)}${route}`;
  }

  /** Writes a file, and returns its path. */
  file(name: string, content: string): string {
    writeFileSync(path.join(this.folder.path, name), content);
    return path.join(this.folder.path, name);
  }

  process(id: string): ServerProcess {
    const found = this.#processes.get(id);
    if (found === undefined) throw new Error(`${id} has not been started`);
    return found;
  }

  /** Starts a program, and waits until it listens for HTTP. */
  async start(id: string, args: readonly string[], command = process.execPath): Promise<void> {
    const started = await ServerProcess.start(id, command, args, path.join(this.folder.path, `${id}.log`));
    this.#processes.set(id, started);
    await until(() => {
      started.check();
      return isListening(this.httpPort(id));
    }, `${id} listens`);
  }

  async serve(program: 'kvs' | 'lock', flags: readonly string[], ids = this.ids): Promise<void> {
    const members = this.ids.map((id) => `${id}=${this.address(id)}`).join(',');
    const argsOf = (id: string): string[] => [
      ...[bin(program), 'serve', '--id', id, '--members', members, '--http-listen', String(this.httpPort(id))],
      ...['--data-dir', path.join(this.folder.path, id), ...flags],
    ];
    await Promise.all(ids.map((id) => this.start(id, argsOf(id))));
  }

  async run(program: 'kvs' | 'raftctl', id: string, ...args: string[]): Promise<void> {
    await promisify(execFile)(process.execPath, [bin(program), ...args, '--endpoints', this.address(id)]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#processes.values()].map((each) => each.stop('SIGKILL')));
    this.folder.remove();
  }
}
