import type { NodeStatus } from '../../model/service.js';

/** The wire format's limit on the value of a setting. */
const MAX_TEXT = 1024;

/** Something that a host reports about itself. `problem` returns undefined while all is well. */
export interface ProblemCheck {
  readonly name: string;
  problem(): string | undefined;
}

export function failedChecks(checks: readonly ProblemCheck[]): NonNullable<NodeStatus['problems']> {
  return checks.map((check) => ({ name: check.name, text: check.problem() ?? '' })).filter(({ text }) => text !== '');
}

/** Adds the failed checks to a status. Released builds read them from the settings `files` and `notes`. */
export function withProblems(status: NodeStatus, checks: readonly ProblemCheck[]): NodeStatus {
  const problems = failedChecks(checks);
  if (problems.length === 0) return status;
  const settings = ['files', 'notes'].flatMap((name) => {
    const texts = problems.filter((each) => (each.name === 'files') === (name === 'files')).map(({ text }) => text);
    return texts.length === 0 ? [] : { name, value: texts.join('; ').slice(0, MAX_TEXT) };
  });
  return { ...status, problems, settings: [...status.settings, ...settings] };
}
