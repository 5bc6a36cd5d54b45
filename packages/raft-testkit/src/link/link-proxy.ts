import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { checkOptionNames } from '@lolraft/raft-core/internal';
import { type ProxiedConnection, proxyConnection } from './proxied-connection.js';
import type { LinkDirection, LinkShape } from './shape.js';

const LOOPBACK = '127.0.0.1';
const SHAPE = { roundTrip: true, rate: true, dialDelay: true } as const;
const MAX_DELAY_MS = 3_600_000;
const ADDRESS = /^([a-z][\w+.-]*:\/\/)?(?:\[([\da-f:.]+)\]|([\w.-]+)):(\d{1,5})(\/.*)?$/i;

export interface LinkProxyOptions extends Partial<LinkShape> {
  /** The port to listen on. Default: a free one. */
  readonly port?: number;
  /** Receives the bytes of the side that dials before they are forwarded, and may hold or cut their connection. */
  readonly onUpload?: (bytes: Uint8Array, connection: ProxiedConnection) => void;
}

/**
 * A TCP proxy on the loopback interface that behaves like a long or slow link. It loses no bytes, and has no slow
 * start.
 *
 * ```ts
 * const link = await LinkProxy.start('ws://127.0.0.1:7001', { roundTrip: 150, rate: 12_500_000 });
 * const connection = await new WsClientTransport().connect(link.address);
 * ```
 */
export class LinkProxy {
  readonly #server: Server = createServer({ noDelay: true, allowHalfOpen: true, pauseOnConnect: true });
  readonly #open = new Set<ProxiedConnection>();
  readonly #bytes = { up: 0, down: 0 };
  #shape: LinkShape = { roundTrip: 0, rate: Infinity, dialDelay: 0 };
  #connections = 0;
  #port = 0;
  #address = '';

  private constructor(shape: Partial<LinkShape>) {
    this.set(shape);
  }

  /**
   * @param target `HOST:PORT`, with or without a scheme and a path. Nothing needs to listen there yet.
   * @throws {InvalidArgumentError}
   */
  static async start(target: string, options: LinkProxyOptions = {}): Promise<LinkProxy> {
    checkOptionNames('LinkProxy.start', options, { ...SHAPE, port: true, onUpload: true });
    const [, scheme = '', ipv6, host = ipv6, digits, path = ''] = ADDRESS.exec(target) ?? [];
    const port = Number(digits);
    if (host === undefined || port < 1 || port > 65_535) {
      throw new InvalidArgumentError('the target of a link must be an address such as ws://127.0.0.1:7001');
    }
    const { port: _port, onUpload: _onUpload, ...shape } = options;
    const proxy = new LinkProxy(shape);
    proxy.#server.on('connection', (socket) => proxy.#accept(socket, { host, port }, options));
    await once(proxy.#server.listen(options.port ?? 0, LOOPBACK), 'listening');
    proxy.#port = (proxy.#server.address() as AddressInfo).port;
    proxy.#address = `${scheme}${LOOPBACK}:${proxy.#port}${path}`;
    return proxy;
  }

  /** The target's address, with the host and port of the proxy. */
  get address(): string {
    return this.#address;
  }

  get port(): number {
    return this.#port;
  }

  /** The number of connections accepted so far. */
  get connections(): number {
    return this.#connections;
  }

  /** The connections of which at least one end is open. */
  get open(): readonly ProxiedConnection[] {
    return [...this.#open];
  }

  /** The bytes delivered so far, by all connections. */
  get bytes(): Readonly<Record<LinkDirection, number>> {
    return { ...this.#bytes };
  }

  /** Changes the named properties, also for open connections. @throws {InvalidArgumentError} */
  set(change: Partial<LinkShape>): void {
    checkOptionNames('LinkProxy.set', change, SHAPE);
    const { roundTrip = this.#shape.roundTrip, rate = this.#shape.rate, dialDelay = this.#shape.dialDelay } = change;
    for (const [name, delay] of Object.entries({ roundTrip, dialDelay })) {
      if (!Number.isFinite(delay) || delay < 0 || delay > MAX_DELAY_MS) {
        throw new InvalidArgumentError(`${name} must be from 0 to ${MAX_DELAY_MS} milliseconds`);
      }
    }
    if (!(rate >= 1)) throw new InvalidArgumentError('rate must be at least 1 byte per second');
    this.#shape = { roundTrip, rate, dialDelay };
  }

  /** Closes all open connections. New connections still work. */
  cut(): void {
    for (const connection of this.#open) connection.cut();
  }

  /** Holds both directions of all open connections, like a partition. New connections still work. */
  freeze(): void {
    for (const connection of this.#open) {
      connection.hold('up', true);
      connection.hold('down', true);
    }
  }

  /** Cuts all connections and frees the port. A repeated call is harmless. */
  async close(): Promise<void> {
    this.cut();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #accept(socket: Socket, target: { host: string; port: number }, { onUpload }: LinkProxyOptions): void {
    const connection: ProxiedConnection = proxyConnection(socket, {
      target,
      shape: () => this.#shape,
      onUpload: (bytes) => onUpload?.(bytes, connection),
      onDelivered: (direction, bytes) => {
        this.#bytes[direction] += bytes;
      },
      onClose: () => this.#open.delete(connection),
    });
    this.#connections++;
    this.#open.add(connection);
  }
}
