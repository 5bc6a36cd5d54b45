import { type Block, blocksOf, read } from './pages.js';

/** The example that a page begins with: its first block, and those that follow in the same section. */
export function openingOf(page: string): Block[] {
  const blocks = blocksOf(page);
  const [first] = blocks;
  if (first === undefined) throw new Error(`${page} has no example`);
  const end = read(page)
    .split('\n')
    .findIndex((line, index) => index >= first.line && /^##+ /.test(line));
  return blocks.filter(({ line }) => end < 0 || line <= end);
}

/** The output that a script states in comments of the form `# prints "this" and "that"`. */
export function statedOutput(script: string): string[] {
  return [...script.matchAll(/# prints (.*)/g)].flatMap(([, comment = '']) =>
    [...comment.matchAll(/"([^"]+)"/g)].map(([, text = '']) => text),
  );
}
