import { BaseSimCluster } from '@lolraft/raft-testkit';
import type { Action } from '../../model.js';
import { Recorder } from '../recording/recorder.js';
import type { Timeline } from '../recording/timeline.js';
import { Operator } from './operator.js';
import { refusalOf } from './refusals.js';
import { CLUSTER, MAX_TIME } from './settings.js';

export interface TimedAction {
  readonly at: number;
  readonly action: Action;
}

/**
 * A recorded cluster that takes actions. Its time only moves forward. An action happens after all events of its time,
 * so the state depends on the seed, the actions and the time, and not on where the run was interrupted.
 */
export class LiveRun {
  readonly seed: number;
  readonly timeline: Timeline;
  readonly #actions: TimedAction[] = [];
  readonly #cluster: BaseSimCluster;
  readonly #recorder: Recorder;
  readonly #operator: Operator;

  /** Runs up to `time`. An action that is impossible, as in a link from another version, is skipped with an event. */
  static async start(seed: number, actions: readonly TimedAction[] = [], time = 0): Promise<LiveRun> {
    const run = new LiveRun(seed);
    for (const { at, action } of actions) {
      await run.runTo(at);
      const refusal = await run.act(action);
      if (refusal !== undefined) run.#recorder.addEvent(`The link's action "${action.type}" is skipped. ${refusal}`);
    }
    await run.runTo(time);
    return run;
  }

  private constructor(seed: number) {
    // No view shows encoded messages, and the codec would be a tenth of the download.
    const cluster = new BaseSimCluster({ ...CLUSTER, seed });
    const recorder = new Recorder(cluster, 0, false);
    this.seed = seed;
    this.timeline = recorder.timeline;
    this.#cluster = cluster;
    this.#recorder = recorder;
    this.#operator = new Operator(cluster, recorder);
    cluster.kernel.observer = (isSettled) => {
      if (isSettled) recorder.record();
    };
    cluster.onRole = ({ id }, _group, role, term) => {
      recorder.addEvent(`${id} is ${role === 'preCandidate' ? 'pre-candidate' : role} in term ${term}`);
    };
    cluster.kernel.after(0, () => {
      for (const node of cluster.nodes) if (node.begins === 'founds') node.start();
    });
  }

  get now(): number {
    return this.#cluster.now;
  }

  get actions(): readonly TimedAction[] {
    return this.#actions;
  }

  get isOver(): boolean {
    return this.now >= MAX_TIME || this.#cluster.kernel.violation !== undefined;
  }

  /** Stops early at the time limit or at a violation. */
  async runTo(time: number): Promise<void> {
    const { kernel } = this.#cluster;
    await kernel.run(() => false, Math.min(time, MAX_TIME));
    if (kernel.violation !== undefined) this.#recorder.record();
  }

  /** Runs to the next visible change, but not beyond `limit`. */
  async runToChange(limit: number): Promise<void> {
    const { last } = this.timeline;
    while (this.timeline.last === last && this.now < limit && !this.isOver)
      await this.runTo(Math.min(this.#cluster.kernel.queue.next, limit));
  }

  /** Performs an action now, or returns why it is impossible. */
  async act(action: Action): Promise<string | undefined> {
    const refusal = refusalOf(this.timeline.last, action);
    if (refusal !== undefined) return refusal;
    this.#actions.push({ at: this.now, action });
    this.#cluster.kernel.after(0, () => this.#operator.perform(action));
    await this.runTo(this.now);
    return undefined;
  }
}
