import { type Replay, runScenario, type SeedResult, type SimCluster } from '@lolraft/raft-testkit';
import { Recorder } from '../recording/recorder.js';
import type { Timeline } from '../recording/timeline.js';

/** The step limit, which ends a scenario that would never finish. */
const MAX_STEPS = 1_000_000;

export interface RecordedReplay {
  readonly result: SeedResult;
  readonly timeline: Timeline;
  readonly group: string;
  readonly groups: readonly string[];
}

/** The first group that a line of a trace or a violation names. */
export function groupIn(text: string): string | undefined {
  return /\b(main|g\d+)\b/.exec(text)?.[0];
}

/**
 * Runs a scenario as `lol-sim` does, and records one group.
 * @throws {Error} if its settings are invalid, or it takes too many steps.
 */
export async function recordReplay(replay: Replay, group: string): Promise<RecordedReplay> {
  // `runScenario` calls `onCluster` before anything else.
  let cluster!: SimCluster;
  let recorder!: Recorder;
  // As in `lol-sim`, an unhandled rejection in a simulated host fails the run. Node has no such global event.
  const scope: Partial<Pick<Window, 'addEventListener' | 'removeEventListener'>> = globalThis;
  const onRejection = (event: PromiseRejectionEvent): void => cluster.kernel.escaped(event.reason);
  scope.addEventListener?.('unhandledrejection', onRejection);
  const result = await runScenario(replay, {
    onCluster: (created) => {
      cluster = created;
      recorder = new Recorder(cluster, group === 'main' ? 0 : Number(group.slice(1)) - 1, true);
      cluster.kernel.observer = (isSettled) => {
        if (cluster.kernel.steps > MAX_STEPS)
          throw new RangeError(`the run has more than ${MAX_STEPS} steps, so reduce it with lol-sim --shrink`);
        if (isSettled) recorder.record();
      };
    },
    onLine: (line) => {
      // An event has its own time, so the one that begins the line is cut off.
      if ((groupIn(line) ?? group) === group) recorder.addEvent(line.replace(/^ *\S+ /, ''));
    },
  }).finally(() => scope.removeEventListener?.('unhandledrejection', onRejection));
  recorder.record();
  return { result, timeline: recorder.timeline, group, groups: cluster.ledgers.map((ledger) => ledger.group) };
}
