/**
 * The parts of a comma-separated list, without spaces around them. Empty parts are skipped: scripts and templates leave
 * them behind.
 * @internal
 */
export function commaList(text: string): string[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}
