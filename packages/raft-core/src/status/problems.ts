// Problems that clusters with and without shards have in common.
import type { Problem } from './report.js';

/** Entries. A healthy follower of a busy leader is a few batches behind. */
const MAX_LAG = 10_000;

export function diskFullProblem(node: string): Problem {
  const advice = 'free space on its volume, or enlarge the volume. The node then continues by itself';
  return { severity: 'error', text: `the disk of ${node} is full`, advice };
}

export function divergenceProblem(node: string, detail: string): Problem {
  const advice = 'run the same deterministic code on all nodes, and read docs/comparison.md';
  return { severity: 'error', text: `replicas differ on ${node}`, detail, advice };
}

/** Empty if the lag, in entries, is normal. */
export function lagProblems(node: string, lag = 0): Problem[] {
  const advice = 'if its lag does not shrink, check its disk, processor and network';
  return lag > MAX_LAG ? [{ severity: 'warning', text: `${node} is far behind the leader`, advice }] : [];
}
