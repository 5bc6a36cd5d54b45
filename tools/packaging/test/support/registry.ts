import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type OutgoingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

/** A registry's metadata for a package. */
interface Packument {
  readonly name: string;
  readonly versions: Readonly<Record<string, { readonly dist: { readonly tarball: string } }>>;
}
interface Publication extends Packument {
  readonly _attachments: Readonly<Record<string, { readonly data: string }>>;
}
type Response = [status: number, body: string | Uint8Array, headers?: OutgoingHttpHeaders];

/** Some package managers refuse a version that is only hours old. */
const PUBLISHED_AT = '2020-01-01T00:00:00.000Z';

/** A registry on loopback that stores what is published to it. Downloads of other packages go to npm's registry. */
export class Registry implements AsyncDisposable {
  readonly url: string;
  /** The paths of all requests, in their order. */
  readonly requests: string[] = [];
  readonly #server: Server;
  readonly #upstream = execFileSync('npm', ['config', 'get', 'registry', '--no-workspaces'], { encoding: 'utf8' });
  readonly #packuments = new Map<string, object>();
  /** By their paths. */
  readonly #tarballs = new Map<string, Uint8Array>();

  private constructor(server: Server) {
    this.#server = server;
    this.url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`;
  }

  static async start(): Promise<Registry> {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const registry = new Registry(server);
    server.on('request', (request, response) => {
      registry.#respond(request).then(
        ([status, body, headers]) => response.writeHead(status, headers).end(body),
        (error: unknown) => response.writeHead(500).end(String(error)),
      );
    });
    return registry;
  }

  get published(): string[] {
    return [...this.#packuments.keys()];
  }

  async #respond(request: IncomingMessage): Promise<Response> {
    const { pathname } = new URL(request.url ?? '/', this.url);
    const path = decodeURIComponent(pathname);
    this.requests.push(path);
    if (request.method === 'PUT') return this.#store((await json(request)) as Publication);
    const packument = this.#packuments.get(path.slice(1));
    if (packument !== undefined) return [200, JSON.stringify(packument), { 'content-type': 'application/json' }];
    const tarball = this.#tarballs.get(path);
    if (tarball !== undefined) return [200, tarball];
    // Only downloads leave this machine, and never those of a name of ours.
    if (request.method !== 'GET' || /^\/@?lol/.test(path)) return [404, '{ "error": "not found" }'];
    return [302, '', { location: this.#upstream.trim().replace(/\/$/, '') + pathname }];
  }

  #store({ _attachments: attachments, ...packument }: Publication): Response {
    const [tarball] = Object.values(attachments);
    const [entry] = Object.entries(packument.versions);
    if (tarball === undefined || entry === undefined) return [400, '{ "error": "a version and its tarball" }'];
    const [version, { dist }] = entry;
    // As in the public registry, the name of the file has no scope.
    const path = `/${packument.name}/-/${packument.name.replace(/^@.*\//, '')}-${version}.tgz`;
    Object.assign(dist, { tarball: new URL(path, this.url).href });
    this.#packuments.set(packument.name, { ...packument, time: { [version]: PUBLISHED_AT } });
    this.#tarballs.set(path, Buffer.from(tarball.data, 'base64'));
    return [201, '{ "ok": true }'];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.#server.closeAllConnections();
    await closed;
  }
}
