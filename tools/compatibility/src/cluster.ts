import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePorts, ServerProcess } from '@lolraft/tool-process-kit';
import { FIXTURES } from './fixtures.js';

const run = promisify(execFile);

/** The ports are those in the stored data. Nothing listens on them: see `fixtures/programs/map-ports.cjs`. */
export const MEMBERS = [1, 2, 3].map((i) => ({ id: `n${i}`, port: 14_700 + i, url: `ws://127.0.0.1:${14_700 + i}` }));
export const MEMBER_LIST = MEMBERS.map(({ id, url }) => `${id}=${url}`).join(',');

/** A command of lol, or a file in `fixtures/programs`. */
export type Program = 'kvs' | 'lock' | 'raftctl' | 'bank.mjs' | 'stock.mjs';

/** Three server processes and their clients, in a temporary folder. All run the code of one built checkout. */
export class Cluster implements AsyncDisposable {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'lol-compatibility-'));
  readonly #checkout: string;
  readonly #variables: readonly string[];
  readonly #servers: ServerProcess[] = [];

  private constructor(checkout: string, ports: readonly number[]) {
    this.#checkout = checkout;
    const endpoints = MEMBERS.map(({ url }) => url).join(',');
    this.#variables = [
      `LOL_PORT_MAP=${JSON.stringify(Object.fromEntries(MEMBERS.map(({ port }, i) => [port, ports[i]])))}`,
      `MEMBERS=${MEMBER_LIST}`,
      ...['KVS', 'LOCK', 'RAFTCTL'].flatMap((name) => [`${name}_ENDPOINTS=${endpoints}`, `${name}_TIMEOUT=120000`]),
    ];
    cpSync(path.join(FIXTURES, 'programs'), this.folder, { recursive: true });
    symlinkSync(path.join(checkout, 'node_modules'), path.join(this.folder, 'node_modules'));
  }

  static async create(checkout: string): Promise<Cluster> {
    return new Cluster(checkout, await freePorts(MEMBERS.length));
  }

  /** Starts each member. `argsOf` gives its arguments. */
  async start(program: Program, argsOf: (id: string, dataDir: string) => readonly string[]): Promise<void> {
    for (const { id } of MEMBERS) {
      const args = this.#envArgs(program, argsOf(id, path.join(this.folder, id)));
      this.#servers.push(await ServerProcess.start(id, 'env', args, path.join(this.folder, `${id}.log`)));
    }
  }

  /** Runs a client to its end, and returns its standard output. @throws if it fails, or if a server has ended. */
  async run(program: Program, args: readonly string[], input = ''): Promise<string> {
    const running = run('env', this.#envArgs(program, args), { cwd: this.folder });
    if (input === '') running.child.stdin?.destroy();
    else running.child.stdin?.end(input);
    try {
      return (await running).stdout;
    } finally {
      for (const server of this.#servers) server.check();
    }
  }

  /** Kills the first member and shuts down the others, so that the data covers both a crash and a clean stop. */
  async stop(): Promise<void> {
    for (const [i, server] of this.#servers.entries()) await server.stop(i === 0 ? 'SIGKILL' : 'SIGTERM');
  }

  /** Writes the data directories, without their lock sockets, into a `.tgz` file. */
  async save(archive: string): Promise<void> {
    await run('tar', ['-czf', archive, '--sort=name', ...MEMBERS.map(({ id }) => id)], { cwd: this.folder });
  }

  async load(archive: string): Promise<void> {
    await run('tar', ['-xzf', archive, '--no-same-owner'], { cwd: this.folder });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.stop('SIGKILL')));
    rmSync(this.folder, { recursive: true, force: true });
  }

  #envArgs(program: Program, args: readonly string[]): string[] {
    const file = program.endsWith('.mjs')
      ? path.join(this.folder, program)
      : path.join(this.#checkout, 'apps', program, 'bin', `${program}.cjs`);
    return [...this.#variables, process.execPath, '--require', path.join(this.folder, 'map-ports.cjs'), file, ...args];
  }
}
