import type { Command, SessionId, Want } from '@lolraft/lock';
import type { Kernel } from '@lolraft/raft-testkit';
import { fitTogether, type Share } from '@lolraft/raft-testkit/internal';

type AnyAcquire = Extract<Command, { readonly want: Want }>;

interface Requests {
  readonly session: SessionId;
  readonly requests: readonly number[];
}

/** A hold or a place in the queue. Only re-entrant requests share one. */
interface Place extends Share {
  readonly session: SessionId;
  readonly requests: Set<number>;
  /** The fencing token, or 0 while the request waits. */
  token: number;
}

export const ALONE: Share = { permits: 1, weight: 1 };
export const READER: Share = { permits: Infinity, weight: 1 };

function shareOf(want: Want): Share {
  if (want.kind === 'semaphore') return { permits: want.permits, weight: want.weight };
  return want.kind === 'rwlock' && want.mode === 'read' ? READER : ALONE;
}

/** One lock according to the log. Checks exclusion, growing tokens, the order, and that nobody waits without need. */
export class LockQueue {
  readonly holders: Place[] = [];
  readonly waiters: Place[] = [];
  readonly #name: string;
  readonly #kernel: Kernel;
  #newest = { token: 0, index: 0 };

  constructor(name: string, kernel: Kernel) {
    this.#name = name;
    this.#kernel = kernel;
  }

  #placesOf(session: SessionId): Place[] {
    return [...this.holders, ...this.waiters].filter((place) => place.session === session);
  }

  #find({ session, requests }: Requests): Place | undefined {
    return this.#placesOf(session).find((place) => requests.some((request) => place.requests.has(request)));
  }

  /** Records a request that was granted or queued. Must be called before the events of its command. */
  enter({ type, session, request, want }: AnyAcquire): void {
    if (this.#find({ session, requests: [request] }) !== undefined) return;
    const [shared] = type === 'acquire' && want.kind !== 'semaphore' ? this.#placesOf(session) : [];
    if (shared !== undefined) shared.requests.add(request);
    else this.waiters.push({ ...shareOf(want), session, requests: new Set([request]), token: 0 });
  }

  granted(event: Requests & { readonly token: number }, index: number): void {
    const { session, token } = event;
    const place = this.#find(event);
    if (place?.token === token) return;
    const what = `${this.#name} is granted to ${session} with token ${token}`;
    const first = this.waiters.shift();
    if (place === undefined || place !== first) {
      this.#kernel.violate('order', `${what}, and ${first?.session} was first`);
      return;
    }
    if (!fitTogether([...this.holders, place]))
      this.#kernel.violate('mutual exclusion', `${what}, and ${this.holders[0]?.session} holds it`);
    // The grants of one entry share their token.
    const newest = this.#newest;
    if (token < newest.token || (token === newest.token && index !== newest.index))
      this.#kernel.violate('fencing', `${what} after ${newest.token}`);
    place.token = token;
    this.holders.push(place);
    this.#newest = { token, index };
  }

  /** @param token 0 for requests that were withdrawn. */
  leave(event: Requests, token: number): void {
    const place = this.#find(event);
    if (place?.token !== token) {
      this.#kernel.violate(
        'mutual exclusion',
        `${event.session} leaves a place at ${this.#name} that it does not have`,
      );
      return;
    }
    for (const request of event.requests) place.requests.delete(request);
    const places = token === 0 ? this.waiters : this.holders;
    if (place.requests.size === 0) places.splice(places.indexOf(place), 1);
  }

  checkPosition({ session, request }: AnyAcquire, position: number): void {
    const at = 1 + this.waiters.findIndex((place) => place.session === session && place.requests.has(request));
    if (at !== position)
      this.#kernel.violate('order', `${session} got position ${position} for ${this.#name}, but is at ${at}`);
  }

  checkFirstWaiter(index: number): void {
    const [next] = this.waiters;
    if (next !== undefined && fitTogether([...this.holders, next]))
      this.#kernel.violate(
        'forgotten waiter',
        `${this.#name} has room after entry ${index}, and ${next.session} waits`,
      );
  }
}
