import type { FailedCheck } from '@lolraft/raft-core/internal';
import { withAdvice } from './advice.js';
import type { Problem, ProblemKind } from './problem.js';
import { asStated } from './remedy.js';

/** The valid kinds of a check. A kind becomes the value of a label, and part of a name in `/readyz`. */
const KIND = /^\w{1,40}$/;
/** The kinds that get no note, because it would appear in every row of a table. */
const NOT_IN_TABLES = new Set(['certificate', 'expiry']);

/** Whether the check reports a delay of the process. As an error, it is the reason for a write that hangs. */
export function isDelay({ kind }: FailedCheck): boolean {
  return kind === 'eventLoop' || kind === 'threadPool';
}

export function checkProblem(node: string, check: FailedCheck): Problem {
  const note = withAdvice(check.text);
  const { kind = 'check', severity = 'warning', peers = [] } = check;
  return {
    // Users and newer builds have further kinds.
    kind: KIND.test(kind) ? (kind as ProblemKind) : 'check',
    severity,
    subject: node,
    check: check.name,
    text: `${node}: ${note}`,
    ...asStated(note),
    note: NOT_IN_TABLES.has(kind) ? undefined : note,
    ...(isDelay(check) && severity === 'error' && { impairs: node }),
    separates: peers.map((peer) => [node, peer] as const),
  };
}
