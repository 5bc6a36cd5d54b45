import { MANUAL, type Parts, REFERENCE } from '../contents.js';
import { BookError } from '../errors.js';
import type { Repository } from '../repository.js';
import { type Page, routeOf } from './page.js';

/**
 * The first page: the README's program beside a running scene, then a link to every page. It only leads to
 * others, so it has no file under docs/.
 * @throws {BookError} if the README has no program.
 */
export function homePage(repository: Repository): Page {
  const program = /^```ts\b.*?^```$/ms.exec(repository.read('README.md'))?.[0];
  if (program === undefined) throw new BookError('NO_PROGRAM', 'the home page needs a ts block in:', ['README.md']);
  const markdown = [
    box('home-intro', [
      '# Raft for TypeScript',
      'Write a small state machine. lol runs it on several machines, inside your Node.js processes, and keeps its data when a machine fails.',
      box('home-actions', ['[Your first app](/guide.md) [What lol is for](/introduction.md)']),
    ]),
    box('home-showcase', [program, '<BookPlayground scene="election" :demo="true" />']),
    '## Manual',
    directory(MANUAL),
    '## Reference',
    directory(REFERENCE),
  ].join('\n\n');
  return { route: 'index', markdown, frontMatter: { layout: 'home', search: false } };
}

function directory(parts: Parts): string {
  const lists = Object.entries(parts).map(([title, pages]) => {
    const links = Object.entries(pages).map(([file, label]) => `- [${label}](/${routeOf(file)}.md)`);
    return box('home-part', [`### ${title}`, links.join('\n')]);
  });
  return box('home-directory', lists);
}

/** The blank lines make Markdown work inside the element. */
function box(className: string, blocks: readonly string[]): string {
  return [`<div class="${className}">`, ...blocks, '</div>'].join('\n\n');
}
