import { useBrowser } from '@lolraft/tool-browser-kit';
import { expect } from 'chai';
import { build } from 'esbuild';
import { before, describe, it } from 'mocha';
import { fileURLToPath } from 'node:url';

describe('in a browser', function () {
  this.timeout(300_000);
  let script = '';

  before(async () => {
    // There are no polyfills, so any Node-only import fails.
    const { outputFiles, metafile } = await build({
      entryPoints: [fileURLToPath(new URL('browser/page.js', import.meta.url))],
      bundle: true,
      platform: 'browser',
      format: 'iife',
      target: 'es2022',
      write: false,
      metafile: true,
      logLevel: 'silent',
    });
    script = outputFiles[0]?.text ?? '';
    const packages = new Set(Object.keys(metafile.inputs).map((file) => /packages\/([^/]+)\//.exec(file)?.[1]));
    packages.delete(undefined);
    expect([...packages].sort()).to.deep.equal([
      'memory-kit',
      'proto-kit',
      'raft-core',
      'raft-testkit',
      'raft-wire',
      'storage-memory',
    ]);
  });

  it('raft-core bundles without Node modules', () => {
    expect(script).not.to.match(/\brequire\(|['"]node:|\bBuffer\b|\bprocess\./);
    expect(script.length).to.be.greaterThan(10_000);
  });

  describe('three nodes', () => {
    const browser = useBrowser();

    it('elect, write, read, and survive the loss of their leader', async () => {
      const page = await browser.open('about:blank');
      await page.setContent('<pre id="result"></pre>');
      await page.addScriptTag({ content: script });
      const result = JSON.parse(await page.locator('#result:not(:empty)').innerText()) as Record<string, unknown>;
      expect(result).to.deep.include({ total: 200, afterFailover: 201, everywhere: [201, 201] });
      expect(new Set(result['leaders'] as string[]).size, 'another leader').to.equal(2);
    });
  });
});
