// The loads that each library gets, one after another, on a new cluster.

export interface Phase {
  /** The name in the report. Absent for a warm-up, which is not reported. */
  readonly name?: string;
  readonly bytes: number;
  readonly concurrency: number;
  readonly milliseconds: number;
  /** The number of calls after which a warm-up of lol ends early. */
  readonly calls?: number;
}

/** What a member prints after a phase, behind `RESULT`. */
export interface PhaseResult {
  /** Writes a second. */
  readonly rate: number;
  /** The 99th percentile of the latency, in milliseconds. */
  readonly p99: number;
}

export const RESULT = 'result ';

const [SMALL, LARGE] = [256, 16 * 1024];
/** V8 optimizes the code that runs once for each batch only after about so many batches. */
const WARM_BATCHES = 20_000;
/** The warm-up with single calls may take this many times as long as the other, which allows for a slow disk. */
const SINGLE_CALLS_FACTOR = 10;

/** `duration` and `warmup` are seconds. A library in Go needs no warm-up, and gets a short one. */
export function phasesOf(duration: number, warmup: number, needsWarmup: boolean): Phase[] {
  const warmUp = (concurrency: number, seconds: number): Phase => ({
    bytes: SMALL,
    concurrency,
    milliseconds: Math.max(100, Math.ceil(1_000 * (needsWarmup ? seconds : Math.min(seconds, 1)))),
  });
  const measured = (bytes: number, concurrency: number, note = ''): Phase => ({
    name: `${bytes === LARGE ? '16 KiB' : '256 B'}, ${concurrency} open${note}`,
    bytes,
    concurrency,
    milliseconds: Math.ceil(1_000 * duration),
  });
  return [
    measured(SMALL, 256, ', cold'),
    warmUp(256, warmup),
    measured(SMALL, 256),
    { ...warmUp(1, SINGLE_CALLS_FACTOR * warmup), calls: WARM_BATCHES },
    ...[1, 16].map((concurrency) => measured(SMALL, concurrency)),
    ...[1, 16, 64, 256].map((concurrency) => measured(LARGE, concurrency)),
  ];
}
