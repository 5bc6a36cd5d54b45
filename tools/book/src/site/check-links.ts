import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { BookError } from '../errors.js';

const ORIGIN = 'http://book.invalid';

/**
 * Checks that each link of a built site leads to a page and its anchor or scene, and that each asset is in the site.
 * Links to other sites are not followed.
 * @throws {BookError} that lists all broken links.
 */
export function checkLinks(site: string, base: string, scenes: readonly string[]): void {
  const files = readdirSync(site, { recursive: true, encoding: 'utf8' }).map((file) => ({
    url: base + file.replaceAll('\\', '/'),
    html: file.endsWith('.html') ? readFileSync(path.join(site, file), 'utf8') : '',
  }));
  const anchors = new Map(files.map(({ url, html }) => [url, new Set(html.match(/(?<= id=")[^"]+/g))]));
  for (const scene of scenes) anchors.get(`${base}playground.html`)?.add(`scene=${scene}`);

  const broken = new Set<string>();
  for (const { url, html } of files) {
    for (const [, tag, target = ''] of html.matchAll(/<(\w+)[^<>]*? (?:href|src)="([^"]*)"/g)) {
      const { origin, pathname, hash } = new URL(target, ORIGIN + url);
      if (origin !== ORIGIN) {
        if (tag !== 'a' && !target.startsWith('data:')) broken.add(`${url}: ${target} is an asset of another site`);
        continue;
      }
      const found = anchors.get(decodeURI(pathname).replace(/\/$/, '/index.html'));
      if (found === undefined || (hash !== '' && !found.has(decodeURI(hash.slice(1))))) broken.add(`${url}: ${target}`);
    }
  }
  if (broken.size > 0)
    throw new BookError('BROKEN_LINK', 'these links lead to no page, heading or scene:', [...broken]);
}
