import { readFileSync } from 'node:fs';
import path from 'node:path';
import { freePortRange } from '@lolraft/tool-process-kit';
import { root } from '../../src/workspace.js';

const read = (page: string): string => readFileSync(path.join(root, page), 'utf8');

/** The shell blocks of a page between this heading and the next. @throws if there is none. */
export function shellBlocks(heading: string, page = 'docs/packages.md'): [string, ...string[]] {
  const section = read(page)
    .split(/^#+ /m)
    .find((text) => text.startsWith(`${heading}\n`));
  const [first, ...others] = [...(section ?? '').matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, text = '']) => text);
  if (first === undefined) throw new Error(`${page} has no commands under "${heading}"`);
  return [first, ...others];
}

/** The programs of a page that begin with their file name, by that name. Their ports are replaced by free ones. */
export async function programsOf(page: string): Promise<Map<string, string>> {
  const base = await freePortRange(3);
  return new Map(
    [...read(page).matchAll(/```ts\n\/\/ ([\w-]+\.mts)\n([\s\S]*?)```/g)].map(([, name = '', text = '']) => [
      name,
      text.replace(/\b700([1-3])\b/g, (_, digit) => String(base + Number(digit) - 1)),
    ]),
  );
}

/** Replaces the placeholder git URL of the docs with that of a local clone. */
export function withGitUrl(command: string, clone: string): string {
  return command.replace('git+https://HOST/PATH/lol.git', `git+file://${clone}`);
}
