import { errorMessage } from '../../internal/error-message.js';
import type { FailedCheck, HostCondition, NodeStatus } from '../../model/service.js';

/** The wire format's limit on the value of a setting. */
const MAX_TEXT = 1024;

/** Something that a host reports about itself. Its fields are read after each `problem`, so they may be getters. */
export interface ProblemCheck {
  readonly name: string;
  /** What is wrong, and what to do. Undefined while all is well. No decision depends on this text. */
  problem(): string | undefined;
  /** For scripts and alerts: up to 40 letters, digits and underscores. Default: `check`. */
  readonly kind?: string | undefined;
  /** An error makes the cluster unhealthy. The node stays ready with either. Default: `warning`. */
  readonly severity?: 'error' | 'warning' | undefined;
  /** The members to which this host cannot connect because of the problem. */
  readonly peers?: readonly string[] | undefined;
}

/** A check that throws has failed, and hides no other one. */
export function failedChecks(checks: readonly ProblemCheck[]): FailedCheck[] {
  return checks.flatMap((check): FailedCheck | [] => {
    const { name } = check;
    try {
      const text = check.problem() ?? '';
      if (text === '') return [];
      const { kind, severity, peers } = check;
      return {
        name,
        text,
        kind: typeof kind === 'string' ? kind : 'check',
        severity: severity === 'error' ? 'error' : 'warning',
        ...(Array.isArray(peers) && { peers: peers.map(String) }),
      };
    } catch (error) {
      return { name, text: `its check ${name} cannot run: ${errorMessage(error)}`, kind: 'check', severity: 'warning' };
    }
  });
}

/** Released builds read the failed checks from the settings `files` and `notes`. */
export function withCondition(status: NodeStatus, condition: HostCondition): NodeStatus {
  const { problems = [] } = condition;
  const settings = ['files', 'notes'].flatMap((name) => {
    const texts = problems.filter((each) => (each.name === 'files') === (name === 'files')).map(({ text }) => text);
    return texts.length === 0 ? [] : { name, value: texts.join('; ').slice(0, MAX_TEXT) };
  });
  return { ...status, ...condition, settings: [...status.settings, ...settings] };
}
