import { type Command, isListening, ProcessCluster, type ProcessNode, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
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

/** The minor version of an installed program of etcd: 7 for 3.7.1. */
export function minorVersionOf(program: 'etcd' | 'etcdctl' | 'etcdutl'): number {
  const env = { ...process.env, ETCDCTL_API: '3' };
  const { stdout } = spawnSync(program, [program === 'etcd' ? '--version' : 'version'], { env, encoding: 'utf8' });
  const minor = /\b3\.(\d+)\./.exec(stdout)?.[1];
  if (minor === undefined) throw new Error(`${program} printed no version: ${stdout}`);
  return Number(minor);
}

const endpointOf = ({ httpPort }: ProcessNode): string => `127.0.0.1:${httpPort}`;

/** The servers n0, n1 and so on, which speak etcd's API. */
export class Served extends ProcessCluster {
  constructor(scheme?: string) {
    // An etcdctl that finds the port closed waits a second before it dials again.
    super({ scheme, isReady: ({ httpPort }) => isListening(httpPort) });
  }

  /** Addresses like `127.0.0.1:2379`. */
  get endpoints(): readonly string[] {
    return this.nodes.map(endpointOf);
  }

  /** Starts all servers, and waits until `ready` succeeds at each, which needs a leader. */
  async serve(
    commandOf: (node: ProcessNode) => Command,
    ready = (endpoint: string): Promise<CtlResult> => etcdctl([endpoint], ['get', 'x']),
  ): Promise<this> {
    return this.startAll(commandOf, () => this.untilServing(ready));
  }

  /** Waits until `ready` succeeds at each server. @throws with the servers' output, at once if one ends by itself. */
  async untilServing(ready: (endpoint: string) => Promise<CtlResult>): Promise<void> {
    for (const node of this.nodes) {
      const endpoint = endpointOf(node);
      let last: CtlResult | undefined;
      await until(
        async () => {
          this.check();
          last = await ready(endpoint);
          return last.code === 0;
        },
        () => `${node.id} serves at ${endpoint}. The last error of etcdctl: ${last?.error}\n${this.logTails}`,
      );
    }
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

export async function serveKvs(
  nodes: number,
  more: readonly string[] = [],
  options: ServeOptions = {},
): Promise<Served> {
  const { scheme, ready, preloads = [] } = options;
  const served = await new Served(scheme).add(...Array.from({ length: nodes }, (_, i) => `n${i}`));
  return served.serve((node) => {
    const [program, ...args] = served.serveCommand(PROGRAM, node.id, '--etcd-listen', endpointOf(node), ...more);
    return [program, ...preloads.flatMap(({ href }) => ['--import', href]), ...args];
  }, ready);
}

interface EtcdOptions extends ServeOptions {
  /** An existing directory. Default: a new one. */
  readonly dataDir?: string;
  /** The etcd executable. Default: the installed one. */
  readonly program?: string;
}

export async function serveEtcd(more: readonly string[] = [], options: EtcdOptions = {}): Promise<Served> {
  const { scheme = 'http', ready, dataDir, program = 'etcd' } = options;
  const served = await new Served('http').add('n0');
  return served.serve((node) => {
    const url = `${scheme}://${endpointOf(node)}`;
    const urls = ['--listen-client-urls', url, '--advertise-client-urls', url, '--listen-peer-urls', node.address];
    // etcd is only the reference, so it need not spend time on hashes and syncs.
    const quick = ['--bcrypt-cost', '4', '--unsafe-no-fsync'];
    return [program, '--data-dir', dataDir ?? node.dataDir, ...urls, ...quick, '--log-level', 'error', ...more];
  }, ready);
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
    // etcdctl gives up after two to five seconds, which a busy machine may need. `get` reads its timeout only from a
    // flag.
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
