import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { createMarkdownRenderer } from 'vitepress';
import { cachedSite } from '../src/cache.js';
import { collectPages } from '../src/pages/collect.js';
import { readContents } from '../src/pages/sidebar.js';
import { Repository } from '../src/repository.js';
import { checkLinks } from '../src/site/check-links.js';
import { MARKDOWN } from '../src/site/markdown.js';
import { copySite } from '../src/site/output-folder.js';
import { useFolders } from './support/folder.js';

describe('the build of the book', () => {
  const folderWith = useFolders();
  const collect = (files: Record<string, string>) => collectPages(new Repository(folderWith(files)), ['docs/a.md']);

  it('follows links to READMEs, source files and folders', () => {
    const { pages, broken } = collect({
      'docs/a.md': '[`p`](../packages/p#use) [deploy](../apps/k/deploy/)',
      'packages/p/README.md': '[back](../../docs/a.md)',
      'apps/k/deploy/k.yml': '```\n[not](a-link)',
    });
    expect(broken).to.deep.equal([]);
    expect(Object.fromEntries(pages.map(({ route, markdown }) => [route, markdown]))).to.deep.equal({
      a: '[`p`](/packages/p/index.md#use) [deploy](/source/apps/k/deploy.md)',
      'packages/p/index': '[back](/a.md)',
      'source/apps/k/deploy': '# `apps/k/deploy`\n\n- [`k.yml`](/source/apps/k/deploy/k-yml.md)\n',
      'source/apps/k/deploy/k-yml': '# `apps/k/deploy/k.yml`\n\n````yml\n```\n[not](a-link)\n````\n',
    });
  });

  it('leaves code unchanged, also in a file with a BOM and CRLF', () => {
    const text = '```ts\nhandlers[0](input)\n```\n\n`list[1](x)`\n';
    const { pages, broken } = collect({ 'docs/a.md': `\uFEFF${text.replaceAll('\n', '\r\n')}` });
    expect([pages[0]?.markdown, broken]).to.deep.equal([text, []]);
  });

  it('reports each link to a missing file', () => {
    expect(collect({ 'docs/a.md': '[b](b.md) ![c](c.png)' }).broken).to.deep.equal([
      'docs/a.md: b.md',
      'docs/a.md: c.png',
    ]);
  });

  it('rejects a page that is not in the table of contents', () => {
    assert.throws(() => readContents(new Repository(folderWith({ 'docs/new.md': '' }))), {
      code: 'UNLISTED_PAGE',
      message: /docs\/new\.md/,
    });
  });

  const check = (html: string) => () =>
    checkLinks(folderWith({ 'index.html': html, 'playground.html': '<h2 id="keys">' }), '/lol/', ['election']);

  it('accepts links to pages, headings, scenes and other sites', () => {
    for (const target of ['/lol/', 'playground.html#keys', 'playground.html#scene=election', 'https://other.invalid'])
      expect(check(`<a href="${target}">`)).not.to.throw();
  });

  for (const html of [
    '<a class="x" href="missing.html">',
    '<a href="/playground.html">',
    '<a href="#missing">',
    '<a href="playground.html#scene=missing">',
    '<img src="https://other.invalid/a.png">',
  ])
    it(`rejects ${html}`, () => assert.throws(check(html), { code: 'BROKEN_LINK' }));

  it('keeps braces as text, and names headings as GitHub does', async () => {
    const html = (await createMarkdownRenderer('.', MARKDOWN)).render("## 1. etcd's API\n\n`{{ a }}` {{ b }} {c}");
    expect(html).to.include('id="1-etcds-api"').and.include('{c}').and.not.include('{{');
  });

  it('replaces an earlier book, and keeps other files', () => {
    const folder = folderWith({ '.git/HEAD': '' });
    copySite(folderWith({ 'old.html': '' }), folder);
    writeFileSync(path.join(folder, 'CNAME'), '');
    copySite(folderWith({ 'new.html': '' }), folder);
    assert.throws(() => copySite(folderWith({ CNAME: '' }), folder), { code: 'FOLDER_IN_USE' });
    expect(readdirSync(folder)).to.have.members(['.book-files', '.git', 'CNAME', 'new.html']);
  });

  it('is repeated only after a failure, or a change of sources or options', async () => {
    const root = folderWith({ 'docs/a.md': 'a' });
    let builds = 0;
    const build = (options = {}) =>
      cachedSite(new Repository(root), options, async () => folderWith({ [++builds]: '' })).then(
        (site) => readdirSync(site)[0],
      );
    await assert.rejects(
      cachedSite(new Repository(root), {}, () => Promise.reject(new Error('broken'))),
      /broken/,
    );
    expect([await build(), await build(), await build({ base: '/x/' })]).to.deep.equal(['1', '1', '2']);
    writeFileSync(path.join(root, 'docs/a.md'), 'b');
    expect(await build()).to.equal('3');
  });
});
