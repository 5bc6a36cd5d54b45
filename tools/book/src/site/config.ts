import path from 'node:path';
import type { DefaultTheme, UserConfig } from 'vitepress';
import { ROOT } from '../repository.js';
import { MARKDOWN } from './markdown.js';
import { SEARCH } from './search.js';

export interface SiteSettings {
  /** The URL path of the site, with a slash at both ends. */
  readonly base: string;
  readonly sidebar: DefaultTheme.Sidebar;
}

/** The configuration of VitePress. */
export function siteConfig({ base, sidebar }: SiteSettings): UserConfig<DefaultTheme.Config> {
  return {
    base,
    title: 'lol',
    description: 'Raft for TypeScript: replicated services from a small state machine.',
    head: [['link', { rel: 'icon', href: `${base}logo.svg` }]],
    markdown: MARKDOWN,
    metaChunk: true,
    router: { prefetchLinks: false },
    // `checkLinks` checks more: anchors, scenes, the sidebar and assets.
    ignoreDeadLinks: true,
    themeConfig: {
      logo: '/logo.svg',
      nav: [
        {
          text: 'Manual',
          link: '/introduction',
          activeMatch: '^/(runbooks/|(?!playground|changelog|contributing)[^/]+$)',
        },
        { text: 'Reference', link: '/reference/', activeMatch: '^/reference/' },
        { text: 'Playground', link: '/playground' },
        { text: 'API', link: '/api/', activeMatch: '^/api/' },
      ],
      sidebar,
      outline: [2, 3],
      search: { provider: 'local', options: SEARCH },
      notFound: { quote: 'Try the search, or start at the first page.', linkText: 'First page' },
    },
    vite: {
      publicDir: path.join(ROOT, 'tools/book/assets/public'),
      worker: { format: 'es' },
      // The search index is large, but it loads only with the first search.
      build: { target: 'es2022', chunkSizeWarningLimit: 4_000, reportCompressedSize: false },
    },
  };
}
