import { Session } from 'node:inspector/promises';
import type { CpuProfile } from './cpu-profile.js';

/** A period in microseconds of a monotonic clock. */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

/** Microseconds of a monotonic clock that all processes of this machine share. */
export function monotonicTime(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

/** Converts a window of `monotonicTime` to the clock of V8's profiler, which need not have the same origin. */
export async function inProfilerTime({ from, to }: TimeWindow): Promise<TimeWindow> {
  const session = new Session();
  session.connect();
  try {
    await session.post('Profiler.enable');
    await session.post('Profiler.start');
    const { profile } = await session.post('Profiler.stop');
    const offset = profile.endTime - monotonicTime();
    return { from: from + offset, to: to + offset };
  } finally {
    session.disconnect();
  }
}

/** The profile with only the samples of a window of the profiler's clock. */
export function clipProfile(profile: CpuProfile, { from, to }: TimeWindow): CpuProfile {
  const samples: number[] = [];
  const timeDeltas: number[] = [];
  let time = profile.startTime ?? 0;
  let previous = from;
  profile.samples.forEach((id, i) => {
    time += profile.timeDeltas[i] ?? 0;
    if (time < from || time > to) return;
    samples.push(id);
    timeDeltas.push(time - previous);
    previous = time;
  });
  // Hit counts cover the life of the process, so they are dropped. Viewers count the samples instead.
  const nodes = profile.nodes.map(({ id, callFrame, children = [] }) => ({ id, callFrame, children }));
  return { nodes, samples, timeDeltas, startTime: from, endTime: to };
}
