import { ProtocolError } from '@lolraft/raft-core/client/internal';

/**
 * Checks the term of a message that only a node with a term can send. Refusals that a node sends without adopting the
 * request's term are not checked: the node may be in term 0.
 * @throws {ProtocolError} on 0.
 */
export function checkedTerm(term: number): number {
  if (term < 1) throw new ProtocolError('a peer message has term 0');
  return term;
}
