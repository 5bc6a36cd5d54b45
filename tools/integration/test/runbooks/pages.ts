import { readdirSync } from 'node:fs';
import path from 'node:path';
import { type Block, blocksOf, read } from '../support/pages/pages.js';
import { root } from '../support/pages/root.js';

const FOLDER = 'docs/runbooks';
export const RUNBOOKS = readdirSync(path.join(root, FOLDER));
export const REFERENCE = '../reference/recovery.md';

export const textOf = (page: string): string => read(path.join(FOLDER, page));

/** The blocks of a page, or those directly below one heading. */
export function stepsOf(page: string, heading?: string): Block[] {
  const lines = textOf(page).split('\n');
  const headingOf = ({ line }: Block) => lines.slice(0, line).findLast((text) => text.startsWith('##'));
  const blocks = blocksOf(path.join(FOLDER, page)).filter(
    // runbook-drill.system.ts and raftctl-sql.system.ts run those two.
    (block) =>
      !['ts drill', 'sh sqlite'].includes(block.language) &&
      (heading === undefined || headingOf(block)?.replace(/^#+ /, '') === heading),
  );
  if (blocks.length === 0) throw new Error(`${page} has no commands${heading === undefined ? '' : ` in "${heading}"`}`);
  return blocks;
}
