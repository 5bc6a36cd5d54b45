import { raceAbort } from '@lolraft/raft-core/internal';
import type { Hold } from './hold.js';
import { LinkedSignal } from './linked-signal.js';
import { isOutage, QuotaExceededError, SessionExpiredError } from './lock-error.js';
import { type AcquireOptions, checkWait } from './options.js';
import type { ClientSession } from './sessions/client-session.js';
import type { SessionPool } from './sessions/session-pool.js';
import type { Want } from './wants.js';

export interface Acquired {
  readonly hold: Hold;
  readonly session: ClientSession;
}

/**
 * Requests a lock. If the client's own session ends during the wait, the request is queued again in a new one. A
 * client that has never reached its cluster fails instead, because its addresses may be wrong.
 * @param sessionOf gives a session that is alive, unless the caller has passed one.
 */
export async function acquire(
  pool: SessionPool,
  sessionOf: () => Promise<ClientSession>,
  name: string,
  want: Want,
  options: AcquireOptions,
): Promise<Acquired> {
  checkWait(options);
  const { clock, nextOrder } = pool.deps;
  const { wait = Infinity, atLeastFor = 0 } = options;
  using linked = options.signal && new LinkedSignal(options.signal);
  const signal = linked?.signal;
  const request = { until: clock.now() + wait, signal, atLeastFor, order: nextOrder() };
  for (let isRequeued = false; ; isRequeued = true) {
    try {
      const session = await raceAbort(sessionOf(), signal);
      if (pool.requeued.areAny) await pool.requeued.inOrder(request.order);
      return { session, hold: await session.requests.acquire(name, want, request) };
    } catch (error) {
      pool.requeued.orders.delete(request.order);
      const mayRetry = options.session === undefined && pool.hasReachedCluster && clock.now() < request.until;
      // After an outage, sessions that have yet to expire may fill the quota.
      const lacksSession = isRequeued && error instanceof QuotaExceededError && error.quota === 'sessions';
      if (!mayRetry || !(error instanceof SessionExpiredError || isOutage(error) || lacksSession)) throw error;
      pool.requeued.orders.add(request.order);
      pool.delayOpening();
    }
  }
}
