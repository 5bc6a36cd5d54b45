import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'chai';
import ts from 'typescript';

const page = readFileSync(new URL('../../../../docs/testing.md', import.meta.url), 'utf8');

describe('docs/testing.md', () => {
  let folder: string;

  /** Resolves with the output once the process has ended by itself. */
  async function node(...parameters: string[]): Promise<string> {
    return (await promisify(execFile)(process.execPath, parameters, { cwd: folder, timeout: 120_000 })).stdout;
  }

  before(() => {
    // Inside of the package, so that `lolraft` resolves.
    folder = mkdtempSync(fileURLToPath(new URL('../doc-', import.meta.url)));
    const compilerOptions = {
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.ESNext,
      rewriteRelativeImportExtensions: true,
    };
    for (const [, name = '', text = ''] of page.matchAll(/^```ts\n\/\/ (\S+)\.mts\n(.*?)^```/gms))
      writeFileSync(path.join(folder, `${name}.mjs`), ts.transpileModule(text, { compilerOptions }).outputText);
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('has tests that pass with node:test', async () => {
    await node(
      '--input-type=module',
      '--eval',
      `import { start } from 'lolraft';
       import { shop } from './shop.mjs';
       const node = await start({ id: 'n1', members: { n1: 'ws://127.0.0.1:0' }, app: shop });
       await node.commands.place(1);
       await node.close();`,
    );
    const output = await node('--test', '--test-reporter=tap', 'shop.test.mjs', 'deploy.test.mjs');
    expect(output).to.include('# pass 3').and.include('# fail 0');
  });

  it('describes code that a program which imports lolraft does not load', async () => {
    const hooks = `export function load(url, context, next) {
      if (url.includes('/src/testing/') || url.includes('/memory-kit/')) throw new Error('test code');
      return next(url, context);
    }`;
    const output = await node(
      '--input-type=module',
      '--eval',
      `import { register } from 'node:module';
       register(${JSON.stringify(`data:text/javascript,${encodeURIComponent(hooks)}`)});
       await import('lolraft');
       await import('lolraft/testing').catch(({ message }) => console.log(message));`,
    );
    expect(output).to.equal('test code\n');
  });

  it('is right that fake timers and a forgotten close do no harm', async () => {
    const output = await node(
      '--input-type=module',
      '--eval',
      `import { mock } from 'node:test';
       import { testCluster } from 'lolraft/testing';
       import { shop } from './shop.mjs';
       mock.timers.enable();
       const cluster = await testCluster(shop);
       const stock = cluster.watch.stock();
       await cluster.commands.place(3);
       console.log((await stock.next()).value);
       await cluster.advance(1e6);
       console.log((await stock.next()).value);`,
    );
    expect(output).to.match(/^97\n100\n/);
  });
});
