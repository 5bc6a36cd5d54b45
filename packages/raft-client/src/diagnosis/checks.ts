import type { NodeStatus } from '@lolraft/raft-core';
import { type FailedCheck, readReleasedCheck } from '@lolraft/raft-core/internal';
import { withAdvice } from './advice.js';
import type { Problem, ProblemKind } from './problem.js';
import { asStated, byHand } from './remedy.js';

/** A kind becomes the value of a label, and part of a name in `/readyz`. */
const KIND = /^\w{1,40}$/;
/** The checks of released builds whose names are kinds today. */
const RELEASED_KINDS = new Set(['archive', 'clock', 'conversion', 'drill', 'migration', 'sqlite', 'tasks']);
/** These would stand in every row of a table. */
const NOT_IN_TABLES = new Set(['certificate', 'expiry']);

/** The first releases send their failed checks only as settings. */
export function failedChecksOf({ problems, settings }: NodeStatus): readonly FailedCheck[] {
  const notes = settings.filter(({ name }) => name === 'files' || name === 'notes');
  return problems ?? notes.map(({ name, value }) => ({ name, text: String(value) }));
}

/** Whether the check reports a delay of the process. As an error, it is the reason for a write that hangs. */
export function isDelay({ kind }: FailedCheck): boolean {
  return kind === 'eventLoop' || kind === 'threadPool';
}

export function checkProblem(node: string, check: FailedCheck): Problem {
  const note = withAdvice(check.text);
  const released = check.severity === undefined ? readReleasedCheck(note) : undefined;
  const { kind: stated = 'check', severity = 'warning', peers = [] } = released ?? check;
  const kind = released !== undefined && RELEASED_KINDS.has(check.name) ? check.name : stated;
  return {
    // Users and newer builds have further kinds.
    kind: KIND.test(kind) ? (kind as ProblemKind) : 'check',
    severity,
    subject: node,
    check: check.name,
    text: `${node}: ${released?.text ?? note}`,
    detail: released?.detail,
    ...(released?.advice === undefined ? asStated(note) : byHand(released.advice)),
    note: NOT_IN_TABLES.has(kind) ? undefined : note,
    ...(isDelay(check) && severity === 'error' && { impairs: node }),
    separates: peers.map((peer) => [node, peer] as const),
  };
}
