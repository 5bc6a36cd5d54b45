import { execFile } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { ProcessCluster, quickModules, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { FIXTURES, ROOT } from './fixtures.js';

const run = promisify(execFile);

/** The ports are those in the stored data. Nothing listens on them: see `fixtures/programs/map-ports.cjs`. */
export const MEMBERS = [1, 2, 3].map((i) => ({ id: `n${i}`, port: 14_700 + i, url: `ws://127.0.0.1:${14_700 + i}` }));

/** A command of lol, or a file in `fixtures/programs`. */
export type Program = 'kvs' | 'lock' | 'raftctl' | `${string}.mjs`;

/** Server processes and their clients, in a temporary folder. All run the code of one built checkout. */
export class Cluster implements AsyncDisposable {
  readonly folder: string;
  /** The value of `--members`, with the stored ports. */
  readonly memberList: string;
  readonly #checkout: string;
  readonly #variables: readonly string[];
  readonly #servers: ProcessCluster;

  private constructor(checkout: string, servers: ProcessCluster) {
    this.#checkout = checkout;
    this.#servers = servers;
    this.folder = servers.folder;
    const members = MEMBERS.slice(0, servers.nodes.length);
    this.memberList = members.map(({ id, url }) => `${id}=${url}`).join(',');
    const endpoints = members.map(({ url }) => url).join(',');
    const ports = Object.fromEntries(members.map(({ id, port }) => [port, servers.node(id).port]));
    this.#variables = [
      `LOL_PORT_MAP=${JSON.stringify(ports)}`,
      `MEMBERS=${this.memberList}`,
      `LOL_SQLITE=${SQLITE_BINDING}`,
      ...['KVS', 'LOCK', 'RAFTCTL'].flatMap((name) => [`${name}_ENDPOINTS=${endpoints}`, `${name}_TIMEOUT=120000`]),
    ];
    cpSync(path.join(FIXTURES, 'programs'), this.folder, { recursive: true });
  }

  static async create(checkout: string, size = MEMBERS.length): Promise<Cluster> {
    const servers = await new ProcessCluster().add(...MEMBERS.slice(0, size).map(({ id }) => id));
    const modules = checkout === ROOT ? await quickModules() : path.join(checkout, 'node_modules');
    symlinkSync(modules, path.join(servers.folder, 'node_modules'));
    return new Cluster(checkout, servers);
  }

  /** Starts each member, and waits until all are ready. `argsOf` gives its arguments. */
  async start(program: Program, argsOf: (id: string, dataDir: string) => readonly string[]): Promise<void> {
    await this.#servers.startAll(({ id, dataDir }) => ['env', ...this.#envArgs(program, argsOf(id, dataDir))]);
  }

  /** Runs a client to its end, and returns its standard output. @throws if it fails, or if a server has ended. */
  async run(program: Program, args: readonly string[], input = ''): Promise<string> {
    const running = run('env', this.#envArgs(program, args), { cwd: this.folder });
    if (input === '') running.child.stdin?.destroy();
    else running.child.stdin?.end(input);
    try {
      return (await running).stdout;
    } finally {
      this.#servers.check();
    }
  }

  /** Kills the first member and shuts down the others, so that the data covers both a crash and a clean stop. */
  async stop(): Promise<void> {
    await this.#servers.kill('n1');
    for (const { id } of this.#servers.nodes) await this.#servers.terminate(id);
  }

  /** Writes the data directories, without their lock sockets, into a `.tgz` file. */
  async save(archive: string): Promise<void> {
    await run('tar', ['-czf', archive, '--sort=name', ...MEMBERS.map(({ id }) => id)], { cwd: this.folder });
  }

  async load(archive: string): Promise<void> {
    await run('tar', ['-xzf', archive, '--no-same-owner'], { cwd: this.folder });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#servers[Symbol.asyncDispose]();
  }

  #envArgs(program: Program, args: readonly string[]): string[] {
    const file = program.endsWith('.mjs')
      ? path.join(this.folder, program)
      : path.join(this.#checkout, 'apps', program, 'bin', `${program}.cjs`);
    return [...this.#variables, process.execPath, '--require', path.join(this.folder, 'map-ports.cjs'), file, ...args];
  }
}
