import { freePorts, makeDataFolder, ServerProcess, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import path from 'node:path';
import { PROGRAM } from '../../support/program.js';

/** Whether a program is installed. */
export function isInstalled(program: string): boolean {
  return spawnSync(program, ['version'], { env: { ...process.env, ETCDCTL_API: '3' } }).error === undefined;
}

/** Skips a test, or a whole suite from its `before`, if one of these programs is not installed. */
export function skipWithout(context: Mocha.Context, ...programs: readonly string[]): void {
  if (programs.every(isInstalled)) return;
  console.log(`      skipped: ${programs.join(' and ')} must be installed`);
  context.skip();
}

/** Servers that speak etcd's API, each at an address like `127.0.0.1:2379`. */
export interface Served extends AsyncDisposable {
  readonly endpoints: readonly string[];
  readonly processes: readonly ServerProcess[];
  /** Ends one with a signal, and runs it again on its directory. */
  restart(index: number, signal?: 'SIGTERM' | 'SIGKILL'): Promise<void>;
}

interface Launched {
  readonly endpoint: string;
  readonly command: string;
  readonly args: readonly string[];
}

async function serve(
  name: string,
  make: (folder: string) => Promise<readonly Launched[]>,
  ready = (endpoint: string): Promise<CtlResult> => etcdctl([endpoint], ['get', 'x']),
): Promise<Served> {
  const folder = makeDataFolder(undefined, name);
  const launched = await make(folder.path);
  const launch = ({ command, args }: Launched, i: number): Promise<ServerProcess> =>
    ServerProcess.start(`${name} ${String(i)}`, command, [...args], path.join(folder.path, `${String(i)}.log`));
  const processes = await Promise.all(launched.map(launch));
  const served: Served = {
    endpoints: launched.map(({ endpoint }) => endpoint),
    processes,
    async restart(index, signal = 'SIGTERM') {
      await processes[index]?.stop(signal);
      const [again] = launched.slice(index);
      if (again !== undefined) processes[index] = await launch(again, index);
    },
    async [Symbol.asyncDispose]() {
      await Promise.all(processes.map((each) => each.stop('SIGTERM')));
      folder.remove();
    },
  };
  try {
    // Each one has to know a leader.
    for (const endpoint of served.endpoints)
      await until(async () => (await ready(endpoint)).code === 0, `${name} at ${endpoint} serves`);
    return served;
  } catch (error) {
    await served[Symbol.asyncDispose]();
    throw error;
  }
}

/** The index of the node that reports that it leads. @throws if there is none. */
export async function leaderOf({ endpoints }: Served, token?: string): Promise<number> {
  const headers = token === undefined ? {} : { authorization: token };
  for (const [i, endpoint] of endpoints.entries()) {
    const response = await fetch(`http://${endpoint}/v3/maintenance/status`, { method: 'POST', body: '{}', headers });
    const status = (await response.json()) as { leader?: string; header: { member_id: string } };
    if (status.leader === status.header.member_id) return i;
  }
  throw new Error('no node leads');
}

/**
 * How many numbers a client writes in sequence while the leader is killed. The clients in `programs` assume it too.
 */
export const WRITES = 80;

/** A client's report of those writes. */
export interface ClientReport {
  /** The acknowledged numbers. */
  readonly written: readonly number[];
  /** The numbers that the client's watch received. */
  readonly seen: readonly number[];
}

export function expectNothingLost({ written, seen }: ClientReport): void {
  expect(written.length).to.be.at.least(WRITES - 5);
  expect(seen, 'in order, and none twice').to.deep.equal([...new Set(seen)].sort((a, b) => a - b));
  expect(written.filter((n) => !seen.includes(n))).to.deep.equal([]);
}

interface ServeOptions {
  readonly scheme?: string;
  /** Modules that each node loads first. */
  readonly preloads?: readonly URL[];
  /** A request that succeeds once the node serves. */
  readonly ready?: (endpoint: string) => Promise<CtlResult>;
}

export function serveKvs(nodes: number, more: readonly string[] = [], options: ServeOptions = {}): Promise<Served> {
  const { scheme = 'ws', ready, preloads = [] } = options;
  const first = preloads.flatMap(({ href }) => ['--import', href]);
  const make = async (folder: string): Promise<readonly Launched[]> => {
    const ports = await freePorts(2 * nodes);
    const address = (i: number): string => `127.0.0.1:${String(ports[2 * i + 1])}`;
    const members = Array.from({ length: nodes }, (_, i) => `n${String(i)}=${scheme}://${address(i)}`).join();
    return Array.from({ length: nodes }, (_, i) => {
      const endpoint = `127.0.0.1:${String(ports[2 * i])}`;
      const where = ['--data-dir', path.join(folder, String(i)), '--etcd-listen', endpoint];
      const args = [...first, PROGRAM, 'serve', '--id', `n${String(i)}`, '--members', members, ...where, ...more];
      return { endpoint, command: process.execPath, args };
    });
  };
  return serve('kvs-etcd', make, ready);
}

interface EtcdOptions extends ServeOptions {
  /** An existing directory. Default: a new one. */
  readonly dataDir?: string;
  /** By default the one that is installed. */
  readonly program?: string;
}

export function serveEtcd(more: readonly string[] = [], options: EtcdOptions = {}): Promise<Served> {
  const { scheme = 'http', ready, dataDir, program = 'etcd' } = options;
  const make = async (folder: string): Promise<readonly Launched[]> => {
    const [client = 0, peer = 0] = await freePorts(2);
    const endpoint = `127.0.0.1:${String(client)}`;
    const urls = [
      ...['--listen-client-urls', `${scheme}://${endpoint}`, '--advertise-client-urls', `${scheme}://${endpoint}`],
      ...['--listen-peer-urls', `http://127.0.0.1:${String(peer)}`, '--log-level', 'error'],
    ];
    const args = ['--data-dir', dataDir ?? path.join(folder, 'data'), ...urls, ...more];
    return [{ endpoint, command: program, args }];
  };
  return serve('etcd', make, ready);
}

export interface CtlResult {
  readonly code: number | null;
  readonly stdout: string;
  /** The error message, without the client's own log. */
  readonly error: string;
}

/** Runs etcdctl with this text as its standard input. */
export function etcdctl(endpoints: readonly string[], args: readonly string[], input = ''): Promise<CtlResult> {
  return new Promise((resolve, reject) => {
    // It gives up after two to five seconds, which a busy machine may need. `get` reads its timeout only from a flag.
    const timeouts = ['--dial-timeout=60s', '--command-timeout=60s'];
    const env = { ...process.env, ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: endpoints.join() };
    const child = spawn('etcdctl', [...timeouts, ...args], { env });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (text: Buffer) => (stdout += text.toString('latin1')));
    child.stderr.on('data', (text: Buffer) => (stderr += text.toString('latin1')));
    child.once('error', reject);
    child.once('close', (code) => {
      const error = stderr
        .split('\n')
        .filter((line) => line !== '' && !line.startsWith('{'))
        .join('\n');
      resolve({ code, stdout, error });
    });
    // The process may have exited already.
    child.stdin.on('error', () => undefined);
    child.stdin.end(input);
  });
}

/** An etcdctl that runs until it is stopped, such as `watch`. */
export class RunningCtl implements AsyncDisposable {
  stdout = '';
  hasEnded = false;
  readonly #child: ChildProcess;
  readonly #closed: Promise<void>;

  constructor(endpoints: readonly string[], args: readonly string[]) {
    const env = { ...process.env, ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: endpoints.join() };
    const child = spawn('etcdctl', args, { env, stdio: ['pipe', 'pipe', 'inherit'] });
    this.#child = child;
    this.#closed = new Promise<void>((resolve) => child.once('close', () => resolve())).then(() => {
      this.hasEnded = true;
    });
    child.stdout.on('data', (text: Buffer) => (this.stdout += text.toString('latin1')));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill();
    await this.#closed;
  }
}
