import { execFile } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { freePorts, isListening, ServerProcess, until } from '@lolraft/tool-process-kit';

const PROGRAMS = ['helm', 'kubectl', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** Without those that watch over machines, which would miss the kubelets. */
const CONTROLLERS = [
  ...['statefulset', 'deployment', 'replicaset', 'job', 'disruption', 'garbagecollector', 'serviceaccount'],
  ...['root-ca-cert-publisher', 'persistentvolume-binder', 'pvc-protection'],
];

export interface Reply {
  readonly status: number;
  readonly body: string;
}

export async function send(url: string, options: RequestOptions, body?: string): Promise<Reply> {
  const request = url.startsWith('https:') ? httpsRequest : httpRequest;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve).on('error', reject).end(body);
  });
  return { status: response.statusCode ?? 0, body: await text(response) };
}

/** The real API server, controllers and scheduler of Kubernetes, on loopback. */
export class ControlPlane {
  readonly folder: string;
  port = 0;
  readonly #token = randomUUID();
  readonly #servers: ServerProcess[] = [];
  readonly #env: NodeJS.ProcessEnv;

  constructor(folder: string) {
    this.folder = folder;
    // Nothing of the user's own clusters may reach the programs.
    this.#env = { PATH: process.env['PATH'], HOME: folder, KUBECONFIG: `${folder}/kubeconfig` };
  }

  async start(): Promise<void> {
    const { folder } = this;
    const folders = process.env['PATH']?.split(path.delimiter) ?? [];
    const missing = PROGRAMS.filter((name) => !folders.some((each) => existsSync(path.join(each, name))));
    if (missing.length > 0) throw new Error(`install these programs, which are not on the PATH: ${missing.join(', ')}`);
    const [port = 0, ...etcdPorts] = await freePorts(3);
    const [etcd, peers] = etcdPorts.map((each) => `http://127.0.0.1:${each}`);
    this.port = port;
    this.#writeCredentials();
    await this.#serve('etcd', [
      ...[`--listen-client-urls=${etcd}`, `--advertise-client-urls=${etcd}`, `--listen-peer-urls=${peers}`],
      ...[`--initial-advertise-peer-urls=${peers}`, `--initial-cluster=default=${peers}`],
    ]);
    await this.#serve('kube-apiserver', [
      ...[`--etcd-servers=${etcd}`, '--bind-address=127.0.0.1', `--secure-port=${port}`, `--cert-dir=${folder}`],
      ...['--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none', '--service-cluster-ip-range=10.0.0.0/24'],
      ...['--token-auth-file=tokens', '--authorization-mode=RBAC', '--disable-admission-plugins=TaintNodesByCondition'],
      ...['--service-account-issuer=lol', '--service-account-key-file=key', '--service-account-signing-key-file=key'],
    ]);
    await until(async () => {
      for (const server of this.#servers) server.check();
      const listens = existsSync(`${folder}/apiserver.key`) && (await isListening(port));
      return listens && (await this.request('GET', '/readyz')).status === 200;
    }, 'the API server is ready');
    const common = ['--kubeconfig=kubeconfig', '--secure-port=0', '--leader-elect=false'];
    await this.#serve('kube-scheduler', common);
    await this.#serve('kube-controller-manager', [
      ...common,
      ...[`--controllers=${CONTROLLERS.join()}`, '--root-ca-file=apiserver.crt', '--flex-volume-plugin-dir=plugins'],
    ]);
  }

  #writeCredentials(): void {
    const { folder } = this;
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(`${folder}/key`, privateKey.export({ type: 'pkcs1', format: 'pem' }));
    writeFileSync(`${folder}/tokens`, `${this.#token},test,test,system:masters\n`);
    const cluster = { server: `https://127.0.0.1:${this.port}`, 'certificate-authority': `${folder}/apiserver.crt` };
    const config = {
      clusters: [{ name: 'test', cluster }],
      users: [{ name: 'test', user: { token: this.#token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      'current-context': 'test',
    };
    writeFileSync(`${folder}/kubeconfig`, JSON.stringify(config), { mode: 0o600 });
  }

  async #serve(name: string, args: readonly string[]): Promise<void> {
    const options = { cwd: this.folder, env: this.#env };
    this.#servers.unshift(await ServerProcess.start(name, name, args, `${this.folder}/${name}.log`, options));
  }

  request(method: string, route: string, body?: object): Promise<Reply> {
    const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json';
    const headers = { authorization: `Bearer ${this.#token}`, 'content-type': type };
    const options = { method, headers, ca: readFileSync(`${this.folder}/apiserver.crt`) };
    return send(`https://127.0.0.1:${this.port}${route}`, options, body && JSON.stringify(body));
  }

  /** Calls the core API. @throws unless it succeeds. */
  async api<T>(method: string, route: string, body?: object): Promise<T> {
    const reply = await this.request(method, `/api/v1/${route}`, body);
    if (reply.status >= 300) throw new Error(`${method} ${route}: ${reply.body}`);
    return JSON.parse(reply.body) as T;
  }

  async run(program: 'helm' | 'kubectl', ...args: string[]): Promise<string> {
    return (await promisify(execFile)(program, args, { env: this.#env })).stdout;
  }

  async stop(): Promise<void> {
    for (const server of this.#servers) await server.stop('SIGKILL');
  }
}
