import { errorMessage } from '../../internal/error-message.js';
import type { FailedCheck } from '../../model/service.js';
import { warnOnce } from '../../internal/warn-once.js';

/** Something that a host reports about itself. Its fields are read after each `problem`, so they may be getters. */
export interface ProblemCheck {
  readonly name: string;
  /** What is wrong, and what to do. Undefined while all is well. No decision depends on this text. */
  problem(): string | undefined;
  /** The problem's kind, for scripts and alerts: up to 40 letters, digits and underscores. Default: `check`. */
  readonly kind?: string | undefined;
  /** An error makes the cluster unhealthy. The node stays ready with either. Default: `warning`. */
  readonly severity?: 'error' | 'warning' | undefined;
  /** The members to which this host cannot connect because of the problem. */
  readonly peers?: readonly string[] | undefined;
}

/** The problem that a check reports, or an empty text. A check that throws has failed, and hides no other one. */
function textOf(check: ProblemCheck): string {
  try {
    // JavaScript may return false, or a promise.
    const text: unknown = check.problem() ?? false;
    if (text === false) return '';
    return typeof text === 'string' ? text : `its check ${check.name} must return a string or undefined`;
  } catch (error) {
    // The error may quote data, and a problem is shown without a token.
    warnOnce(`the check ${check.name} throws`, errorMessage(error));
    return `its check ${check.name} throws: read the warning of its process`;
  }
}

export function failedChecks(checks: readonly ProblemCheck[]): FailedCheck[] {
  return checks.flatMap((check): FailedCheck | [] => {
    const text = textOf(check);
    if (text === '') return [];
    const { name, kind, severity, peers } = check;
    return {
      name,
      text,
      kind: typeof kind === 'string' ? kind : 'check',
      severity: severity === 'error' ? 'error' : 'warning',
      ...(Array.isArray(peers) && { peers: peers.map(String) }),
    };
  });
}
