export const GENERATED = 'docs/reference/generated';

export const code = (text: string): string => `\`${text}\``;

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

/** Turns the paths of pages, such as `docs/security.md`, into links from a generated page. */
const linkPages = (text: string): string =>
  text.replaceAll(/`?\bdocs\/(([\w/-]+)\.md(?:#[\w-]+)?)`?/g, '[$2](../../$1)');

/** Wraps a paragraph at 120 characters. */
export const paragraph = (text: string): string =>
  linkPages(oneLine(text))
    .replaceAll(/(\S.{0,119})(?: |$)/g, '$1\n')
    .trimEnd();

/** Escapes plain text, such as a help text. */
export const escapeText = (text: string): string => text.replaceAll(/[\\*[]/g, '\\$&').replaceAll('<', '&lt;');

/** Returns an empty string if there are no rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => linkPages(oneLine(cell)).replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), `${'|---'.repeat(head.length)}|`, ...rows.map(line)].join('\n');
}

/** The largest binary unit that divides a number of bytes. */
export function formatBytes(bytes: number): string {
  const power = [3, 2, 1].find((each) => bytes > 0 && bytes % 1024 ** each === 0) ?? 0;
  return `${(bytes / 1024 ** power).toLocaleString('en')} ${['bytes', 'KiB', 'MiB', 'GiB'][power]}`;
}
