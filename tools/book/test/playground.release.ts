import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { encodeReplay, steadyScenario } from '@lolraft/raft-testkit';
import { PHONE, useBrowser } from '@lolraft/tool-browser-kit';
import { SCENES } from '@lolraft/tool-playground/scenes';
import { expect } from 'chai';
import { ROOT } from '../src/repository.js';
import { useBook } from './support/book.js';
import { PlaygroundPage, STILL } from './support/playground.js';

/** A run that fails with a correct core: its app needs hours for a command, which breaks the rule `liveness`. */
async function failedRun(): Promise<{ file: Buffer; hash: string; what: string }> {
  const steady = steadyScenario(2);
  const consensus = { ...steady.consensus, heartbeatInterval: 300, electionTimeoutMax: 1500 };
  const scenario = { ...steady, consensus, clients: 1, duration: 1000, applyMax: 1e7 };
  const file = Buffer.from(encodeReplay({ seed: 1, scenario }));
  const cwd = await mkdtemp(path.join(tmpdir(), 'lol-playground-'));
  try {
    await writeFile(path.join(cwd, 'run.json'), file);
    const args = [path.join(ROOT, 'packages/raft-testkit/bin/lol-sim.mjs'), '--scenario', 'run.json'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
    const [, what, hash] = / ms: (.+?), trace .*?playground\.html(#\S+)/s.exec(stdout) ?? [];
    assert(what !== undefined && hash !== undefined, stdout + stderr);
    return { file, hash, what };
  } finally {
    await rm(cwd, { recursive: true });
  }
}

describe('the playground in Chromium', function () {
  this.timeout(300_000);
  const browser = useBrowser();
  const book = useBook();

  async function open(hash = '', options: typeof PHONE = {}): Promise<PlaygroundPage> {
    return PlaygroundPage.on(await browser.open(book.url(`playground.html${hash}`), { ...STILL, ...options }));
  }

  it('plays at once, fits a laptop, loads under 300 KB, and ends its worker with the page', async () => {
    const page = await browser.open(book.url('logo.svg'), { viewport: { width: 1366, height: 720 } });
    const urls = new Set<string>();
    page.context().on('request', (request) => urls.add(request.url()));
    await page.goto(book.url('playground.html'));
    const ui = await PlaygroundPage.on(page);
    await ui.button('Pause').waitFor();
    const stage = await ui.root.locator('.pg-stage').boundingBox();
    const bar = await ui.root.locator('.pg-bar').boundingBox();
    expect(stage!.y + stage!.height + bar!.height).to.be.at.most(720);

    expect([...urls].join(), 'the scripts of the worker count too').to.match(/worker-.*execute-/);
    let bytes = 0;
    for (const url of urls) bytes += gzipSync(await (await fetch(url)).arrayBuffer()).length;
    expect(bytes).to.be.below(300_000);

    await Promise.all([page.workers()[0]!.waitForEvent('close'), page.locator('.VPNavBarTitle a').click()]);
  });

  it('runs each scene to its end', async () => {
    const ui = await open();
    const sentences = ui.root.locator('.pg-sentence p');
    for (const { title } of SCENES) {
      await ui.press(title);
      const expected = await sentences.allTextContents();
      expect(expected.length, title).to.be.above(2);
      await ui.button('Next').focus();
      for (const sentence of expected.slice(1)) {
        await ui.key('Enter');
        expect(await sentences.filter({ visible: true }).textContent()).to.equal(sentence);
      }
      expect(await ui.button('Again').count(), title).to.equal(1);
      expect(await ui.root.getByRole('alert').allTextContents()).to.deep.equal([]);
    }
  });

  it('keeps a write through a failover, goes back, and shares the run as a link', async () => {
    const ui = await open('#seed=1&at=1000', { permissions: ['clipboard-read', 'clipboard-write'] });
    await ui.root.getByLabel('x =', { exact: true }).fill('42');
    await ui.press('Write');
    const before = await ui.state();
    await ui.playUntil(ui.request(/write x = 42 → committed/));
    const leader = await ui.nodeWithRole('leader');
    await ui.press(/: leader, term/, `Kill ${leader}`, 'Read');
    await ui.playUntil(ui.request(/read.* → x = 42/));
    expect(await ui.nodeWithRole('leader')).not.to.equal(leader);

    await ui.press('Copy link');
    await ui.root.getByText('Copied a link').waitFor();
    const link = await ui.page.evaluate(() => navigator.clipboard.readText());
    await ui.page.waitForURL(link);
    const after = await ui.state();
    await ui.root.getByLabel('Timeline').fill('1000');
    await ui.idle();
    expect(await ui.state()).to.deep.equal(before);
    expect(await (await open(new URL(link).hash)).state()).to.deep.equal(after);
  });

  it('pauses, restarts, cuts off, wipes, adds and removes nodes', async () => {
    const ui = await open('#seed=1&at=1000');
    const [leader, node] = [await ui.nodeWithRole('leader'), await ui.nodeWithRole('follower')];
    const cuts = ui.root.locator('.pg-link.is-cut');
    await ui.press('More', node, `Pause ${node}`);
    await ui.button(new RegExp(`^${node}: paused`)).waitFor();
    await ui.press(`Resume ${node}`, `Cut link to ${leader}`);
    expect(await cuts.count()).to.equal(1);
    await ui.press(`Isolate ${node}`);
    expect(await cuts.count()).to.equal(4);
    await ui.press('Heal all', `Snapshot ${node}`);
    expect(await cuts.count()).to.equal(0);
    await ui.playUntil(ui.root.locator('.is-snapshot'));
    await ui.press(`Kill ${node}`, `Restart ${node}`);
    await ui.playUntil(ui.button(new RegExp(`^${node}: follower`)));
    await ui.press(`Wipe disk ${node}`);
    await ui.playUntil(ui.button(new RegExp(`^${node}: stopped`)));
    await ui.press(`Replace ${node}`);
    await ui.playUntil(ui.request(/new disk.* → committed/));
    await ui.press('n6', 'Add n6');
    await ui.playUntil(ui.request(/add n6 → committed/));
    expect(await ui.root.locator('.pg-node.is-voter').count()).to.equal(6);
    await ui.press('Remove n6');
    await ui.playUntil(ui.root.locator('.pg-node.is-none'));
  });

  it('shows rare actions and the details of replication only on request', async () => {
    const ui = await open('#seed=1&at=1000');
    const rare = ui.root.getByText(/^Wipe disk$|^Cut link to$|^only at|match\/next/);
    await ui.press(/: leader, term/);
    expect(await rare.count()).to.equal(0);
    await ui.press('More');
    expect(await rare.count()).to.equal(4);
    const [kill, wipe] = await Promise.all([/^Kill/, /^Wipe/].map((name) => ui.button(name).boundingBox()));
    expect(kill!.height).to.be.above(wipe!.height);
    await ui.root.getByLabel('only at').check();
    await ui.press('More');
    expect(await rare.allTextContents(), 'a setting in effect stays visible').to.match(/^only at n\d$/);
  });

  it('works by keyboard alone, and keeps the focus', async () => {
    const ui = await open('#seed=1&at=1000');
    const messages = ui.root.locator('.pg-message');
    await ui.tabTo(ui.button(/^n5: /));
    await ui.key('Space');
    await ui.tabTo(ui.button('Kill n5'));
    await ui.key('Enter');
    expect(await ui.root.locator(':focus').getAttribute('aria-disabled')).to.equal('true');
    expect(await ui.root.locator('[aria-live]').textContent()).to.include('n5');

    await ui.key('ArrowRight');
    await ui.stepUntil(messages.nth(1));
    const before = await ui.state();
    await ui.key('ArrowRight');
    expect(await ui.state()).not.to.deep.equal(before);
    await ui.key('ArrowLeft');
    expect(await ui.state()).to.deep.equal(before);

    const count = await messages.count();
    await ui.tabTo(messages.last(), 'Shift+Tab');
    await ui.key('Enter');
    await ui.tabTo(ui.button('Drop'));
    await ui.key('Enter');
    expect(await messages.count()).to.equal(count - 1);

    // The focused message arrives and disappears.
    await ui.tabTo(messages.last(), 'Shift+Tab');
    await ui.stepUntil(ui.page.locator('.pg:focus'));
  });

  it('works by touch on a phone', async () => {
    const ui = await open('#scene=stale-read', PHONE);
    await ui.button('Next').tap();
    await ui.root.getByText(/^2 of \d+$/).waitFor();
    await ui.button(/^n3: /).tap();
    await ui.button('Kill n3').tap();
    await ui.button(/^n3: down/).waitFor();
    expect(await ui.page.evaluate(() => document.documentElement.scrollWidth)).to.equal(PHONE.viewport?.width);
  });

  it('shows the actions of a tapped node on a phone, and does not cover the logs', async () => {
    const ui = await open('#seed=1&at=1000', { ...PHONE, viewport: { width: 375, height: 720 } });
    const isOnTop = (element: Element): boolean => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    await ui.button(/^n1: /).tap();
    for (const name of [/^n1: /, 'Kill n1', 'Heal all', 'Write'])
      expect(await ui.button(name).evaluate(isOnTop), String(name)).to.equal(true);
    const logs = ui.root.locator('.pg-logs');
    await logs.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 60));
    expect(await logs.evaluate(isOnTop)).to.equal(true);
  });

  it('shows the sentence and the logs of a scene on one screen of a phone', async () => {
    const ui = await open('#scene=figure-8', PHONE);
    const [caption, logs] = await Promise.all(
      ['.pg-caption', '.pg-logs'].map((part) => ui.root.locator(part).boundingBox()),
    );
    expect(logs!.y + logs!.height - caption!.y).to.be.below(PHONE.viewport!.height - 100);
  });

  it('shows all scenes in a narrow window', async () => {
    const ui = await open('', { viewport: { width: 900, height: 700 } });
    expect(await ui.root.getByLabel('Scenes').evaluate((bar) => bar.scrollWidth - bar.clientWidth)).to.equal(0);
  });

  it('suggests a value that differs from the last write of a link', async () => {
    const ui = await open('#seed=1&do=900_write_1&at=1000');
    expect(await ui.root.getByLabel('x =', { exact: true }).inputValue()).to.equal('2');
  });

  it('reserves the space of scenes, so that a link to a heading below them shows it', async () => {
    const url = book.url('raft.html#entries-of-earlier-terms');
    const heading = '#entries-of-earlier-terms';
    const page = await browser.open(url);
    await PlaygroundPage.on(page);
    expect((await page.locator(heading).boundingBox())?.y).to.be.within(0, 200);
    const unloaded = await browser.open(url, { javaScriptEnabled: false });
    const [before, after] = await Promise.all(
      [unloaded, page].map((each) => each.locator('.book-playground').last().boundingBox()),
    );
    expect(after!.height).to.equal(before!.height);
  });

  it('returns from a scene to the former run with Back', async () => {
    const ui = await open('#seed=1&at=1000');
    await ui.press('Kill n1', SCENES[0].title, SCENES[0].title);
    await ui.page.goBack();
    await ui.button(/^n1: down/).waitFor();
    await ui.page.goForward();
    await ui.button('Next').waitFor();
  });

  it('keeps a write that committed during play through a reload', async () => {
    const ui = await open('#seed=1&at=1000');
    await ui.root.getByLabel('Speed').press('End');
    await ui.press('Write', 'Play');
    await ui.request(/committed/).waitFor();
    await ui.page.waitForURL(({ hash }) => Number(/at=([\d.]+)/.exec(hash)?.[1]) > 1000);
    // The address may lag behind the screen, so wait until it opens the committed write.
    for (let url = ui.page.url(); ; url = ui.page.url()) {
      if ((await (await open(new URL(url).hash)).request(/committed/).count()) > 0) break;
      await ui.page.waitForURL(({ href }) => href !== url);
    }
    await ui.page.reload();
    await ui.request(/committed/).waitFor();
  });

  it('opens a failed run of lol-sim at its violation, from the link and from the file', async () => {
    const { file, hash, what } = await failedRun();
    const ui = await open(hash);
    const alert = ui.root.getByRole('alert');
    expect(await alert.textContent())
      .to.include('liveness')
      .and.include(what);
    await ui.press('Step back');
    expect(await alert.count()).to.equal(0);
    await ui.press('Go to the violation');
    expect(await alert.textContent()).to.include(what);

    await ui.press('New cluster');
    const input = ui.root.getByLabel('Open lol-sim file');
    await input.setInputFiles({ name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('notes') });
    expect(await alert.textContent()).to.include('Choose a file that lol-sim');
    expect(await ui.root.locator('.pg-node').count()).to.equal(5);
    await input.setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer: file });
    await alert.filter({ hasText: what }).waitFor();
  });

  it('explains a bad link, follows a new one, and ignores the anchor of a heading', async () => {
    const ui = await open('#scene=nothing');
    expect(await ui.root.getByRole('alert').textContent()).to.include('scene must be one of');
    await ui.page.goto(book.url('playground.html#scene=election'));
    await ui.press('Next');
    const state = await ui.state();
    await ui.page.locator('#keyboard a').click();
    await ui.idle();
    expect(await ui.state()).to.deep.equal(state);
  });

  it('reports a worker that does not load, and tries again', async () => {
    const page = await browser.open(book.url('logo.svg'), STILL);
    await page.context().route('**/worker-*.js', (route) => route.abort(), { times: 1 });
    await page.goto(book.url('playground.html#scene=election'));
    const ui = await PlaygroundPage.on(page);
    expect(await ui.root.getByRole('alert').textContent()).to.include('did not load');
    browser.takeErrors();
    await ui.press('Try again', 'Next');
  });

  it('replaces a bad link in the address with the run that is chosen next', async () => {
    const ui = await open('#scene=nothing');
    await ui.press('Start a new cluster');
    await ui.page.waitForURL(/#seed=1/);
  });

  describe('while it opens another run', () => {
    const scenario = { ...steadyScenario(1), groups: 4, clients: 1, duration: 100 };
    const buffer = Buffer.from(encodeReplay({ seed: 1, scenario }));
    const file = { name: 'run.json', mimeType: 'application/json', buffer };

    /** Clicks in one task, so that the worker cannot respond in between. */
    async function pressAtOnce(ui: PlaygroundPage, ...names: string[]): Promise<void> {
      const buttons = await Promise.all(names.map((name) => ui.button(name).elementHandle()));
      await ui.page.evaluate((all) => {
        for (const button of all) button?.dispatchEvent(new MouseEvent('click'));
      }, buttons);
      await ui.idle();
    }

    it('ignores an action that was meant for the former run', async () => {
      const ui = await open('#seed=1&at=500');
      await pressAtOnce(ui, SCENES[0].title, 'Kill n1');
      expect(await ui.button('Next').count()).to.equal(1);
    });

    it('tries that run again after a failure', async () => {
      const ui = await open('#seed=1');
      await ui.page.context().route('**/open-replay-*.js', (route) => route.abort(), { times: 1 });
      await ui.root.getByLabel('Open lol-sim file').setInputFiles(file);
      await ui.press('Try again');
      browser.takeErrors();
      expect(await ui.root.locator('.pg-summary').textContent()).to.include('Seed 1 of lol-sim');
    });

    it('simulates only the group that was chosen last', async () => {
      const ui = await open('#seed=1');
      await ui.root.getByLabel('Open lol-sim file').setInputFiles(file);
      await ui.button('g4').waitFor();
      const calls = await ui.page.workers()[0]!.evaluateHandle(() => {
        const methods: string[] = [];
        addEventListener('message', ({ data }: MessageEvent<{ method: string }>) => methods.push(data.method));
        return methods;
      });
      await pressAtOnce(ui, 'g2', 'g3', 'g4', 'g4');
      expect(await ui.button('g4').getAttribute('aria-pressed')).to.equal('true');
      expect((await calls.jsonValue()).filter((method) => method === 'showGroup')).to.have.length(1);
    });
  });

  it('starts an embedded scene when it is visible, animates a step, and leaves the address alone', async () => {
    const page = await browser.open(book.url('raft.html'), { viewport: { width: 800, height: 300 } });
    await page.locator('.pg-placeholder').first().waitFor();
    expect(page.workers()).to.have.length(0);
    await page.locator('.pg').first().scrollIntoViewIfNeeded();
    const ui = await PlaygroundPage.on(page);
    const secondStep = ui.root.getByText(/^2 of \d+$/);
    await ui.root.getByLabel('Speed').press('End');
    await ui.press('Next');
    await secondStep.waitFor();
    await ui.idle();
    expect(page.url()).to.equal(book.url('raft.html'));
    await ui.root.getByRole('link', { name: 'Open in the playground' }).click();
    await page.locator('.pg-full').waitFor();
    await secondStep.waitFor();
    await ui.press('Previous');
    await ui.root.getByText(/^1 of \d+$/).waitFor();
  });
});
