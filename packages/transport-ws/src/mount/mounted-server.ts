import type { ListenerContext, TlsOptions } from '@lolraft/transport-kit';
import { securityOf } from '@lolraft/transport-kit/internal';
import type { IncomingMessage } from 'node:http';
import type { Server, Socket } from 'node:net';
import type { UpgradeEvents, UpgradeSource } from '../upgrade-source.js';
import { CertificateTrust } from './certificate-trust.js';
import { divertUpgrades } from './divert-upgrades.js';
import { hasMissedRenewal } from './renew-server.js';
import { NEEDS_TCP } from './server-options.js';
import { claimAmongWorkers } from './worker-claim.js';

const NOT_RENEWED =
  "the transport has a new certificate, but `server` keeps its own, as with a `pfx`: renew that by the server's " +
  '`setSecureContext`';

export interface Mount {
  readonly server: Server;
  /** Where others reach the node. */
  readonly advertise: string;
}

/** The user's server. A connection is the user's until it requests an upgrade to lol's path. */
export class MountedServer implements UpgradeSource {
  readonly #server: Server;
  readonly #advertise: string;
  readonly #context: ListenerContext;
  readonly #events: UpgradeEvents;
  /** One promise for each open connection of the transport, which resolves when the connection closes. */
  readonly #ends = new Set<Promise<unknown>>();
  #tls: TlsOptions | undefined;
  #trust: CertificateTrust | undefined;
  #listenTimer: NodeJS.Timeout | undefined;
  #unmount: (() => void) | undefined;
  #unwatch: (() => void) | undefined;
  #claim: Server | undefined;
  #isClosed = false;

  constructor({ server, advertise }: Mount, context: ListenerContext, events: UpgradeEvents) {
    this.#server = server;
    this.#advertise = advertise;
    this.#context = context;
    this.#events = events;
    this.#tls = context.tls;
    this.#trust = context.tls && new CertificateTrust(context.tls);
  }

  /**
   * Mounts the transport without waiting for the server, whose user may listen only once the node has started.
   * @returns 0, since a mounted transport always advertises its address.
   * @throws {UnavailableError} if another worker of `node:cluster` serves that address.
   */
  async listen(): Promise<number> {
    this.#claim = await claimAmongWorkers(this.#advertise, (text) => this.#context.onRefused(text, 'listener'));
    if (this.#isClosed) {
      this.#claim?.close();
      return 0;
    }
    this.#unmount = divertUpgrades(this.#server, (request, socket, head) => this.#onUpgrade(request, socket, head));
    if (this.#context.tls !== undefined) this.#unwatch = this.#context.watchTls?.(this.#server);
    this.#listenTimer = setTimeout(() => {
      if (!this.#server.listening) this.#context.onRefused('`server` does not listen: call its `listen`', 'listener');
    }, this.#context.timings.handshakeTimeout).unref();
    return 0;
  }

  #onUpgrade(request: IncomingMessage, socket: Socket, head: Buffer): void {
    // The socket's `close` event may have passed, and then nothing would release the socket.
    if (socket.destroyed) return;
    const ended = new Promise((resolve) => socket.once('close', resolve));
    this.#ends.add(ended);
    void ended.then(() => this.#ends.delete(ended));
    this.#events.onConnection(socket);
    this.#events.onUpgrade(request, socket, head, this.#refusalOf(socket));
  }

  /** The server may listen beyond loopback although the transport advertises loopback, so each socket is checked. */
  #refusalOf(socket: Socket): string | undefined {
    const { remoteAddress } = socket;
    if (remoteAddress === undefined) return NEEDS_TCP;
    return this.#trust?.apply(socket) ?? this.#context.remoteProblem?.(remoteAddress, securityOf(socket));
  }

  reload(tls: TlsOptions): void {
    this.#trust = new CertificateTrust(tls);
    if (this.#tls !== undefined && hasMissedRenewal(this.#server, this.#tls, tls))
      this.#context.onRefused(NOT_RENEWED, 'listener');
    this.#tls = tls;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#claim?.close();
    clearTimeout(this.#listenTimer);
    this.#unmount?.();
    this.#unwatch?.();
    await Promise.all(this.#ends);
  }
}
