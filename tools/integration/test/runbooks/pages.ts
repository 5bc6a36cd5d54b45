import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ROOT } from '../support/shell.js';

export const FOLDER = fileURLToPath(new URL('docs/runbooks/', ROOT));

export const read = (page: string): string => readFileSync(path.join(FOLDER, page), 'utf8');

interface Selection {
  /** Decides between the sections "With shards" and "Without shards". */
  readonly hasShards: boolean;
  /** The heading of the only section to take, or `''` for the text before the first one. Default: all sections. */
  readonly section?: string | undefined;
}

const headingOf = (section: string): string => section.slice(0, section.indexOf('\n'));

/** The blocks of commands of a runbook, as they are printed. */
export function blocksOf(page: string, { hasShards, section }: Selection): string[] {
  const other = hasShards ? 'Without shards' : 'With shards';
  const blocks = `\n${read(page)}`
    .split(/^## /m)
    .filter((text) => section === undefined || headingOf(text) === section)
    .flatMap((text) => (headingOf(text) === other ? [] : text.split(/^### /m)))
    .filter((text) => headingOf(text) !== other)
    .flatMap((text) => [...text.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block = '']) => block));
  if (blocks.length === 0) throw new Error(`${page} has no commands${section === undefined ? '' : ` in "${section}"`}`);
  return blocks;
}

export interface PracticeNode {
  /** The node is `n${id}`. */
  readonly id: number;
  /** What the practice functions add to `PORT`. */
  readonly number: number;
}

/** The nodes that a page's n1, n2... stand for. */
export type Roles = Readonly<Record<number, PracticeNode>>;

const NUMBER = /(?<=\baddress |\b(?:settings|readdress) n\d+ |\bfor n in (?:\d+ )*)\d+\b/;
const ID = /(?<=\bn)\d+\b/;

/** Puts the ids and numbers of real nodes in place of a page's examples, as a reader does. */
export function withNodes(commands: string, roles: Roles): string {
  return commands.replaceAll(new RegExp(`(${ID.source})|${NUMBER.source}`, 'g'), (digits, id: string | undefined) => {
    const node = roles[Number(digits)];
    if (node === undefined) throw new Error(`no node stands for number ${digits} in:\n${commands}`);
    return String(id === undefined ? node.number : node.id);
  });
}
