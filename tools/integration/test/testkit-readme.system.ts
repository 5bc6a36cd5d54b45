import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';

const PAGES = ['packages/raft-testkit/README.md', 'docs/reference/testkit.md']
  .map((page) => readFileSync(new URL(`../../../../${page}`, import.meta.url), 'utf8'))
  .join('\n');

function block(language: string, start: string): string {
  const found = [...PAGES.matchAll(/```(\w+).*\n([\s\S]*?)```/g)].find(
    ([, name, text]) => name === language && text?.startsWith(start),
  )?.[2];
  if (found === undefined) throw new Error(`the pages have no ${language} that begins with ${start}`);
  return found;
}

/** The adapter that a reader would supply for the examples. The disk stores run the suite in their own tests. */
const STORAGE = `
import { MemoryStorage } from '@lolraft/storage-memory';
export const MyStorage = { open: async () => new MemoryStorage() };
`;
const TRANSPORT = `
import { MemoryNetwork } from '@lolraft/raft-testkit';
const network = new MemoryNetwork();
export const MyTransport = function ({ address, ...limits }) {
  const given = Object.entries(limits).filter(([, value]) => value !== undefined);
  return network.transport(address, Object.fromEntries(given));
};
export const MyClientTransport = function () {
  return network.client();
};
`;
const COUNTER = `
import { text } from 'node:stream/consumers';
import { jsonCodec, typedApp } from '@lolraft/raft-core';
export function counterApp() {
  let count = 0;
  return typedApp({
    apply: ({ add }) => (count += add),
    query: () => count,
    snapshot: (bytes = Buffer.from(String(count))) => ({ read: () => [bytes] }),
    install: async (snapshot) => void (count = snapshot ? Number(await text(snapshot.read())) : 0),
  }, jsonCodec());
}
`;

/** Skips the slowest cases. This test is about the pages' programs: the adapters' packages run the full suites. */
const QUICK = '/^(?!.*(MiB|large|thousand|steps|step,|however often|same moment|backlog|mesh))/';

describe('the examples of the test kit', () => {
  let folder: string;
  beforeEach(() => {
    // The folder is beside this test, so that programs in it find the packages.
    folder = mkdtempSync(fileURLToPath(new URL('./testkit-readme-', import.meta.url)));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  function run(file: string, args: readonly string[], files: Readonly<Record<string, string>>): string {
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
    const { status, stdout, stderr } = spawnSync(process.execPath, [...args, file], {
      cwd: folder,
      encoding: 'utf8',
      // With NODE_TEST_CONTEXT set, Node's test runner would act as the child of another runner.
      env: { ...process.env, NODE_TEST_CONTEXT: undefined },
    });
    expect({ status, stderr }, stdout).to.deep.equal({ status: 0, stderr: '' });
    return stdout;
  }

  for (const [file, name, source] of [
    ['storage.test.mjs', 'my-storage.mjs', STORAGE],
    ['transport.test.mjs', 'my-transport.mjs', TRANSPORT],
  ] as const) {
    it(`${file} passes with a correct adapter`, () => {
      const output = run(file, ['--test', '--test-reporter=tap', `--test-name-pattern=${QUICK}`], {
        [file]: block('js', `// ${file}`),
        [name]: source,
      });
      expect(Number(/^# pass (\d+)$/m.exec(output)?.[1])).to.be.greaterThan(20);
    }).timeout(300_000);
  }

  it('simulate.mjs passes with a correct app, and names a seed if the app loses its state', () => {
    const files = { 'simulate.mjs': block('js', '// simulate.mjs'), 'counter.mjs': COUNTER };
    run('simulate.mjs', [], files);
    const broken = { ...files, 'counter.mjs': COUNTER.replace('count = snapshot ?', 'count = false ?') };
    expect(() => run('simulate.mjs', [], broken))
      .to.throw()
      .with.nested.property('actual.stderr')
      .that.matches(/call runSeed\(\d+, options\) again/);
  }).timeout(300_000);

  it('history.mjs draws what the page shows', () => {
    expect(run('history.mjs', [], { 'history.mjs': block('js', '// history.mjs') })).to.equal(block('text', 'bob'));
  });
});
