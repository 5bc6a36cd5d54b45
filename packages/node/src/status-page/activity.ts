import { AppError, type Clock, type RaftError, type RaftHost } from '@lolraft/raft-core';

/** A chart has this many points, each for an interval of this many milliseconds. */
export const POINTS = 60;
export const POINT_MS = 2_000;

export interface Chart {
  readonly title: string;
  readonly unit: '/s' | 'ms';
  /** The oldest value comes first. A value is undefined if nothing was measured. */
  readonly lines: readonly { readonly name: string; readonly values: readonly (number | undefined)[] }[];
}

type Kind = 'entries' | 'writes' | 'reads' | 'retryable' | 'failed' | 'disk';

interface Total {
  count: number;
  milliseconds: number;
}

/** Undefined for a redirect, and for a call that its caller has cancelled. */
function kindOf(error: RaftError): Kind | undefined {
  const appCode = error instanceof AppError ? error.appCode : undefined;
  if (error.code === 'NOT_LEADER' || error.code === 'ABORTED' || appCode === 'SHARD_NOT_HERE') return undefined;
  if (error.code === 'DEADLINE_EXCEEDED') return 'failed';
  // Clients send these calls again, so their callers see nothing during a handover or a deploy.
  return error.retryable || appCode === 'VERSION_PENDING' ? 'retryable' : 'failed';
}

/** The recent rates and latencies of a host. It needs no timer, and its size does not depend on the groups. */
export class Activity implements Disposable {
  readonly #clock: Clock;
  readonly #startedAt: number;
  /** A ring buffer: the complete intervals of a chart, and the current one. */
  readonly #ring: { readonly interval: number; readonly totals: Partial<Record<Kind, Total>> }[] = [];
  readonly #unsubscribers: readonly (() => void)[];

  constructor(events: RaftHost['events'], clock: Clock) {
    this.#clock = clock;
    this.#startedAt = clock.now();
    const onCalls = (kind: Kind, times: readonly number[]): void =>
      this.#add(
        kind,
        times.length,
        times.reduce((sum, time) => sum + time, 0),
      );
    const onFailure = ({ error }: { readonly error?: RaftError }): void => {
      const kind = error && kindOf(error);
      if (kind !== undefined) this.#add(kind, 1, 0);
    };
    this.#unsubscribers = [
      events.on('batchApplied', ({ entries }) => this.#add('entries', entries, 0)),
      events.on('writesDone', ({ milliseconds }) => onCalls('writes', milliseconds)),
      events.on('readsDone', ({ milliseconds }) => onCalls('reads', milliseconds)),
      events.on('writeFailed', onFailure),
      events.on('readFailed', onFailure),
      events.on('diskWritten', ({ milliseconds }) => this.#add('disk', 1, milliseconds)),
    ];
  }

  get #interval(): number {
    return Math.floor((this.#clock.now() - this.#startedAt) / POINT_MS);
  }

  #add(kind: Kind, count: number, milliseconds: number): void {
    const interval = this.#interval;
    let slot = this.#ring[interval % (POINTS + 1)];
    if (slot?.interval !== interval) slot = this.#ring[interval % (POINTS + 1)] = { interval, totals: {} };
    const total = (slot.totals[kind] ??= { count: 0, milliseconds: 0 });
    total.count += count;
    total.milliseconds += milliseconds;
  }

  charts(): Chart[] {
    const first = this.#interval - POINTS;
    const line = (kind: Kind, valueOf: (total: Total | undefined) => number | undefined): Chart['lines'][number] => ({
      name: kind,
      values: Array.from({ length: POINTS }, (_, i) => {
        if (first + i < 0) return undefined;
        const slot = this.#ring[(first + i) % (POINTS + 1)];
        return valueOf(slot?.interval === first + i ? slot.totals[kind] : undefined);
      }),
    });
    const rate = (total: Total | undefined): number => ((total?.count ?? 0) * 1_000) / POINT_MS;
    const mean = (total: Total | undefined): number | undefined =>
      total === undefined || total.count === 0 ? undefined : total.milliseconds / total.count;
    return [
      { title: 'Applied entries', unit: '/s', lines: [line('entries', rate)] },
      {
        title: 'Calls',
        unit: '/s',
        lines: [line('writes', rate), line('reads', rate), line('retryable', rate), line('failed', rate)],
      },
      { title: 'Mean call latency', unit: 'ms', lines: [line('writes', mean), line('reads', mean)] },
      { title: 'Mean disk latency', unit: 'ms', lines: [line('disk', mean)] },
    ];
  }

  [Symbol.dispose](): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
  }
}
