import { encodeMessage, LOCK_SERVICE, type LockMethod, proto, sessionBytes } from '@lolraft/lock-client';
import { type ClientConnection, type ClientTransport, RaftError, UnavailableError } from '@lolraft/raft-core';
import { SimClient } from '@lolraft/raft-testkit';
import type { OpenSession, SessionId } from '../../../src/index.js';
import { tapped } from './promise-tap.js';
import type { SimContext } from './context.js';

/**
 * Sends keep-alives for other clients' sessions at the worst moments. Any caller that knows a session id may do that.
 */
export class KeepAliveInjector {
  readonly #sim: SimClient;
  readonly #transport: ClientTransport;
  readonly #world: SimContext;
  readonly #connections = new Map<string, Promise<ClientConnection>>();

  constructor(world: SimContext) {
    this.#world = world;
    this.#sim = new SimClient(world.cluster, { delayMin: 0.1, delayMax: world.scenario.clientDelayMax });
    this.#transport = tapped(this.#sim, world.cluster.kernel, (...promise) => world.promised(...promise));
  }

  /** Sends a keep-alive to this node, whether or not it leads. */
  keep(node: string, sessions: readonly SessionId[]): void {
    if (sessions.length === 0) return;
    const ids = sessions.map((id) => sessionBytes(id));
    this.#send(node, 'KeepAlive', encodeMessage(proto.KeepAliveRequest, { sessions: ids }));
  }

  /** Reopens an open session. Unlike a keep-alive, this renews it through a log entry. */
  open(node: string, { session, namespace, owner, ttlMs: ttl }: OpenSession): void {
    const terms = { session: sessionBytes(session), namespace, owner, ttl };
    this.#send(node, 'OpenSession', encodeMessage(proto.OpenSessionRequest, terms));
  }

  #send(node: string, method: LockMethod, payload: Uint8Array): void {
    const send = async (): Promise<void> => {
      const connected = this.#connections.get(node) ?? this.#transport.connect(`sim:${node}`);
      this.#connections.set(node, connected);
      const connection = await connected;
      await connection.call({ type: 'invoke', service: LOCK_SERVICE, method, payload }, { timeout: 3_000 });
    };
    this.#sim.run(() => {
      send().catch((error: unknown) => {
        if (!(error instanceof RaftError)) this.#world.cluster.kernel.escaped(error);
        if (error instanceof UnavailableError) this.#connections.delete(node);
      });
    });
  }
}
