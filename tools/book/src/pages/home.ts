import type { Page } from './page.js';

/** The first page only leads to others, so it has no file under docs/. */
export function homePage(): Page {
  return {
    route: 'index',
    markdown: '## See it run\n\n[Scene: an election](/playground.md#scene=election)\n',
    frontMatter: {
      layout: 'home',
      search: false,
      hero: {
        name: 'lol',
        text: 'Raft for TypeScript',
        tagline: 'Write a small state machine. Get a replicated service that keeps its data when machines fail.',
        actions: [
          { theme: 'brand', text: 'Your first app', link: '/guide' },
          { theme: 'alt', text: 'What lol is for', link: '/introduction' },
          { theme: 'alt', text: 'Playground', link: '/playground' },
        ],
      },
      features: [
        { title: 'Your own app', details: 'Typed commands, queries, timers and side effects.', link: '/apps' },
        { title: 'Key-value server', details: "Watches, leases, shards, and etcd's API.", link: '/apps/kvs/' },
        { title: 'Lock service', details: 'Locks with fencing tokens, semaphores and elections.', link: '/apps/lock/' },
        { title: 'Single packages', details: 'A node with your own transport or storage.', link: '/composing' },
      ],
    },
  };
}
