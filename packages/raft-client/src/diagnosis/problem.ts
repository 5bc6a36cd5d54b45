import type { NodeStatus } from '@lolraft/raft-core';
import { withAdvice } from './advice.js';
import { parseQuotaNote, quotaState } from './quota-note.js';

/** Every kind of problem, by whether a cluster that has it is unhealthy. One with the severity `error` always is. */
const KINDS = {
  failing: [
    ...(['noLeader', 'noMajority', 'severalClusters', 'down', 'handshake', 'statusRefused', 'noReplica'] as const),
    ...(['stopped', 'oldCopy', 'diverged', 'snapshotUnreadable', 'snapshotBlocks', 'secondHistory'] as const),
    ...(['otherNode', 'otherCluster', 'otherDirectory', 'disconnected', 'notFollowing', 'lag', 'loading'] as const),
    ...(['diskFull', 'diskHangs', 'applyStalled', 'loadStalled', 'notMember', 'notSurveyed'] as const),
    // Found by sharding.
    ...(['unserved', 'directoryDown', 'halted', 'replicaMissing', 'tooFewReplicas', 'ownAddress'] as const),
  ],
  passing: [
    ...(['learner', 'snapshotFailed', 'diskSlow', 'quota', 'check'] as const),
    // Found by sharding. A group is also under-replicated while its members change.
    ...(['underReplicated', 'moveStalled', 'drainBlocked', 'conversion', 'noMap'] as const),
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
  /** The node that does not count towards a majority because of it. */
  readonly impairs?: string;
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
export const MAX_LAG = 10_000;
/** Milliseconds that a write is pending before a slow disk counts as hanging. */
const MAX_DISK_WAIT = 2_000;

export function failsStatus({ kind, severity }: Problem): boolean {
  return severity === 'error' || KINDS.failing.some((failing) => failing === kind);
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
  return errorOf('diskFull', `the disk of ${node} is full`, advice, { impairs: node });
}

export function diskHangs({ disk }: NodeStatus): boolean {
  return disk?.state === 'slow' && disk.oldest >= MAX_DISK_WAIT;
}

export function diskHangsProblem(node: string): Problem {
  const advice = 'check its volume, and what else uses it';
  return errorOf('diskHangs', `the disk of ${node} hangs`, advice, { impairs: node });
}

export function loadingProblem(node: string): Problem {
  return warningOf('loading', `${node} is loading a snapshot`, 'wait until it has caught up', { impairs: node });
}

export function divergenceProblem(node: string, detail: string): Problem {
  const advice = 'run the same deterministic code on all nodes, and read docs/comparison.md';
  return errorOf('diverged', `replicas differ on ${node}`, advice, { detail: withAdvice(detail) });
}

export function lagProblem(node: string): Problem {
  const advice = 'if its lag does not shrink, check its disk, processor and network';
  return warningOf('lag', `${node} is far behind the leader`, advice, { impairs: node });
}

/** A failed check of a node. */
export function noteProblem(node: string, note: string): Problem {
  const quota = parseQuotaNote(note);
  if (quota === undefined) return warningOf('check', `${node}: ${note}`, undefined, { node, note });
  const { isFull, size: detail, advice } = quota;
  return (isFull ? errorOf : warningOf)('quota', `${node}: ${quotaState(isFull)}`, advice, { node, note, detail });
}
