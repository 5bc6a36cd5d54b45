import type { Problem } from '@lolraft/raft-core/internal';

/** A node sends its notes as plain text. This is the form of the note about a quota. */
const QUOTA_NOTE = /^(the store is (?:nearly )?full[^(]*) \(([^)]*)\): ([^;]*)$/;

/** A failed check of a node, or a note in its status. */
export function noteProblem(node: string, note: string): Problem {
  const [, state, detail, advice] = QUOTA_NOTE.exec(note) ?? [];
  if (state === undefined) return { severity: 'warning', node, text: `${node}: ${note}` };
  return { severity: state.includes('nearly') ? 'warning' : 'error', node, text: `${node}: ${state}`, detail, advice };
}
