import type { SnapshotSource } from '@lolraft/raft-core';
import { bytesOf, type Difference, isSameResult, resultOf, show, stateDifference } from './difference.js';
import { AppTestError } from './errors.js';
import { describeStep, type Instance, type Step } from './instance.js';

const ADVICE =
  'Only the leader runs a command, and the others store its changes. So look for code that changes stored data ' +
  'afterwards, or for SQL that gives other rows on each node';

/** The states after one entry, by the label of the node. */
type States = Map<string, SnapshotSource>;

/** Compares the results and the states of nodes. A node's label says how it got its state. */
export class Comparison {
  /** The highest index that a node has applied. */
  lastIndex = 0;
  /** The last entry that ran code of the app. */
  lastStep: Step | undefined;
  /** By index: the first response of any node. */
  readonly #responses = new Map<number, { readonly label: string; readonly response: Uint8Array }>();
  /** By index: the entries since the states were last equal. Their states are read only to explain a difference. */
  #recent = new Map<number, { readonly step: Step; readonly states: States }>();
  #difference: AppTestError | undefined;

  /** The number of entries since the last call of `compare`. */
  get unchecked(): number {
    return this.#recent.size;
  }

  /** Records a node's response and state after it has applied an entry, also at a replay. */
  record(label: string, instance: Instance, step: Step, response: Uint8Array): void {
    const first = this.#responses.get(step.index);
    if (first === undefined) {
      this.#responses.set(step.index, { label, response: Buffer.from(response) });
      this.#recent.set(step.index, { step, states: new Map() });
      this.lastIndex = step.index;
      if (step.kind !== 'other') this.lastStep = step;
    } else if (Buffer.compare(first.response, response) !== 0) {
      const values = [show(resultOf(first.response)), show(resultOf(response))] as const;
      // If only the digests of the states differ, the comparison of the states says more.
      if (values[0] !== values[1] || !isSameResult(first.response, response))
        this.#difference ??= differs(step, [first.label, label], { path: 'its result', values });
    }
    const states = step.kind === 'other' ? undefined : this.#recent.get(step.index)?.states;
    if (states?.has(label) === false) states.set(label, instance.state());
  }

  /**
   * Compares nodes that have applied the same entries.
   * @param nodes by their labels.
   * @throws {AppTestError} `NODES_DIFFER`
   */
  async compare(nodes: ReadonlyMap<string, Instance>): Promise<void> {
    const recent = [...this.#recent.values()];
    const { lastStep } = this;
    this.#recent = new Map();
    const present: States = new Map([...nodes].map(([label, instance]) => [label, instance.state()]));
    try {
      const error = this.#difference ?? (await compareStates(lastStep, present));
      if (error === undefined) return;
      for (const { step, states } of recent) {
        const earliest = await compareStates(step, states);
        if (earliest !== undefined) throw earliest;
      }
      throw error;
    } finally {
      for (const states of [present, ...recent.map((each) => each.states)])
        for (const state of states.values()) state.release?.();
    }
  }
}

async function compareStates(step: Step | undefined, states: States): Promise<AppTestError | undefined> {
  let first: { readonly label: string; readonly bytes: Buffer } | undefined;
  for (const [label, state] of states) {
    const bytes = await bytesOf(state);
    first ??= { label, bytes };
    const difference = await stateDifference(first.bytes, bytes);
    if (difference !== undefined) return differs(step, [first.label, label], difference);
  }
  return undefined;
}

function differs(
  step: Step | undefined,
  labels: readonly [string, string],
  { path, values }: Difference,
): AppTestError {
  return new AppTestError(
    'NODES_DIFFER',
    `the nodes differ ${step === undefined ? 'from the start' : `after ${describeStep(step)}`}: ` +
      `${path} is ${values[0]} on ${labels[0]}, and ${values[1]} on ${labels[1]}. ${ADVICE}`,
  );
}
