import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { runSeed, type SeedResult } from '@lolraft/raft-testkit';
import { useBrowser } from '@lolraft/tool-browser-kit';
import { expect } from 'chai';
import { createEngine } from '../../src/engine/index.js';
import type { Frame } from '../../src/model.js';
import { bundle } from './support/bundle.js';

const ENGINE = new URL('../../src/engine/index.js', import.meta.url);
const LOL_SIM = new URL('cli/lol-sim.js', import.meta.resolve('@lolraft/raft-testkit'));

/** Returns the frame that a link or a file opens at, and the one a step before. */
type Open = (text: string, method?: 'open' | 'openFile') => Promise<readonly [Frame, Frame]>;

describe('the engine of the playground in Chromium', function () {
  this.timeout(600_000);
  const browser = useBrowser();
  const scripts = new Map<string | undefined, string>();
  const server = createServer(({ url }, response) => {
    response.setHeader('content-type', scripts.has(url) ? 'text/javascript' : 'text/html');
    response.end(scripts.get(url) ?? '<!doctype html><title>engine</title>');
  });
  let folder = '';

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-playground-'));
    for (const core of ['correct', 'buggy'] as const) scripts.set(`/${core}.js`, await bundle(ENGINE, 'browser', core));
    await writeFile(path.join(folder, 'lol-sim.mjs'), await bundle(LOL_SIM, 'node', 'buggy'));
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  after(async () => {
    server.close();
    if (folder !== '') await rm(folder, { recursive: true });
  });

  async function load(core: 'correct' | 'buggy'): Promise<Open> {
    const page = await browser.open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    return (text, method = 'open') =>
      page.evaluate(
        async (call) => {
          const engine = ((await import(call.script)) as { createEngine: typeof createEngine }).createEngine();
          return [await engine[call.method](call.text), await engine.step(-1)] as const;
        },
        { script: `/${core}.js`, method, text },
      );
  }

  function failingSim(args: string): string {
    const run = spawnSync(process.execPath, ['lol-sim.mjs', ...args.split(' ')], { cwd: folder, encoding: 'utf8' });
    expect(run.status, run.stdout + run.stderr).to.equal(1);
    return run.stdout;
  }

  it('is under 190 KB compressed, without the part that only replays load', async () => {
    const script = await bundle(ENGINE, 'browser', 'correct', ['*/open-replay.js']);
    expect(gzipSync(script).length).to.be.within(10_000, 190_000);
  });

  it('has the same traces and frames as in Node', async () => {
    const open = await load('correct');
    for (const seed of [1, 8, 9, 12]) {
      const [frame] = await open(`sim=${seed}&trace=${(await runSeed(seed)).hash}`);
      expect(frame.replay?.text).to.equal(`Seed ${seed} of lol-sim does not fail with this build.`);
    }
    for (const link of ['scene=figure-8&at=9999', 'do=300_write_4,500_snapshot_n1,600_wipe_n2,700_replace_n2&at=2000'])
      expect((await open(link))[0]).to.deep.equal(await createEngine().open(link));
  });

  it('opens the failure of a buggy core from each mode of lol-sim, and steps back', async () => {
    const open = await load('buggy');
    const expectFailure = ([frame, earlier]: readonly [Frame, Frame], output: string): void => {
      const { rule, at, what } = frame.violation ?? assert.fail(output);
      expect(output).to.contain(`FAILED: ${rule}, at ${at.toFixed(3)} ms: ${what}`);
      expect(frame.now).to.equal(at);
      expect(frame.replay?.text).to.contain(rule).and.not.contain('differs');
      expect(what.split(':')[0]).to.equal(frame.replay?.group);
      expect(earlier.violation).to.equal(undefined);
    };
    let output = '';
    for (const args of [
      '--seeds 4..20',
      '--nodes 7',
      '--steady',
      '--seed 1 --steady --shrink --for 1',
      '--scenario lol-sim-1.json',
    ]) {
      output = failingSim(args);
      expectFailure(await open(/http:\/\/127\.0\.0\.1:5173\/playground\.html(#\S+)/.exec(output)?.[1] ?? ''), output);
    }
    expectFailure(await open(await readFile(path.join(folder, 'lol-sim-1.json'), 'utf8'), 'openFile'), output);
  });

  it('says that a failure does not happen once the bug is fixed', async () => {
    const { link } = JSON.parse(failingSim('--seeds 4..20 --json').trim().split('\n').at(-2) ?? '') as SeedResult & {
      link: string;
    };
    expect((await createEngine().open(link)).replay?.text).to.match(/does not fail with this build\. The run differs/);
  });
});
