import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { type Page, PHONE, useBrowser } from '@lolraft/tool-browser-kit';
import { SCENES } from '@lolraft/tool-playground/scenes';
import { expect } from 'chai';
import { MANUAL, PLAYGROUND, REFERENCE } from '../src/contents.js';
import { routeOf } from '../src/pages/page.js';
import { filesOf } from '../src/pages/sidebar.js';
import { ROOT } from '../src/repository.js';
import { useBook } from './support/book.js';
import { useFolders } from './support/folder.js';
import { PlaygroundPage, STILL } from './support/playground.js';

/** The width of a scroll bar, which takes 15 of a window's 1280 pixels. Headless Chromium has none. */
const SCROLL_BAR = 15;
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const CHAPTERS = [MANUAL, REFERENCE].flatMap(filesOf);

const linkTo = (file: string): string => `/${routeOf(file)}.html`.replace(/index\.html$/, '');

/** The beginnings of the elements that scroll sideways. */
function overflowing(page: Page, selector: string): Promise<string[]> {
  return page
    .locator(selector)
    .evaluateAll((all) =>
      all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent.slice(0, 60)),
    );
}

/** The lines of code that wrap although they have at most `length` characters. */
function wrappedLines(page: Page, length: number): Promise<string[]> {
  return page
    .locator('pre .line')
    .evaluateAll(
      (all, max) =>
        all
          .filter(
            (line) =>
              line.textContent.length <= max &&
              line.clientHeight > 1.5 * Number.parseFloat(getComputedStyle(line).lineHeight),
          )
          .map((line) => line.textContent),
      length,
    );
}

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
      ['NOT_LEADER', 'reference/generated/errors.html#raft'],
      ['peer_inflight', 'reference/generated/metrics.html'],
    ] as const)
      it(`finds "${query}"`, async () => {
        const page = await browser.open(book.url('reference/glossary.html'));
        await page.locator('.VPSwitchAppearance[title^="Switch"]').first().waitFor();
        await page.getByRole('button', { name: 'Search' }).click();
        await page.locator('#localsearch-input').fill(query);
        await page.locator(`.results li:nth-child(-n+3) a[href^="/${target}"]`).first().click();
        await page.waitForURL((url) => url.href.includes(target));
      });

    it('ranks the entry of a member first', async () => {
      const page = await browser.open(book.url('reference/glossary.html'));
      await page.locator('.VPSwitchAppearance[title^="Switch"]').first().waitFor();
      await page.getByRole('button', { name: 'Search' }).click();
      await page.locator('#localsearch-input').fill('RaftApp.install');
      expect(await page.locator('.results li a').first().getAttribute('href')).to.match(/^\/api\/.*#RaftApp$/);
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

    for (const viewport of [LAPTOP.viewport, { width: 1366, height: 768 }])
      it(`shows the README's program and a running scene on a first screen of ${viewport.width} pixels`, async () => {
        const page = await browser.open(book.url(''), { viewport });
        await page.locator('.pg-node.is-paused').waitFor();
        const program = await page.locator('pre').textContent();
        expect(readFileSync(path.join(ROOT, 'README.md'), 'utf8')).to.include(`\n${program}\n\`\`\``);
        expect(await wrappedLines(page, Infinity)).to.deep.equal([]);
        for (const part of ['h1', 'pre', '.pg']) {
          const { y, height } = (await page.locator(part).boundingBox())!;
          expect(y + height, part).to.be.at.most(viewport.height);
        }
      });

    it('plays the first scene only on request if motion is reduced, and repeats it', async () => {
      const page = await browser.open(book.url(''), { ...PHONE, ...STILL });
      await page.locator('.pg').scrollIntoViewIfNeeded();
      const ui = await PlaygroundPage.on(page);
      expect(await ui.button('Play').count()).to.equal(1);
      expect(await overflowing(page, 'html, pre')).to.deep.equal([]);
      await ui.root.getByLabel('Timeline').press('End');
      await ui.idle();
      await ui.press('Play');
      await ui.root.locator('.pg-node.is-paused').waitFor();
    });

    it('links to every chapter from its first page', async () => {
      const page = await browser.open(book.url(''), STILL);
      const links = await page.locator('.home-part li a').evaluateAll((all) => all.map((a) => a.getAttribute('href')));
      expect(links).to.deep.equal(CHAPTERS.map(linkTo));
    });

    /** Goes to each chapter with the book's router, and collects the faults that `check` finds there. */
    async function faultsOfChapters(page: Page, check: () => Promise<string[]>): Promise<string[]> {
      await page.locator('.VPSwitchAppearance[title^="Switch"]').first().waitFor({ state: 'attached' });
      const faults = [];
      for (const link of CHAPTERS.filter((file) => file !== PLAYGROUND).map(linkTo)) {
        await page.locator(`:is(.VPSidebar, .VPNavBarMenu) a[href="${link}"]`).first().dispatchEvent('click');
        await page.locator(`.VPSidebar .is-active a[href="${link}"]`).waitFor({ state: 'attached' });
        faults.push(...(await check()).map((fault) => `${link}: ${fault}`));
      }
      return faults;
    }

    it('cuts off no code and no table on a laptop, and wraps no line of up to 88 characters', async function () {
      this.timeout(900_000);
      const page = await browser.open(book.url('introduction.html'), LAPTOP);
      await page.addStyleTag({ content: `html { padding-right: ${SCROLL_BAR}px }` });
      const check = async () => [...(await overflowing(page, 'html, pre, table')), ...(await wrappedLines(page, 88))];
      expect(await faultsOfChapters(page, check)).to.deep.equal([]);
    });

    it('leads through every chapter on a phone, and no page, table or program is too wide', async function () {
      this.timeout(900_000);
      const page = await browser.open(book.url('introduction.html'), PHONE);
      const check = () => overflowing(page, 'html, table[tabindex], :is(.language-ts, .language-sh) pre');
      expect(await faultsOfChapters(page, check)).to.deep.equal([]);
    });
  });
});
