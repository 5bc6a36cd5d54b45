import { type Page, PHONE, useBrowser } from '@lolraft/tool-browser-kit';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { processGraph } from '../../src/flame/call-tree.js';
import { writeFlamePage } from '../../src/flame/write-page.js';
import { type CpuProfile, parseProfile, type ProfileNode } from '../../src/profile/cpu-profile.js';
import { clipProfile } from '../../src/profile/window.js';

const MARKUP = '</script><i>$&<!-- script -->';

function node(id: number, functionName: string, url: string, ...children: number[]): ProfileNode {
  return { id, callFrame: { functionName, url, lineNumber: 0 }, children };
}

/** Ten busy milliseconds and ten idle ones. `walk` is recursive. */
const PROFILE: CpuProfile = {
  nodes: [
    node(1, '(root)', '', 2, 5, 6, 7, 8),
    node(2, 'apply', 'file:///srv/node_modules/.pnpm/x/node_modules/@lolraft/app/dist/src/a.js', 3),
    node(3, 'walk', 'file:///srv/packages/app/walk.js', 4),
    node(4, 'walk', 'file:///srv/packages/app/walk.js'),
    node(5, MARKUP, 'C:\\srv\\node_modules\\ws\\index.js'),
    node(6, 'emit', 'node:events'),
    node(7, '(garbage collector)', ''),
    node(8, '(idle)', ''),
  ],
  samples: [2, 3, 4, 5, 6, 7, 8, 8],
  timeDeltas: [0, 2000, 1000, 4000, 1000, 1000, 1000, 10_000],
};

describe('the input of a flame graph', () => {
  it('is clipped to a window', () => {
    const clipped = clipProfile({ ...PROFILE, startTime: 100 }, { from: 2000, to: 7500 });
    expect(clipped).to.deep.include({ samples: [3, 4, 5], timeDeltas: [100, 1000, 4000] });
  });

  it('may have a byte order mark, and must be a tree of bounded depth', () => {
    expect(parseProfile(`\uFEFF${JSON.stringify(PROFILE)}\r\n`)).to.deep.equal(PROFILE);
    const deep = [...Array.from({ length: 2000 }, (_, i) => node(i, 'f', '', i + 1)), node(2000, 'f', '')];
    for (const nodes of [[], [null], [node(1, 'f', '', 1)], [node(1, 'f', '', 2)], deep]) {
      expect(() => parseProfile(JSON.stringify({ ...PROFILE, nodes }))).to.throw(/not a (tree|CPU profile)/);
    }
  });
});

describe('the page of a flame graph', function () {
  this.timeout(300_000);
  const browser = useBrowser();
  const legend = (page: Page): Promise<string[]> => page.locator('#legend li').allTextContents();
  let url = '';
  before(async () => {
    const processes = [processGraph('leader', PROFILE), processGraph('client', { ...PROFILE, samples: [8] })];
    const runs = ['first', 'second'].map((name) => ({ name, summary: `${name} run`, processes }));
    url = await writeFlamePage(makeDataFolder(undefined, 'page').path, { title: MARKUP, runs });
  });

  it('sums categories, zooms, searches, and switches between processes and runs', async () => {
    const page = await browser.open(url);
    expect(await legend(page)).to.deep.equal([
      'busy 50.0% of 20 ms',
      'app 50.0% (total 50.0%)',
      'lol 20.0%',
      'other packages 10.0%',
      'Node 10.0%',
      'garbage collection 10.0%',
    ]);
    await page.click('g[name=apply]');
    await page.locator('g[name=emit]').waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
    await page.hover('g[name=emit]');
    expect(await page.textContent('#details')).to.equal('emit node:events:1: total 10.0% (1 ms), self 10.0%');
    for (const [text, result] of [
      ['(garb', '10.0%'],
      ['[', 'No match'],
      ['WALK', '50.0%'],
    ] as const) {
      await page.fill('#search', text);
      expect(await page.textContent('#matches')).to.include(result);
    }
    expect(await page.locator('rect[fill="var(--match)"]').count()).to.equal(2);
    expect(await page.locator('td').allTextContents()).to.deep.equal(['50.0%', '50.0%', 'walk', 'app/walk.js:1']);
    await page.getByRole('button', { name: 'client' }).click();
    expect(await legend(page)).to.include('busy 0.0% of 2 ms');
    await page.selectOption('#runs', 'first');
    expect(await page.textContent('#summary')).to.equal('first run');
  });

  it('keeps names as text, fits a phone, and carries the licences', async () => {
    const page = await browser.open(url, PHONE);
    await until(async () => (await page.locator('g div').allTextContents()).includes(MARKUP), 'the label is drawn');
    expect(await page.locator('i').count()).to.equal(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).to.be.at.most(375);
    expect(await page.textContent('pre'))
      .to.include('Apache License')
      .and.to.include('Mike Bostock');
  });
});
