// The reference shows declarations as they are written. TypeDoc is not used, because its Markdown drops the classes
// of `@throws` tags and expands type aliases until signatures are unreadable.
import type { DefaultTheme } from 'vitepress';
import type { Package } from '../pages/packages.js';
import { type Page, routeOf } from '../pages/page.js';
import { table } from '../reference/markdown.js';
import { apiRoute, ModulePage } from './module-page.js';
import { type ClassifiedEntry, STABILITY } from './stability.js';
import { readSurface } from './surface.js';

/** Generates an overview, and one page for each module of the API, in the groups and the order of `api`. */
export function apiReference(
  packages: readonly Package[],
  api: readonly ClassifiedEntry[],
): { pages: Page[]; sidebar: DefaultTheme.SidebarItem[] } {
  const surface = readSurface(
    Object.fromEntries(packages.flatMap(({ entries }) => Object.entries(entries))),
    new Set(api.map(({ name }) => name)),
  );
  const pages = packages.flatMap(({ description, folder, entries }) =>
    Object.keys(entries)
      .filter((name) => surface.modules.has(name))
      .map((name): Page => {
        const head = `# ${name}\n\n${description} See [how to use it](/${routeOf(`${folder}/README.md`)}.md).`;
        return {
          route: apiRoute(name),
          markdown: `${head}\n\n${new ModulePage(surface, name).render()}\n`,
          frontMatter: { outline: 2, pageClass: 'api-page' },
        };
      }),
  );

  const sidebar: DefaultTheme.SidebarItem[] = [{ text: 'API reference', items: [{ text: 'Overview', link: '/api/' }] }];
  const overview = [
    '# API reference',
    'Look up the functions, classes and types of each package. Most programs import only `lolraft`.',
    `Entries that are not listed here are [internal](/${routeOf(STABILITY)}.md).`,
  ];
  for (const [position, text] of [...new Set(api.map(({ group }) => group))].entries()) {
    const modules = api.filter(({ name, group }) => group === text && surface.modules.has(name));
    const rows = modules.map(({ name, description }) => [`[\`${name}\`](/${apiRoute(name)}.md)`, description]);
    overview.push(`## ${text}`, table(['import from', 'what it has'], rows));
    const items = modules.map(({ name }) => ({ text: name.replace('@lolraft/', ''), link: `/${apiRoute(name)}` }));
    sidebar.push({ text, collapsed: position > 0, items });
  }
  return { pages: [...pages, { route: 'api/index', markdown: overview.join('\n\n') }], sidebar };
}
