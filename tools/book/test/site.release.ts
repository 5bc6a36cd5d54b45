import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { PHONE, useBrowser } from '@lolraft/tool-browser-kit';
import { SCENES } from '@lolraft/tool-playground/scenes';
import { expect } from 'chai';
import { ROOT } from '../src/repository.js';
import { useBook } from './support/book.js';
import { useFolders } from './support/folder.js';

describe('the book', () => {
  const book = useBook();
  const folderWith = useFolders();
  const textsOf = (pattern: RegExp) =>
    readdirSync(book.folder(), { recursive: true, encoding: 'utf8' })
      .filter((file) => pattern.test(file))
      .map((file) => ({ file, text: readFileSync(path.join(book.folder(), file), 'utf8') }));

  it('is served by npm run book', async function () {
    this.timeout(1_800_000);
    const child = spawn('npm', ['run', 'book', '--', '--port', '0'], {
      cwd: ROOT,
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const exited = once(child, 'exit');
    try {
      let url: string | undefined;
      for await (const line of createInterface(child.stdout))
        if ((url = /http:\/\/127\.0\.0\.1:\d+\//.exec(line)?.[0])) break;
      expect(await (await fetch(`${url}guide.html`)).text()).to.include('Your first app');
      expect((await fetch(`${url}missing.html`)).status).to.equal(404);
    } finally {
      if (child.exitCode === null) process.kill(-child.pid!, 'SIGINT');
      await exited;
    }
  });

  it('is not written into a folder that has other files', () => {
    const folder = folderWith({ 'index.html': 'mine' });
    const { status, stderr } = spawnSync(process.execPath, ['tools/book/dist/src/main.js', '--build', folder], {
      cwd: ROOT,
      encoding: 'utf8',
    });
    expect(stderr).to.include('name a new or empty folder');
    expect([status, readdirSync(folder)]).to.deep.equal([1, ['index.html']]);
  });

  it('has no internal export in its API reference', () => {
    const pages = textsOf(/^api.*\.html$/);
    expect(pages.some(({ text }) => text.includes('id="SnapshotTag"'))).to.equal(true);
    expect(pages.filter(({ text }) => /@internal|id="copyBytes"/.test(text)).map(({ file }) => file)).to.deep.equal([]);
  });

  it('has each scene in a chapter', () => {
    const chapters = textsOf(/(?<!playground|^index)\.html$/);
    expect(SCENES.filter(({ id }) => !chapters.some(({ text }) => text.includes(`#scene=${id}"`)))).to.deep.equal([]);
  });

  describe('in a browser', () => {
    const browser = useBrowser();

    for (const [query, target] of [
      ['rotating certificates', 'runbooks/rotating-certificates.html'],
      ['defineApp', 'api/lolraft.html#defineApp'],
      ['how do I restore a backup', 'runbooks/backup-and-restore.html'],
      ['NOT_LEADER', 'clients.html#error-codes'],
      ['peer_inflight', 'metrics.html'],
    ] as const)
      it(`finds "${query}"`, async () => {
        const page = await browser.open(book.url('glossary.html'));
        await page.locator('.VPSwitchAppearance[title^="Switch"]').first().waitFor();
        await page.getByRole('button', { name: 'Search' }).click();
        await page.locator('#localsearch-input').fill(query);
        await page.locator(`.results li:nth-child(-n+3) a[href^="/${target}"]`).first().click();
        await page.waitForURL((url) => url.href.includes(target));
      });

    it('draws diagrams in the colours of the light and the dark theme', async () => {
      const page = await browser.open(book.url('architecture.html'));
      const colours = () =>
        page
          .locator('.diagram text')
          .first()
          .evaluate((text) => [getComputedStyle(text).fill, getComputedStyle(document.body).color]);
      const light = await colours();
      await page.getByRole('switch', { name: 'Switch to dark theme' }).click();
      await page.locator('html.dark').waitFor();
      const dark = await colours();
      expect([light[0], dark[0]]).to.deep.equal([light[1], dark[1]]);
      expect(dark).not.to.deep.equal(light);
    });

    it('leads through every chapter on a phone, and no page is wider than the screen', async function () {
      this.timeout(900_000);
      const page = await browser.open(book.url('introduction.html'), PHONE);
      const links = await page
        .locator('.VPSidebar a')
        .evaluateAll((all) => all.map((link) => link.getAttribute('href')));
      expect(links.length).to.be.above(60);
      await page.locator('.VPSwitchAppearance[title^="Switch"]').first().waitFor({ state: 'attached' });
      const tooWide = [];
      for (const link of links.filter((each) => each !== '/playground.html')) {
        await page.locator(`.VPSidebar a[href="${link}"]`).dispatchEvent('click');
        await page.locator(`.VPSidebar .is-active a[href="${link}"]`).waitFor({ state: 'attached' });
        if ((await page.evaluate(() => document.documentElement.scrollWidth)) > PHONE.viewport!.width)
          tooWide.push(link);
      }
      expect(tooWide).to.deep.equal([]);
    });
  });
});
