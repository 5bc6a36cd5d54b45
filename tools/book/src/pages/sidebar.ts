import type { DefaultTheme } from 'vitepress';
import { MANUAL, type Parts, REFERENCE } from '../contents.js';
import { BookError } from '../errors.js';
import type { Repository } from '../repository.js';
import { routeOf } from './page.js';

/** The number of parts that are expanded on every page. */
const EXPANDED_PARTS = 3;

export const filesOf = (parts: Parts): string[] => Object.values(parts).flatMap((part) => Object.keys(part));

const linkTo = (file: string): string => `/${routeOf(file).replace(/index$/, '')}`;

function sidebarOf(parts: Parts): DefaultTheme.SidebarItem[] {
  return Object.entries(parts).map(([text, pages], position) => ({
    text,
    collapsed: position >= EXPANDED_PARTS,
    items: Object.entries(pages).map(([file, label]) => ({ text: label, link: linkTo(file) })),
  }));
}

/**
 * The files of the table of contents, and the sidebars by URL prefix.
 * @throws {BookError} if a page under docs/ is not in the table of contents.
 */
export function readContents(repository: Repository): { files: string[]; sidebar: DefaultTheme.SidebarMulti } {
  const files = [MANUAL, REFERENCE].flatMap(filesOf);
  const unlisted = repository.filesIn('docs').filter((file) => /(?<!\.api)\.md$/.test(file) && !files.includes(file));
  if (unlisted.length > 0) throw new BookError('UNLISTED_PAGE', 'add these to tools/book/src/contents.ts:', unlisted);

  // The index of the reference is the prefix of all pages in its folder. VitePress takes the first prefix that fits.
  const prefixes = filesOf(REFERENCE)
    .map(linkTo)
    .filter((link) => !/^\/reference\/./.test(link));
  const sidebar = Object.fromEntries(prefixes.map((prefix) => [prefix, sidebarOf(REFERENCE)]));
  return { files, sidebar: { ...sidebar, '/': sidebarOf(MANUAL) } };
}
