import path from 'node:path';
import { PLAYGROUND } from '../contents.js';
import type { Repository } from '../repository.js';
import { type Page, routeOf } from './page.js';
import { sourcePage } from './source-page.js';

/** Matches a code block, a code span, or the target of a link. Only the target is captured as `target`. */
const CODE_OR_LINK = /^ *(`{3,})[\s\S]*?^ *\1$|(`+)[^`][\s\S]*?\2|\]\((?<target>[^)\s]+)/gm;
const IMAGE = /\.(png|svg|jpg|webp)$/;

export interface Collected {
  readonly pages: readonly Page[];
  /** The files of the images that the pages show. */
  readonly images: readonly string[];
}

/**
 * Reads these Markdown files and all that they link to. Links between files become links between routes, so that one
 * source works in the repository and in the book. `broken` lists the links to missing files.
 */
export function collectPages(
  repository: Repository,
  first: readonly string[],
): Collected & { readonly broken: readonly string[] } {
  const files = new Set(first.filter((file) => repository.files.includes(file)));
  const images = new Set<string>();
  const broken = first.filter((file) => !files.has(file)).map((file) => `the table of contents: ${file}`);

  const rewrite = (from: string, target: string): string => {
    if (/^(#|[a-z]+:)/i.test(target)) return target;
    const [name = ''] = target.split('#');
    const linked = path.posix.join(path.posix.dirname(from), decodeURI(name)).replace(/\/$/, '');
    const file = repository.files.includes(`${linked}/README.md`) ? `${linked}/README.md` : linked;
    if (!repository.files.includes(file) && repository.filesIn(file).length === 0) {
      broken.push(`${from}: ${target}`);
      return target;
    }
    if (IMAGE.test(file)) {
      images.add(file);
      return `/${encodeURI(file)}`;
    }
    files.add(file);
    return `/${encodeURI(routeOf(file))}.md${target.slice(name.length)}`;
  };

  const pages: Page[] = [];
  // The loop also visits the files that `rewrite` adds.
  for (const file of files) {
    const isMarkdown = file.endsWith('.md');
    const markdown = (isMarkdown ? repository.read(file) : sourcePage(repository, file)).replaceAll(
      CODE_OR_LINK,
      (match: string, _fence: unknown, _span: unknown, target: string | undefined) =>
        target === undefined ? match : `](${rewrite(file, target)}`,
    );
    const route = routeOf(file);
    if (file === PLAYGROUND) pages.push(playgroundPage(route, markdown));
    else if (isMarkdown) pages.push({ route, markdown });
    else pages.push({ route, markdown, frontMatter: { search: false, aside: false, prev: false, next: false } });
  }
  return { pages, images: [...images], broken };
}

function playgroundPage(route: string, markdown: string): Page {
  return {
    route,
    markdown: markdown.replace(/^# .*$/m, '$&\n\n<BookPlayground />'),
    frontMatter: { sidebar: false, aside: false, outline: false, prev: false, next: false, pageClass: 'wide-page' },
  };
}
