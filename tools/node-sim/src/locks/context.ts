import type { Lock } from '@lolraft/lock-client';
import type { SessionId } from '@lolraft/lock';
import type { Cluster } from '../world/cluster.js';
import type { FencedRegister } from './fenced-register.js';
import type { LockHistory } from './lock-history.js';
import type { LockLog } from './lock-log.js';
import type { LockScenario } from './scenario.js';

/** The simulation, as seen by its clients and fault injectors. */
export interface SimContext {
  readonly scenario: LockScenario;
  readonly cluster: Cluster;
  readonly log: LockLog;
  readonly history: LockHistory;
  /** Whether the load phase has ended, so that no new work starts. */
  readonly isOver: boolean;
  /** Records a lifetime that the service has promised: see `Promised`. */
  promised(session: SessionId, sentAt: number, reportedTtl: number | undefined): void;
  /** Records a client's check of its hold. Returns whether the client believes that it holds the lock. */
  checkHeld(name: string, lock: Lock, user: string): boolean;
  /** Reports a client that considers an expired session alive. */
  outlived(user: string, session: SessionId): void;
  register(name: string): FencedRegister;
}
