/** Replaces a part that the text must have exactly once. */
export function replaceOnce(text: string, before: string, after: string): string {
  const parts = text.split(before);
  if (parts.length !== 2) throw new Error(`expected one "${before}", and found ${parts.length - 1} in:\n${text}`);
  return parts.join(after);
}

/** Applies a diff as the manual prints it: without line numbers, and with a line `…` between two hunks. */
export function applyDiff(text: string, diff: string): string {
  return diff.split('…\n').reduce((edited, hunk) => {
    const without = (lines: RegExp): string => hunk.replaceAll(lines, '').replaceAll(/^./gm, '');
    return replaceOnce(edited, without(/^\+.*\n/gm), without(/^-.*\n/gm));
  }, text);
}
