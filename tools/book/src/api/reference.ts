// The reference shows declarations as they are written. TypeDoc is not used, because its Markdown drops the classes
// of `@throws` tags and expands type aliases until signatures are unreadable.
import type { DefaultTheme } from 'vitepress';
import type { Package } from '../pages/packages.js';
import { type Page, routeOf } from '../pages/page.js';
import { apiRoute, ModulePage } from './module-page.js';
import { readSurface } from './surface.js';

/** Generates an overview, and one page for each importable name that has public exports. */
export function apiReference(packages: readonly Package[]): { pages: Page[]; sidebar: DefaultTheme.SidebarItem[] } {
  const surface = readSurface(Object.fromEntries(packages.flatMap(({ entries }) => Object.entries(entries))));
  const pages: Page[] = [];
  const items = [{ text: 'Overview', link: '/api/' }];
  const overview = [
    '# API reference\n',
    'Look up the functions, classes and types of each package. Most programs import only `lolraft`.\n',
    '| import from | what it is |\n|---|---|',
  ];
  for (const { description, folder, entries } of packages) {
    const modules = Object.keys(entries).filter((name) => surface.modules.has(name));
    for (const name of modules) {
      const head = `# ${name}\n\n${description} See [how to use it](/${routeOf(`${folder}/README.md`)}.md).`;
      pages.push({
        route: apiRoute(name),
        markdown: `${head}\n\n${new ModulePage(surface, name).render()}\n`,
        frontMatter: { outline: 2, pageClass: 'api-page' },
      });
      items.push({ text: name.replace('@lolraft/', ''), link: `/${apiRoute(name)}` });
    }
    const links = modules.map((name) => `[\`${name}\`](/${apiRoute(name)}.md)`);
    if (links.length > 0) overview.push(`| ${links.join('<br>')} | ${description} |`);
  }
  pages.push({ route: 'api/index', markdown: overview.join('\n') });
  return { pages, sidebar: [{ text: 'API reference', items }] };
}
