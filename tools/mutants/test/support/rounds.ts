import ts from 'typescript';
import type { Edit } from '../../src/mutant.js';

/** A file with some edits that do not touch each other. */
export interface Round<T> {
  readonly text: string;
  readonly members: readonly T[];
}

/** The end offsets of a source file's statements and class members. */
function endsOfParts(text: string): number[] {
  const { statements } = ts.createSourceFile('module.ts', text, ts.ScriptTarget.ESNext);
  return statements.flatMap((statement) => [
    ...(ts.isClassDeclaration(statement) ? statement.members.map(({ end }) => end) : []),
    statement.end,
  ]);
}

/**
 * Combines the edits into as few files as possible, with at most one edit per function. Type-checking these is much
 * faster than a file per edit, and equivalent, because functions see only each other's signatures.
 * @param editOf The edit of a member. Its text must occur exactly once in the file.
 */
export function inRounds<T>(text: string, members: readonly T[], editOf: (member: T) => Edit): Round<T>[] {
  const ends = endsOfParts(text);
  const rounds: { readonly taken: Set<number>; readonly members: T[] }[] = [];
  const offsetOf = (member: T): number => text.indexOf(editOf(member).find);
  for (const member of members) {
    const from = offsetOf(member);
    const last = from + editOf(member).find.length - 1;
    const parts = [...ends.keys()].filter((i) => (ends[i - 1] ?? 0) <= last && (ends[i] ?? 0) > from);
    let round = rounds.find(({ taken }) => parts.every((part) => !taken.has(part)));
    if (round === undefined) rounds.push((round = { taken: new Set(), members: [] }));
    round.members.push(member);
    for (const part of parts) round.taken.add(part);
  }
  return rounds.map((round) => {
    // Apply from the end, so that the other offsets stay valid.
    const backwards = round.members.toSorted((a, b) => offsetOf(b) - offsetOf(a));
    const changed = backwards.reduce((before, member) => {
      const at = offsetOf(member);
      const { find, replace } = editOf(member);
      return before.slice(0, at) + replace + before.slice(at + find.length);
    }, text);
    return { text: changed, members: round.members };
  });
}
