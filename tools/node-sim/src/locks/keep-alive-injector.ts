import { encodeMessage, proto } from '@lolraft/lock-client';
import { LOCK_SERVICE, type LockMethod, sessionBytes } from '@lolraft/lock-client/internal';
import { type ClientConnection, type ClientTransport, RaftError, UnavailableError } from '@lolraft/raft-core';
import type { OpenSession, SessionId } from '@lolraft/lock';
import { WsClientTransport } from '../world/adapters.js';
import { WorldProcess } from '../world/world.js';
import { tapped } from './promise-tap.js';
import type { SimContext } from './context.js';

/**
 * Sends keep-alives for other clients' sessions at the worst moments. Any caller that knows a session id may do that.
 */
export class KeepAliveInjector {
  readonly #process: WorldProcess;
  readonly #transport: ClientTransport;
  readonly #world: SimContext;
  readonly #connections = new Map<string, Promise<ClientConnection>>();

  constructor(world: SimContext) {
    this.#world = world;
    this.#process = new WorldProcess(world.cluster.world);
    this.#transport = tapped(new WsClientTransport(), world.cluster.world.kernel, (...promise) =>
      world.promised(...promise),
    );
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
      const connected =
        this.#connections.get(node) ?? this.#transport.connect(this.#world.cluster.machine(node).address);
      this.#connections.set(node, connected);
      const connection = await connected;
      await connection.call({ type: 'invoke', service: LOCK_SERVICE, method, payload }, { timeout: 3_000 });
    };
    this.#process.input(() => {
      send().catch((error: unknown) => {
        if (!(error instanceof RaftError)) this.#world.cluster.world.kernel.escaped(error);
        if (error instanceof UnavailableError) this.#connections.delete(node);
      });
    });
  }
}
