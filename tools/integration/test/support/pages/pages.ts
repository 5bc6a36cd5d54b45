import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './root.js';

export interface Block {
  /** From the root of the repository. */
  readonly page: string;
  readonly line: number;
  /** The fence's info string: a language, and perhaps one more word. */
  readonly language: string;
  readonly text: string;
}

/** All pages except generated ones and the changelog. */
export function pages(): string[] {
  return execFileSync('git', ['ls-files', '-co', '--exclude-standard', '*.md'], { cwd: root, encoding: 'utf8' })
    .split('\n')
    .filter((page) => page !== '' && !/^docs\/(api|reference\/generated)\//.test(page) && page !== 'CHANGELOG.md')
    .filter((page) => existsSync(path.join(root, page)));
}

export const read = (page: string): string => readFileSync(path.join(root, page), 'utf8');

export function blocksOf(page: string): Block[] {
  const text = read(page);
  return [...text.matchAll(/^```([^\n]*)\n([\s\S]*?)^```$/gm)].map(({ 1: language = '', 2: block = '', index }) => ({
    page,
    line: text.slice(0, index).split('\n').length,
    language,
    text: block,
  }));
}

/** The inline code spans, each as one line. */
export function spansOf(page: string): string[] {
  const prose = read(page).replaceAll(/^```[\s\S]*?^```$/gm, '');
  return [...prose.matchAll(/(?<!`)`([^`]+)`(?!`)/g)].map(([, code = '']) => code.replaceAll(/\s+/g, ' '));
}
