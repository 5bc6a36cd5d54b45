import { UsageError } from '@lolraft/tool-process-kit';
import { SCENES } from '@lolraft/tool-playground/scenes';
import { apiReference } from './api/reference.js';
import { readStability } from './api/stability.js';
import { cachedSite } from './cache.js';
import { BookError } from './errors.js';
import { collectPages } from './pages/collect.js';
import { homePage } from './pages/home.js';
import { readPackages } from './pages/packages.js';
import { readContents } from './pages/sidebar.js';
import { Repository } from './repository.js';
import { checkLinks } from './site/check-links.js';
import { renderSite } from './site/render.js';

export interface BuildOptions {
  /** The URL path of the site, with a slash at both ends. */
  readonly base: string;
  /** The routes of a preview. A preview has no other pages, so its links are not checked. */
  readonly only: readonly string[] | undefined;
}

/** Builds the book unless its sources are unchanged, and returns the folder of the site. @throws {BookError} */
export function buildBook(options: BuildOptions): Promise<string> {
  const { base, only } = options;
  const repository = new Repository();
  return cachedSite(repository, options, async (project) => {
    const { files, sidebar } = readContents(repository);
    const { pages: chapters, images, broken } = collectPages(repository, files);
    const pages = [homePage(repository), ...chapters];
    if (only !== undefined) {
      const selected = pages.filter(({ route }) => only.includes(route));
      if (selected.length < only.length)
        throw new UsageError(`--only takes some of these: ${pages.map(({ route }) => route).join(', ')}`);
      return renderSite(repository, { pages: selected, images }, { base, sidebar }, project);
    }
    if (broken.length > 0) throw new BookError('BROKEN_LINK', 'these links lead to no file:', broken);

    console.log('Building the book. This takes a minute or two.');
    const api = apiReference(readPackages(repository.root), readStability(repository));
    const settings = { base, sidebar: { ...sidebar, '/api/': api.sidebar } };
    const site = await renderSite(repository, { pages: [...pages, ...api.pages], images }, settings, project);
    checkLinks(
      site,
      base,
      SCENES.map(({ id }) => id),
    );
    return site;
  });
}
