import { parseQuotaNote, type Problem, quotaState } from '@lolraft/raft-core/internal';

/** A failed check of a node, or a note in its status. */
export function noteProblem(node: string, note: string): Problem {
  const quota = parseQuotaNote(note);
  if (quota === undefined) return { severity: 'warning', node, text: `${node}: ${note}` };
  const { isFull, size, advice } = quota;
  return { severity: isFull ? 'error' : 'warning', node, text: `${node}: ${quotaState(isFull)}`, detail: size, advice };
}
