import { isIPv6, type Socket } from 'node:net';

export interface AdmissionLimits {
  /** Limit on client connections. */
  readonly maxConnections: number;
  /** Limit on client connections from one address. */
  readonly maxConnectionsPerAddress: number;
  /** Limit on peer connections. */
  readonly maxPeerConnections: number;
  /** Limit on connections that have not yet identified themselves. */
  readonly maxPendingConnections: number;
  /** Milliseconds from the arrival of a connection to the end of its handshake. */
  readonly handshakeTimeout: number;
}

/** The kind of an admitted connection. */
export type Admitted = 'client' | 'peer';

interface Pending {
  readonly socket: Socket;
  readonly address: string;
  readonly deadline: number;
}

/** A TLS socket and the TCP socket below it have the same name. */
function nameOf(socket: Socket): string {
  return `${String(socket.remoteAddress)}|${String(socket.remotePort)}|${String(socket.localPort)}`;
}

/** The key for per-address limits: an IPv4 address, or the /64 prefix of an IPv6 address. */
export function addressOf(remoteAddress: string | undefined): string {
  const address = (remoteAddress ?? '').replace(/^::ffff:(?=\d+\.)/, '');
  if (!isIPv6(address)) return address;
  const [head = '', tail = ''] = address.split('::');
  const front = head === '' ? [] : head.split(':');
  const back = tail === '' ? [] : tail.split(':');
  const zeros = address.includes('::') ? Array<string>(Math.max(0, 8 - front.length - back.length)).fill('0') : [];
  return [...front, ...zeros, ...back].slice(0, 4).join(':');
}

/**
 * Counts a listener's client, peer and pending connections. A pending connection has a single deadline for TLS, HTTP,
 * the handshake and, if required, its first credential, so trickling bytes does not extend it. If too many are
 * pending, the address with the most loses its oldest: a flood evicts its own connections, and fast clients get in.
 */
export class Admission {
  readonly #limits: AdmissionLimits;
  readonly #sockets = new Set<Socket>();
  /** The latest socket for each name. A name can be reused before the previous socket's `close` event. */
  readonly #arrived = new Map<string, Socket>();
  readonly #pending = new Map<string, Pending>();
  /** The names of the pending connections of each address, oldest first. */
  readonly #pendingOf = new Map<string, Set<string>>();
  readonly #admitted = new Map<string, { readonly as: Admitted; readonly address: string }>();
  readonly #clientsOf = new Map<string, number>();
  readonly #counts: Record<Admitted, number> = { client: 0, peer: 0 };

  constructor(limits: AdmissionLimits) {
    this.#limits = limits;
  }

  /** The admitted connections of clients. */
  get clients(): number {
    return this.#counts.client;
  }

  /**
   * Registers a TCP connection that has just been accepted.
   * @param now The time of the `AwakeClock`, in milliseconds.
   * @returns the pending socket that the caller must destroy to stay within the limit, if any.
   */
  arrive(socket: Socket, now: number): Socket | undefined {
    const name = nameOf(socket);
    const address = addressOf(socket.remoteAddress);
    const victim =
      this.#pending.size >= this.#limits.maxPendingConnections ? this.#evictFromBusiestAddress() : undefined;
    this.#sockets.add(socket);
    this.#arrived.set(name, socket);
    this.#pending.set(name, { socket, address, deadline: now + this.#limits.handshakeTimeout });
    const same = this.#pendingOf.get(address);
    if (same === undefined) this.#pendingOf.set(address, new Set([name]));
    else same.add(name);
    socket.once('close', () => {
      this.#sockets.delete(socket);
      if (this.#arrived.get(name) !== socket) return;
      this.#arrived.delete(name);
      this.#removePending(name);
      this.#removeAdmitted(name);
    });
    return victim;
  }

  #evictFromBusiestAddress(): Socket | undefined {
    let largest: ReadonlySet<string> | undefined;
    for (const names of this.#pendingOf.values()) if (names.size > (largest?.size ?? 0)) largest = names;
    const [oldest] = largest ?? [];
    return oldest === undefined ? undefined : this.#removePending(oldest)?.socket;
  }

  #removePending(name: string): Pending | undefined {
    const pending = this.#pending.get(name);
    if (pending === undefined) return undefined;
    this.#pending.delete(name);
    const same = this.#pendingOf.get(pending.address);
    same?.delete(name);
    if (same?.size === 0) this.#pendingOf.delete(pending.address);
    return pending;
  }

  /**
   * Admits a connection (TLS or plain) that has identified itself.
   * @returns the reason if it is rejected. It then remains pending.
   */
  admit(socket: Socket, as: Admitted): string | undefined {
    const name = nameOf(socket);
    if (socket.destroyed || this.#admitted.has(name)) return undefined;
    const address = addressOf(socket.remoteAddress);
    const { maxConnections, maxConnectionsPerAddress, maxPeerConnections } = this.#limits;
    if (as === 'peer' && this.#counts.peer >= maxPeerConnections) return 'too many peer connections';
    if (as === 'client') {
      if (this.#counts.client >= maxConnections) return 'too many connections';
      if ((this.#clientsOf.get(address) ?? 0) >= maxConnectionsPerAddress)
        return 'too many connections from one address';
    }
    this.#removePending(name);
    this.#admitted.set(name, { as, address });
    this.#counts[as]++;
    if (as === 'client') this.#clientsOf.set(address, (this.#clientsOf.get(address) ?? 0) + 1);
    return undefined;
  }

  #removeAdmitted(name: string): void {
    const admitted = this.#admitted.get(name);
    if (admitted === undefined) return;
    this.#admitted.delete(name);
    this.#counts[admitted.as]--;
    if (admitted.as === 'peer') return;
    const left = (this.#clientsOf.get(admitted.address) ?? 1) - 1;
    if (left === 0) this.#clientsOf.delete(admitted.address);
    else this.#clientsOf.set(admitted.address, left);
  }

  /** Calls back for each pending connection whose deadline has passed. */
  expire(now: number, onExpired: (socket: Socket) => void): void {
    for (const [name, { socket, deadline }] of this.#pending) {
      if (deadline > now) continue;
      this.#removePending(name);
      onExpired(socket);
    }
  }

  /** Destroys all pending connections. */
  destroyPending(): void {
    for (const { socket } of this.#pending.values()) socket.destroy();
  }

  /** Destroys all connections. */
  destroyAll(): void {
    for (const socket of this.#sockets) socket.destroy();
  }
}
