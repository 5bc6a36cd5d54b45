import type { DefaultTheme } from 'vitepress';
import { CONTENTS } from '../contents.js';
import { BookError } from '../errors.js';
import type { Repository } from '../repository.js';
import { readPackages } from './packages.js';
import { routeOf } from './page.js';

/** The number of parts that are expanded on every page. */
const EXPANDED_PARTS = 2;

/**
 * The files of the book and their sidebar: the table of contents, then the READMEs of the other packages.
 * @throws {BookError} if a page under docs/ is not in the table of contents.
 */
export function readContents(repository: Repository): { files: string[]; sidebar: DefaultTheme.SidebarItem[] } {
  const listed = Object.values(CONTENTS).flatMap((part) => Object.keys(part));
  const unlisted = repository.filesIn('docs').filter((file) => /(?<!\.api)\.md$/.test(file) && !listed.includes(file));
  if (unlisted.length > 0) throw new BookError('UNLISTED_PAGE', 'add these to tools/book/src/contents.ts:', unlisted);

  const readmes = Object.fromEntries(
    readPackages(repository.root)
      .map(({ folder, name }) => [`${folder}/README.md`, name.replace('@lolraft/', '')] as const)
      .filter(([file]) => !listed.includes(file)),
  );
  const sidebar = Object.entries({ ...CONTENTS, 'Other packages': readmes }).map(([text, pages], position) => ({
    text,
    collapsed: position >= EXPANDED_PARTS,
    items: Object.entries(pages).map(([file, label]) => ({
      text: label,
      link: `/${routeOf(file).replace(/index$/, '')}`,
    })),
  }));
  return { files: [...listed, ...Object.keys(readmes)], sidebar };
}
