import type { Repository } from '../repository.js';

export const STABILITY = 'docs/reference/stability.md';

/** An importable name, as the page on stability classifies it. */
export interface ClassifiedEntry {
  readonly name: string;
  /** The heading above the entry's table. */
  readonly group: string;
  /** The second column of the entry's row, as Markdown. */
  readonly description: string;
}

/** Reads the tables whose first column is `entry`, in their order. */
export function readStability(repository: Repository): ClassifiedEntry[] {
  const entries: ClassifiedEntry[] = [];
  let group = '';
  for (const block of repository
    .read(STABILITY)
    .trim()
    .split(/\n{2,}/)) {
    if (block.startsWith('#')) group = block.replace(/^#+ /, '');
    if (!block.startsWith('| entry |')) continue;
    for (const row of block.split('\n').slice(2)) {
      const [, names = '', description = ''] = row.split('|').map((cell) => cell.trim());
      for (const name of names.replaceAll('`', '').split(', ')) entries.push({ name, group, description });
    }
  }
  return entries;
}
