import type { LinkSide, LinksPart } from '../options.js';
import { catchUp, failover, firstWrite, largeWrite, type Measure, slowCalls } from './measurements.js';

export interface Row {
  readonly what: string;
  readonly goal: string;
  /** Undefined if the goal needs a figure of etcd, and there is none. */
  readonly isMet: (figure: number, etcd: number) => boolean | undefined;
}

/** A side that was not selected has no figure. That of a failed measurement is `NaN`. */
export type Figures = Partial<Record<LinkSide, number>>;

function nearEtcd(what: string): Row {
  return { what, goal: '0.9 of etcd', isMet: (rate, etcd) => (Number.isNaN(etcd) ? undefined : rate >= 0.9 * etcd) };
}

/** The limit has one decimal, so the figure is rounded to that. */
function atMost(what: string, limit: number): Row {
  return { what, goal: String(limit), isMet: (figure) => Math.round(figure * 10) / 10 <= limit };
}

const SERVED = nearEtcd('the same, until the follower serves it');

export const PARTS: Readonly<Record<LinksPart, { readonly measure: Measure; readonly rows: readonly Row[] }>> = {
  log: { measure: catchUp('log'), rows: [nearEtcd('catch-up by log at 100 Mbit/s and 150 ms, MB/s received'), SERVED] },
  snapshot: {
    measure: catchUp('snapshot'),
    rows: [nearEtcd('catch-up by snapshot at 100 Mbit/s and 150 ms, MB/s received'), SERVED],
  },
  'large-write': {
    measure: largeWrite,
    rows: [
      { what: 'a write of 1.4 MB at 4 Mbit/s, seconds', goal: 'succeeds', isMet: Number.isFinite },
      atMost('elections meanwhile', 0),
    ],
  },
  'slow-call': {
    measure: slowCalls,
    rows: [atMost('times that a write of 1 MB is sent at 2 Mbit/s', 1), atMost('the same for a read', 1)],
  },
  'first-write': {
    measure: firstWrite,
    rows: [atMost("round trips of a new client's first write", 5), atMost('the same through a follower', 7)],
  },
  failover: { measure: failover, rows: [atMost('seconds until a write after the leader is killed, at 40 ms', 0.3)] },
};

/** Whether the measured transports meet the goal of a row. */
export function resultOf({ isMet }: Row, { etcd = NaN, ...transports }: Figures): string {
  const results = Object.entries(transports).map(([side, figure]) => ({
    side,
    met: !Number.isNaN(figure) && isMet(figure, etcd),
  }));
  const missed = results.filter(({ met }) => met === false).map(({ side }) => side);
  if (missed.length > 0) return `missed by ${missed.join(' and ')}`;
  return results.some(({ met }) => met === true) ? 'met' : 'not compared';
}
