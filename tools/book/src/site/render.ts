import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'vitepress';
import type { Collected } from '../pages/collect.js';
import type { Repository } from '../repository.js';
import type { SiteSettings } from './config.js';

/**
 * Writes the pages as a VitePress project into `project`, builds it, and returns the folder of the site. The project
 * must be inside the checkout, so that its imports resolve.
 */
export async function renderSite(
  repository: Repository,
  { pages, images }: Collected,
  settings: SiteSettings,
  project: string,
): Promise<string> {
  const write = (name: string, text: string): void => {
    const file = path.join(project, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  };
  for (const { route, markdown, frontMatter = {} } of pages)
    write(`${route}.md`, `---\n${JSON.stringify(frontMatter)}\n---\n${markdown}`);
  for (const image of images) cpSync(path.join(repository.root, image), path.join(project, image));
  write('.vitepress/theme/index.js', "export { default } from '@lolraft/tool-book/theme';");
  write(
    '.vitepress/config.js',
    `import { siteConfig } from '@lolraft/tool-book/config';\nexport default siteConfig(${JSON.stringify(settings)});`,
  );
  await build(project);
  return path.join(project, '.vitepress/dist');
}
