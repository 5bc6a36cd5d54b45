import type { Socket } from 'node:net';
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
  readonly security: { readonly expires?: number } | undefined;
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
 */
export class Renewals {
  /** The number of reloads that have changed a certificate. */
  generation = 0;
  #certificates: string;
  readonly #onReload = new Set<() => void>();

  constructor(tls: Certificates | undefined) {
    this.#certificates = textOf(tls);
  }

  reload(tls: Certificates): void {
    if (textOf(tls) === this.#certificates) return;
    this.#certificates = textOf(tls);
    this.generation++;
    for (const listener of this.#onReload) listener();
  }

  /**
   * Calls `renew` when the connection is due, and again with growing pauses until it has ended.
   * @param generation Its value when the dial began.
   */
  add({ security, ended }: Secured, renew: () => void, generation = this.generation): void {
    const expires = security?.expires;
    if (expires === undefined) return;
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
