import { withAdvice } from './advice.js';
import { parseQuotaNote, quotaState } from './quota-note.js';

/** Every kind of problem, by whether `status` exits with 1 for it. Scripts depend on that. */
const KINDS = {
  failing: [
    ...(['noLeader', 'noMajority', 'severalClusters', 'down', 'handshake', 'statusRefused', 'noReplica'] as const),
    ...(['stopped', 'oldCopy', 'diverged', 'snapshotUnreadable', 'snapshotBlocks'] as const),
    // Found by sharding.
    ...(['unserved', 'directoryDown', 'halted', 'replicaMissing', 'tooFewReplicas', 'ownAddress'] as const),
  ],
  passing: [
    ...(['staleLeader', 'secondHistory', 'notMember', 'notSurveyed', 'learner', 'notFollowing', 'lag'] as const),
    ...(['otherNode', 'otherCluster', 'otherDirectory', 'disconnected'] as const),
    ...(['snapshotFailed', 'diskFull', 'diskSlow', 'quota', 'check', 'applyStalled', 'loadStalled'] as const),
    // Found by sharding. A diverged replica that has stopped serving is also `replicaMissing`.
    ...(['underReplicated', 'shardDiverged', 'moveStalled', 'drainBlocked', 'conversion', 'noMap'] as const),
  ],
};

export type ProblemKind = (typeof KINDS)[keyof typeof KINDS][number];

/** `unknown`: the node lacks the information to say that all is well. */
export type Severity = 'error' | 'warning' | 'unknown';

export interface Problem {
  readonly kind: ProblemKind;
  readonly severity: Severity;
  readonly text: string;
  /** The id with which `text` begins. If it is set, the page merges the same problem of several nodes. */
  readonly node?: string;
  /** Such as the error of a connection. */
  readonly detail?: string | undefined;
  /** What to do. Absent if `text` says it. */
  readonly advice?: string | undefined;
  /** The endpoint whose response shows the problem. */
  readonly endpoint?: string | undefined;
  /** Its wording in the tables of the command lines. It may quote keys and errors of the app. */
  readonly note?: string | undefined;
}

/** Entries. A healthy follower of a busy leader is a few batches behind. */
const MAX_LAG = 10_000;

export function failsStatus({ kind }: Problem): boolean {
  return KINDS.failing.some((failing) => failing === kind);
}

/** For a command line. */
export function problemLine({ note, text, detail, advice }: Problem): string {
  return note ?? `${text}${detail === undefined ? '' : ` (${detail})`}${advice === undefined ? '' : `: ${advice}`}`;
}

/** For the page, whose readers need no token. */
export function withoutNote(problem: Problem): Problem {
  return { ...problem, note: undefined };
}

export function errorOf(kind: ProblemKind, text: string, advice: string | undefined, more?: Partial<Problem>): Problem {
  return { kind, severity: 'error', text, advice, ...more };
}

export function warningOf(...[kind, text, advice, more]: Parameters<typeof errorOf>): Problem {
  return errorOf(kind, text, advice, { severity: 'warning', ...more });
}

export function unknownOf(...[kind, text, advice, more]: Parameters<typeof errorOf>): Problem {
  return errorOf(kind, text, advice, { severity: 'unknown', ...more });
}

export function diskFullProblem(node: string): Problem {
  const advice = 'free space on its volume, or enlarge the volume. The node then continues by itself';
  return errorOf('diskFull', `the disk of ${node} is full`, advice);
}

export function divergenceProblem(node: string, detail: string): Problem {
  const advice = 'run the same deterministic code on all nodes, and read docs/comparison.md';
  return errorOf('diverged', `replicas differ on ${node}`, advice, { detail: withAdvice(detail) });
}

/** Empty if the lag, in entries, is normal. */
export function lagProblems(node: string, lag = 0): Problem[] {
  const advice = 'if its lag does not shrink, check its disk, processor and network';
  return lag > MAX_LAG ? [warningOf('lag', `${node} is far behind the leader`, advice)] : [];
}

/** A failed check of a node. */
export function noteProblem(node: string, note: string): Problem {
  const quota = parseQuotaNote(note);
  if (quota === undefined) return warningOf('check', `${node}: ${note}`, undefined, { node, note });
  const { isFull, size: detail, advice } = quota;
  return (isFull ? errorOf : warningOf)('quota', `${node}: ${quotaState(isFull)}`, advice, { node, note, detail });
}
