// Three processes of one kind of service, set up as for production, and all views of their health.
import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { changedProgram, type Command, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { type Connection, type Kind, type KindName, KINDS, SHARDS } from '../runbooks/kinds.js';
import { reword } from '../support/reword.js';

export const IDS = ['n1', 'n2', 'n3'];
const DAYS = 100;

const programs = new Map<string, Promise<string>>();
/** Every program has other wording than lol has, so no result can depend on a message. */
function program(name: string): Promise<string> {
  const main = name === 'app' ? '../runbooks/app-main.js' : `../../../../../apps/${name}/dist/src/main.js`;
  if (!programs.has(name)) programs.set(name, changedProgram(new URL(main, import.meta.url), reword));
  return programs.get(name)!;
}

/** Joins the parts of a problem into a key, such as `error/down/n3`. */
export const keyOf = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join('/');
export const distinct = (keys: Iterable<string>): string[] => [...new Set(keys)].sort();

function problemsIn(text: string, pattern: RegExp): string[] {
  const found = [...text.matchAll(pattern)].map(({ groups = {} }) => groups);
  return distinct(found.map(({ severity, kind, subject }) => keyOf(severity, kind, subject)));
}

const SERIES = /^lol_problems\{kind="(?<kind>\w+)",severity="(?<severity>\w+)",subject="(?<subject>\w*)"\} [1-9]/gm;
export const metricProblems = (scrape: string): string[] => problemsIn(scrape, SERIES);

export class Service {
  readonly cluster = new ProcessCluster({ scheme: 'wss' });
  readonly kind: KindName;
  readonly #authority = new Authority('cluster', DAYS);
  /** Where the log of each node's current process begins. */
  readonly #logStarts = new Map<string, number>();
  #token = '';

  constructor(kind: KindName) {
    this.kind = kind;
  }

  path(name: string): string {
    return path.join(this.cluster.folder, name);
  }

  async bootstrap(): Promise<void> {
    await this.cluster.add(...IDS);
    mkdirSync(this.path('archive'));
    this.cluster.file('ca.pem', this.#authority.cert);
    const token = ['token', 'create', 'ops', '--role', 'admin', '--expires', '90d', '--append', this.path('access')];
    this.#token = (await this.#run(token)).out.trim();
    this.cluster.file('ops.token', this.#token);
    for (const id of IDS) this.issue(id);
    await Promise.all(IDS.map((id) => this.restart(id)));
    const { code, err } = await this.raftctl('init', '--timeout', '100s');
    expect(code, err).to.equal(0);
    for (const id of IDS) this.#logStarts.set(id, this.cluster.log(id).length);
  }

  get connection(): Connection {
    const transport = new WsClientTransport({ tls: { ca: this.#authority.cert } });
    return { transport, endpoints: this.cluster.addresses, credential: this.#token };
  }

  issue(id: string, days = DAYS): void {
    for (const [part, pem] of Object.entries(this.#authority.issue(id, days))) this.cluster.file(`${id}.${part}`, pem);
  }

  /** Resolves when the new process is live. @param preload A script that runs before the program. */
  async restart(id: string, changed: Record<string, string> = {}, preload = ''): Promise<void> {
    const { cluster } = this;
    const { hasShards, env } = KINDS[this.kind] as Kind;
    const name = this.kind.split(' ')[0]!;
    const settings = {
      ID: id,
      MEMBERS: cluster.members,
      DATA_DIR: cluster.node(id).dataDir,
      BOOTSTRAP: 'manual',
      HTTP_LISTEN: cluster.node(id).httpPort,
      HTTP_TLS: 'off',
      STATUS_PAGE: true,
      TLS_CA: this.path('ca.pem'),
      TLS_CERT: this.path(`${id}.cert`),
      TLS_KEY: this.path(`${id}.key`),
      ACCESS_FILE: this.path('access'),
      BACKUP_TO: this.path('archive'),
      ...(hasShards && { SHARDS }),
      ...changed,
    };
    const command: Command = [
      'env',
      ...Object.entries(settings).map(([key, value]) => `${name.toUpperCase()}_${key}=${value}`),
      ...Object.entries(env ?? {}).map((entry) => entry.join('=')),
      ...[process.execPath, '--require', cluster.file(`${id}.cjs`, preload), await program(name), 'serve'],
    ];
    await cluster.terminate(id);
    this.#logStarts.set(id, cluster.log(id).length);
    const started = await cluster.launch(id, command);
    await until(() => {
      started.check();
      return this.get(id, 'livez').then(
        ({ ok }) => ok,
        () => false,
      );
    }, `${id} is live`);
  }

  get running(): string[] {
    return IDS.filter((id) => this.cluster.node(id).process?.isRunning);
  }

  raftctl(...args: string[]) {
    const files = ['--tls-ca', this.path('ca.pem'), '--token-file', this.path('ops.token')];
    return this.#run([...args, '--endpoints', this.cluster.addresses.join(), ...files]);
  }

  async #run(args: string[]): Promise<{ code: unknown; out: string; err: string }> {
    const raftctl = await program('raftctl');
    return new Promise((resolve) => {
      execFile(process.execPath, [raftctl, ...args], (error, out, err) =>
        resolve({ code: error ? error.code : 0, out, err }),
      );
    });
  }

  async get(id: string, route: string): Promise<{ ok: boolean; body: string }> {
    const response = await fetch(`http://127.0.0.1:${this.cluster.node(id).httpPort}/${route}`);
    return { ok: response.ok, body: await response.text() };
  }

  /** The problems that a node has logged, and whose end it has not. */
  logged(id: string): string[] {
    const open = new Set<string>();
    for (const line of this.cluster.log(id).slice(this.#logStarts.get(id)).split('\n')) {
      const [, kind, severity, subject] = /kind\W+(\w+)\W+severity\W+(\w+)(?:\W+subject\W+(\w+))?/.exec(line) ?? [];
      if (kind !== undefined) open[line.includes('problem ended') ? 'delete' : 'add'](keyOf(severity, kind, subject));
      // A node says in a line of its own what it waits for. The rewording leaves its command as it is.
      if (kind === undefined && line.includes('raftctl init')) open.add(keyOf('error', 'waiting', id));
    }
    return distinct(open);
  }

  /** What a node shows without a token. The page merges the problems of several nodes, so it has no subjects. */
  async views(id: string) {
    const read = async (route: string, pattern: RegExp) => problemsIn((await this.get(id, route)).body, pattern);
    return {
      log: this.logged(id),
      metric: await read('metrics', SERIES),
      readyz: await read(
        'readyz?verbose',
        /^\[!\](?<severity>error|warning|unknown)\/(?<kind>\w+)\/?(?<subject>\w*)/gm,
      ),
      page: await read('status', /data-kind="(?<kind>\w+)">\s*<span class="badge (?<severity>\w+)/g),
    };
  }
}
