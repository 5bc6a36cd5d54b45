import type { LockServiceStatus } from '../lock-service.js';
import type { Tally } from './tally.js';

type MetricInput = { readonly status: LockServiceStatus; readonly tally: Tally };

export interface LockMetric {
  readonly name: string;
  /** A human-readable description. */
  readonly help: string;
  readonly type: 'gauge' | 'counter' | 'histogram';
}

export interface LockValue extends LockMetric {
  readonly type: 'gauge' | 'counter';
  read(input: MetricInput): number;
}

const gauge = (name: string, help: string, read: LockValue['read']): LockValue => ({ name, help, type: 'gauge', read });
const counter = (name: string, help: string, read: LockValue['read']): LockValue => ({
  name,
  help,
  type: 'counter',
  read,
});

/** The metrics of the lock service on one node. Names are stable. */
export const LOCK_VALUES: readonly LockValue[] = [
  gauge('lol_lock_keeps_sessions', '1 if the node leads and decides when sessions end, else 0.', ({ status }) =>
    Number(status.keepsSessions),
  ),
  gauge('lol_lock_sessions', 'Open sessions.', ({ status }) => status.sessions),
  gauge('lol_lock_objects', 'Locks and similar objects that have holders or waiters.', ({ status }) => status.objects),
  gauge('lol_lock_holds', 'Holders of all objects.', ({ status }) => status.holds),
  gauge('lol_lock_waiters', 'Waiters in all queues.', ({ status }) => status.waiters),
  gauge(
    'lol_lock_waiting_requests',
    'Requests that wait at this node, or that it must withdraw later.',
    ({ status }) => status.waitingRequests,
  ),
  gauge('lol_lock_watches', 'Watches that this node serves.', ({ status }) => status.watches),
  gauge(
    'lol_lock_stood_still_seconds',
    'Time that this leader was stalled. Sessions are extended by it.',
    ({ status }) => status.stoodStill / 1_000,
  ),
  counter('lol_lock_grants_total', 'Grants that the node has applied.', ({ tally }) => tally.grants),
  counter('lol_lock_sessions_opened_total', 'Sessions that were opened.', ({ tally }) => tally.openedSessions),
  counter('lol_lock_sessions_closed_total', 'Sessions that their clients closed.', ({ tally }) => tally.closedSessions),
  counter(
    'lol_lock_sessions_expired_total',
    'Sessions that expired without a keep-alive.',
    ({ tally }) => tally.expiredSessions,
  ),
  counter('lol_lock_keep_alives_total', 'Keep-alives that the node has handled.', ({ tally }) => tally.keepAlives),
  counter(
    'lol_lock_confirmations_total',
    'Leadership confirmations by the node. Many keep-alives share one.',
    ({ status }) => status.confirmations,
  ),
  counter(
    'lol_lock_watch_skips_total',
    'Times that a slow watcher got the state instead of events.',
    ({ tally }) => tally.skippedStates,
  ),
];

export const LOCK_WAIT: LockMetric = {
  name: 'lol_lock_wait_seconds',
  help: 'Time of requests that waited in a queue, from the call to the grant.',
  type: 'histogram',
};

export const LOCK_METRICS: readonly LockMetric[] = [...LOCK_VALUES, LOCK_WAIT];
