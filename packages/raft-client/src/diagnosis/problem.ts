import type { NodeStatus } from '@lolraft/raft-core';
import { withAdvice } from './advice.js';
import { parseDialNote, refusalRemedy, UNUSABLE_FILES } from './certificates.js';
import { parseQuotaNote, quotaState } from './quota-note.js';
import { asStated, byCommand, byHand, type Remedy } from './remedy.js';

/** Every kind of problem, by whether a cluster that has it is unhealthy. One with the severity `error` always is. */
const KINDS = {
  failing: [
    ...(['noLeader', 'noMajority', 'severalClusters', 'down', 'handshake', 'statusRefused', 'noReplica'] as const),
    ...(['stopped', 'oldCopy', 'diverged', 'snapshotUnreadable', 'snapshotBlocks', 'secondHistory'] as const),
    ...(['otherNode', 'otherCluster', 'otherDirectory', 'disconnected', 'notFollowing', 'lag', 'loading'] as const),
    ...([
      'diskFull',
      'diskHangs',
      'applyStalled',
      'loadStalled',
      'notMember',
      'notSurveyed',
      'waiting',
      'promoting',
      'certificate',
      'notConnected',
    ] as const),
    // Found by sharding.
    ...(['unserved', 'directoryDown', 'halted', 'replicaMissing', 'tooFewReplicas', 'ownAddress'] as const),
  ],
  passing: [
    ...(['learner', 'snapshotFailed', 'diskSlow', 'quota', 'check', 'files'] as const),
    // Found by sharding. A group is also under-replicated while its members change.
    ...(['underReplicated', 'moveStalled', 'drainBlocked', 'conversion', 'noMap'] as const),
  ],
};

export type ProblemKind = (typeof KINDS)[keyof typeof KINDS][number];

/** `unknown`: the node lacks the information to say that all is well. */
export type Severity = 'error' | 'warning' | 'unknown';

export interface Problem extends Remedy {
  readonly kind: ProblemKind;
  readonly severity: Severity;
  readonly text: string;
  /** The id with which `text` begins. If it is set, the page merges the same problem of several nodes. */
  readonly node?: string;
  /** The node that does not count towards a majority because of it. */
  readonly impairs?: string;
  /** Pairs of nodes that do not count towards the same majority because of it. */
  readonly separates?: readonly (readonly [string, string])[];
  /** Such as the error of a connection. */
  readonly detail?: string | undefined;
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
  return note ?? `${text}${detail === undefined ? '' : ` (${detail})`}${advice === '' ? '' : `: ${advice}`}`;
}

/** For the page, whose readers need no token. */
export function withoutNote(problem: Problem): Problem {
  return { ...problem, note: undefined };
}

export function errorOf(kind: ProblemKind, text: string, remedy: Remedy, more?: Partial<Problem>): Problem {
  return { kind, severity: 'error', text, ...remedy, ...more };
}

export function warningOf(...[kind, text, remedy, more]: Parameters<typeof errorOf>): Problem {
  return errorOf(kind, text, remedy, { severity: 'warning', ...more });
}

export function unknownOf(...[kind, text, remedy, more]: Parameters<typeof errorOf>): Problem {
  return errorOf(kind, text, remedy, { severity: 'unknown', ...more });
}

export function diskFullProblem(node: string): Problem {
  const advice = byHand('free space on its volume, or enlarge the volume. The node then continues by itself');
  return errorOf('diskFull', `the disk of ${node} is full`, advice, { impairs: node });
}

export function diskHangs({ disk }: NodeStatus): boolean {
  return disk?.state === 'slow' && disk.oldest >= MAX_DISK_WAIT;
}

export function diskHangsProblem(node: string): Problem {
  const advice = byHand('check its volume, and what else uses it');
  return errorOf('diskHangs', `the disk of ${node} hangs`, advice, { impairs: node });
}

/** Whether the error of a request is from a node that runs with an empty directory. It has no code of its own. */
export function isWaiting(message: string | undefined): boolean {
  return /NOT_INITIALIZED|waits to be initialized/.test(message ?? '');
}

/** @param message The node's error. If a member refuses the node, `remedy` cannot help yet. */
export function waitingProblem(node: string, remedy: Remedy, message = ''): Problem {
  const [, peer, reason = ''] = /It cannot ask (\S+): (.*)/.exec(message) ?? [];
  if (peer === undefined) return errorOf('waiting', `${node} runs without data, and waits for its cluster`, remedy);
  const text = `${node} runs without data, and cannot ask ${peer} for its cluster (${reason})`;
  return errorOf('waiting', text, refusalRemedy(reason, node, peer));
}

/** @param isAvailable Whether the cluster has a majority, which a renewal needs. */
export function renewalRemedy(node: string, isAvailable: boolean, flags = ''): Remedy {
  const restart = 'start it with its original directory. If that is lost,';
  return isAvailable
    ? byCommand(`raftctl renew ${node}${flags}`, `${restart} and the node is not renewed by itself, run`)
    : byHand(`${restart} remove nothing, and restore the majority first`);
}

export function loadingProblem(node: string): Problem {
  return warningOf('loading', `${node} is loading a snapshot`, byHand('wait until it has caught up'), {
    impairs: node,
  });
}

export function divergenceProblem(node: string, detail: string): Problem {
  const advice = byHand('run the same deterministic code on all nodes, and read docs/comparison.md');
  return errorOf('diverged', `replicas differ on ${node}`, advice, { detail: withAdvice(detail) });
}

export function lagProblem(node: string): Problem {
  const advice = byHand('if its lag does not shrink, check its disk, processor and network');
  return warningOf('lag', `${node} is far behind the leader`, advice, { impairs: node });
}

/** A failed check of a node. */
export function noteProblem(node: string, note: string): Problem {
  const text = `${node}: ${note}`;
  const separates = parseDialNote(note)?.map((peer) => [node, peer] as const);
  if (separates !== undefined) return errorOf('certificate', text, asStated(note), { separates });
  if (note.endsWith(UNUSABLE_FILES)) return warningOf('files', text, asStated(note), { node, note });
  // Not for the tables, where it is overlooked, and would stand in every row.
  if (/ expire[sd] at \d/.test(note)) return warningOf('check', text, asStated(note), { node });
  const quota = parseQuotaNote(note);
  if (quota === undefined) return warningOf('check', text, asStated(note), { node, note });
  const { isFull, size: detail, advice } = quota;
  return (isFull ? errorOf : warningOf)('quota', `${node}: ${quotaState(isFull)}`, byHand(advice), {
    node,
    note,
    detail,
  });
}
