// A node that runs with an empty directory responds to each request with an error.
import { type Failure, hasReason, readFailure } from '@lolraft/raft-core/client/internal';
import { withAdvice } from './advice.js';
import { refusalRemedy } from './certificates.js';
import { errorOf, type Problem } from './problem.js';
import { byHand, type Remedy } from './remedy.js';

/** @param error A `RaftError`, or its plain data from `readFailure`. */
export function isWaitingError(error: Failure | undefined): boolean {
  return hasReason(error, 'NOT_INITIALIZED');
}

/** The id in the error of a node that waits for its cluster. Undefined for any other error. */
export function waitingNodeId(error: Failure | undefined): string | undefined {
  return error !== undefined && isWaitingError(error) ? readFailure(error).facts?.node : undefined;
}

/** @param error The node's error. If a member refuses the node, `remedy` cannot help yet. */
export function waitingErrorProblem(node: string, remedy: Remedy, error?: Failure): Problem {
  const { peer, refusal } = (error && readFailure(error).facts) ?? {};
  if (peer === undefined || refusal === undefined) {
    const why = refusal === undefined ? '' : ` (${withAdvice(refusal.message)})`;
    const ownRemedy = refusal === undefined ? remedy : byHand('deal with that first');
    return errorOf('waiting', `${node} runs without data, and waits for its cluster${why}`, ownRemedy);
  }
  const text = `${node} runs without data, and cannot ask ${peer} for its cluster (${refusal.message})`;
  return errorOf('waiting', text, refusalRemedy(refusal, node, peer));
}

export function startingProblem(node: string): Problem {
  return errorOf('waiting', `${node} is starting`, byHand('wait. If this lasts, read its log'), { subject: node });
}
