import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { ProcessCluster, type quickModules, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { RaftClient, WsClientTransport } from 'lolraft';
import { FIXTURES } from './fixtures.js';

const run = promisify(execFile);

/** The members, with the ports of the stored data. Nothing listens on these: see `fixtures/programs/map-ports.cjs`. */
export const MEMBERS = [1, 2, 3].map((i) => ({ id: `n${i}`, port: 14_700 + i }));

/** A command of lol, or a file in `fixtures/programs`. */
export type Program = 'kvs' | 'lock' | 'raftctl' | `${string}.mjs`;

export type NodeStatus = Awaited<ReturnType<RaftClient['status']>>;

export interface ClusterOptions {
  /** The number of members. Default: 3. */
  readonly size?: number;
  /** Whether kvs and raftctl use the certificates in the folder `tls`. */
  readonly tls?: boolean;
}

/** The names in a cluster's folder that a recording keeps. */
const RECORDED = /^(n\d(-former)?|archive|tls|last-token|drawn)$/;

/** Server processes and their clients, in a temporary folder. All run the code of one built checkout. */
export class Cluster implements AsyncDisposable {
  readonly folder: string;
  /** The value of `--members`, with the stored ports. */
  readonly memberList: string;
  readonly checkout: string;
  readonly #hasTls: boolean;
  readonly #variables: readonly string[];
  readonly servers: ProcessCluster;

  private constructor(checkout: string, servers: ProcessCluster, hasTls: boolean) {
    this.#hasTls = hasTls;
    this.checkout = checkout;
    this.servers = servers;
    this.folder = servers.folder;
    const members = MEMBERS.slice(0, servers.nodes.length);
    this.memberList = members.map(({ id }) => `${id}=${this.urlOf(id)}`).join(',');
    const endpoints = members.map(({ id }) => this.urlOf(id)).join(',');
    const ports = Object.fromEntries(members.map(({ id, port }) => [port, servers.node(id).port]));
    this.#variables = [
      // Only npm needs this variable, which slows the start of a process.
      '-u',
      'NODE_EXTRA_CA_CERTS',
      `LOL_PORT_MAP=${JSON.stringify(ports)}`,
      `MEMBERS=${this.memberList}`,
      `LOL_SQLITE=${SQLITE_BINDING}`,
      ...['KVS', 'LOCK', 'RAFTCTL'].flatMap((name) => [`${name}_ENDPOINTS=${endpoints}`, `${name}_TIMEOUT=120000`]),
      ...(hasTls ? ['KVS', 'RAFTCTL'].map((name) => `${name}_TLS_CA=${this.tlsFile('ca.pem')}`) : []),
    ];
    cpSync(path.join(FIXTURES, 'programs'), this.folder, { recursive: true });
  }

  static async create(checkout: string, { size = MEMBERS.length, tls = false }: ClusterOptions = {}): Promise<Cluster> {
    const servers = await new ProcessCluster().add(...MEMBERS.slice(0, size).map(({ id }) => id));
    const url = pathToFileURL(path.join(checkout, 'tools/process-kit/dist/src/index.js'));
    const kit = (await import(url.href)) as { quickModules: typeof quickModules };
    symlinkSync(await kit.quickModules(), path.join(servers.folder, 'node_modules'));
    return new Cluster(checkout, servers, tls);
  }

  /** The URL of a member, with the port of the stored data. */
  urlOf(id: string): string {
    return `${this.#hasTls ? 'wss' : 'ws'}://127.0.0.1:${MEMBERS.find((member) => member.id === id)?.port}`;
  }

  tlsFile(name: string): string {
    return path.join(this.folder, 'tls', name);
  }

  /** Creates the certificate of a node, or without an id the authority. Each lasts about a century. */
  async certify(id?: string): Promise<void> {
    const folder = this.tlsFile('.');
    mkdirSync(folder, { recursive: true });
    const args =
      id === undefined
        ? ['create-ca', '--valid-for', '36500d']
        : ['create-node', id, '--host', '127.0.0.1', '--valid-for', '36000d'];
    await this.run('raftctl', ['cert', ...args, '--dir', folder]);
  }

  /** A path in the cluster's folder, which also holds the fixture programs. */
  file(name: string): string {
    return path.join(this.folder, name);
  }

  /** The status of each running node, without TLS. */
  async statuses(group = 'main'): Promise<NodeStatus[]> {
    const addresses = this.servers.nodes.filter((node) => node.process?.isRunning).map(({ address }) => address);
    await using client = new RaftClient({ transport: new WsClientTransport(), endpoints: addresses, timeout: 120_000 });
    return await Promise.all(addresses.map((address) => client.group(group).status(address)));
  }

  /** The highest commit index of the group `main`. It is read without TLS. */
  async commitIndex(): Promise<number> {
    return Math.max(...(await this.statuses()).map(({ commitIndex }) => commitIndex));
  }

  /** Starts each member, and waits until all are ready. `argsOf` gives its arguments. */
  async start(program: Program, argsOf: (id: string, dataDir: string) => readonly string[]): Promise<void> {
    const tlsOf = (id: string): string[] =>
      this.#hasTls ? ['--tls-cert', this.tlsFile(`${id}.pem`), '--tls-key', this.tlsFile(`${id}.key`)] : [];
    await this.servers.startAll(({ id, dataDir }) => [
      'env',
      ...this.#envArgs(program, [...argsOf(id, dataDir), ...tlsOf(id)]),
    ]);
  }

  /** Runs a client to its end, and returns its standard output. @throws if it fails, or if a server has ended. */
  async run(program: Program, args: readonly string[], input = ''): Promise<string> {
    const running = run('env', this.#envArgs(program, args), { cwd: this.folder });
    if (input === '') running.child.stdin?.destroy();
    else running.child.stdin?.end(input);
    try {
      return (await running).stdout;
    } finally {
      this.servers.check();
    }
  }

  /** Kills the first member and shuts down the others, so that the data covers both a crash and a clean stop. */
  async stop(): Promise<void> {
    await this.servers.kill('n1');
    for (const { id } of this.servers.nodes) await this.servers.terminate(id);
  }

  /** Kills all members at once, so that none can react to the loss of another. */
  async kill(): Promise<void> {
    await Promise.all(this.servers.nodes.map(({ id }) => this.servers.kill(id)));
  }

  /** Writes the data into a `.tgz` file, without lock sockets and the key of the authority. */
  async save(archive: string): Promise<void> {
    const names = readdirSync(this.folder).filter((name) => RECORDED.test(name));
    await run('tar', ['-czf', archive, '--sort=name', '--exclude=ca.key', ...names], { cwd: this.folder });
  }

  async load(archive: string): Promise<void> {
    await run('tar', ['-xzf', archive, '--no-same-owner'], { cwd: this.folder });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.servers[Symbol.asyncDispose]();
  }

  #envArgs(program: Program, args: readonly string[]): string[] {
    const file = program.endsWith('.mjs')
      ? path.join(this.folder, program)
      : path.join(this.checkout, 'apps', program, 'bin', `${program}.cjs`);
    return [...this.#variables, process.execPath, '--require', path.join(this.folder, 'map-ports.cjs'), file, ...args];
  }
}
