import { type KeeperOptions, type KeeperDeps, LeaseKeeper } from '@lolraft/app/parts';
import type { Clock, RaftError } from '@lolraft/raft-core';
import {
  type ExpireResult,
  type ExpireSessions,
  type LockEvent,
  MAX_EXPIRY_BATCH,
  type SessionId,
  type SessionInfo,
} from '../../machine/index.js';

export type SessionCheckpoints = NonNullable<KeeperDeps<SessionId>['checkpoints']>;

/** The keeper's dependencies: see `KeeperDeps`. */
export interface SessionDeps {
  readonly clock: Clock;
  /** The session as of the last command applied on this node. */
  session(id: SessionId): SessionInfo | undefined;
  sessions(): Iterable<SessionInfo>;
  term(): number | undefined;
  confirm(): Promise<number>;
  notLeader(): RaftError;
  /** Proposes the expiry on this node. It must not be forwarded to another leader. */
  expire(command: ExpireSessions): Promise<ExpireResult>;
  readonly checkpoints?: SessionCheckpoints;
}

/** Tracks lock sessions as leases. */
export class SessionKeeper extends LeaseKeeper<SessionId> {
  constructor(deps: SessionDeps, options: Partial<KeeperOptions> = {}) {
    super(
      {
        clock: deps.clock,
        terms: (id) => {
          const session = deps.session(id);
          return session && { epoch: session.epoch, ttl: session.ttlMs };
        },
        ids: () => idsOf(deps.sessions()),
        term: () => deps.term(),
        confirm: () => deps.confirm(),
        notLeader: () => deps.notLeader(),
        expire: async ({ term, leases }) => {
          const sessions = leases.map(({ id: session, epoch }) => ({ session, epoch }));
          await deps.expire({ type: 'expireSessions', term, sessions });
        },
        ...(deps.checkpoints && { checkpoints: deps.checkpoints }),
      },
      { expiryBatch: MAX_EXPIRY_BATCH, ...options },
    );
  }

  /** Handles the events of a command that this node has applied. */
  applied(events: readonly LockEvent[]): void {
    for (const event of events) {
      if (event.type === 'sessionOpened') this.begun(event.session);
      else if (event.type === 'sessionEnded') this.ended(event.session);
      else if (event.type === 'reset') this.replaced();
    }
  }
}

function* idsOf(sessions: Iterable<SessionInfo>): Generator<SessionId, void, undefined> {
  for (const { session } of sessions) yield session;
}
