import type { Server, Socket } from 'node:net';
import type { ChannelSecurity } from '../connection/channel.js';
import { remoteOf } from '../connection/remote.js';
import { type ClientTlsOptions, pemText, securityOf } from './tls.js';

/** A connection ends this much before its certificate, so that no call on it is refused as unauthenticated. */
const END_MARGIN_MS = 100;
const MIN_PAUSE_MS = 100;
const FIRST_PAUSE_MS = 1_000;
/** Timers stand still while a machine sleeps, and its date may be set. */
const MAX_TIMER_MS = 60_000;

/** Calls back at a date, in milliseconds since 1970. Returns the function that cancels that. */
function atDate(date: number, callback: () => void): () => void {
  const wait = (): NodeJS.Timeout => setTimeout(check, Math.max(1, Math.min(date - Date.now(), MAX_TIMER_MS))).unref();
  const check = (): void => {
    if (Date.now() >= date) callback();
    else timer = wait();
  };
  let timer = wait();
  return () => clearTimeout(timer);
}

/** A `Channel`, or a socket. */
interface Secured {
  readonly security: Pick<ChannelSecurity, 'expires' | 'remote'> | undefined;
  readonly ended: Promise<unknown>;
}

/** Calls `end` if the connection is still open when a certificate of either side expires. */
export function endAtExpiry({ security, ended }: Secured, end: () => void): void {
  if (security?.expires !== undefined) void ended.then(atDate(security.expires - END_MARGIN_MS, end));
}

/**
 * Says when the TLS connections of a client or server are to be replaced, since a connection keeps the certificates of
 * its handshake. That is after a reload, and when half of the time until their expiry has passed: the other side may
 * have reloaded, and cannot say so.
 *
 * A connection has the certificates of the moment when it was dialled or accepted, however late its handshake ends. So
 * a dialler passes the `generation` of that moment to `add`, and a server is passed to `watch`.
 */
export class Renewals {
  /** The number of reloads that have changed a certificate. */
  generation = 0;
  #certificates: string;
  readonly #onReload = new Set<() => void>();
  /** The open connections of the watched servers, by remote address, which a TLS socket shares with its TCP socket. */
  readonly #accepted = new Map<string | undefined, { readonly generation: number }>();

  constructor(tls: Certificates | undefined) {
    this.#certificates = textOf(tls);
  }

  reload(tls: Certificates): void {
    if (textOf(tls) === this.#certificates) return;
    this.#certificates = textOf(tls);
    this.generation++;
    for (const listener of this.#onReload) listener();
  }

  /** Records the generation in which a TLS server accepts each connection. Returns the function that ends that. */
  watch(server: Server): () => void {
    const onConnection = (socket: Socket): void => {
      const [remote, accepted] = [remoteOf(socket), { generation: this.generation }];
      this.#accepted.set(remote, accepted);
      // An address can be reused before the `close` event of its previous socket.
      socket.once('close', () => this.#accepted.get(remote) === accepted && this.#accepted.delete(remote));
    };
    server.on('connection', onConnection);
    return () => void server.off('connection', onConnection);
  }

  /**
   * Calls `renew` when the connection is due, and again with growing pauses until it has ended.
   * @param assumed The generation of the connection, unless `watch` has recorded one.
   */
  add({ security, ended }: Secured, renew: () => void, assumed = this.generation): void {
    const expires = security?.expires;
    if (expires === undefined) return;
    const generation = this.#accepted.get(security?.remote)?.generation ?? assumed;
    let cancel: (() => void) | undefined;
    const schedule = (limit: number): void => {
      cancel?.();
      // Jitter, so that a leader does not replace the connections to all followers at once.
      const pause = Math.max(MIN_PAUSE_MS, Math.min(limit, (expires - Date.now()) / 2)) * (1 - Math.random() / 2);
      cancel = atDate(Date.now() + pause, () => {
        schedule(limit === Infinity ? FIRST_PAUSE_MS : limit * 2);
        renew();
      });
    };
    const onReload = (): void => schedule(FIRST_PAUSE_MS);
    schedule(generation === this.generation ? Infinity : FIRST_PAUSE_MS);
    this.#onReload.add(onReload);
    void ended.then(() => {
      cancel?.();
      this.#onReload.delete(onReload);
    });
  }

  /** For a client of HTTP or gRPC. `drain` asks it to use a new connection for further calls. */
  addSocket(socket: Socket, drain: () => void): void {
    const security = securityOf(socket);
    if (security === undefined || socket.destroyed) return;
    const secured = { security, ended: new Promise((resolve) => socket.once('close', resolve)) };
    this.add(secured, drain);
    endAtExpiry(secured, () => socket.destroy());
  }
}

type Certificates = { readonly [Name in 'cert' | 'ca']?: ClientTlsOptions[Name] | undefined };

const textOf = (tls: Certificates | undefined): string => pemText(tls?.cert) + pemText(tls?.ca);
