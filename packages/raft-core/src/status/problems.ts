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

/** Something listens at the node's address, but TLS or the protocol fails. The fault may be on either side. */
export function handshakeProblem(node: string, detail: string | undefined): Problem {
  const advice =
    'with TLS, check that both nodes trust the same CA, and that their certificates are signed by it, have not ' +
    'expired and name their hosts (docs/security.md). Also check that no other program or transport uses that address';
  return { severity: 'error', text: `the handshake with ${node} fails`, detail, advice };
}
