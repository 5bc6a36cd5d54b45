import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { ThreeProcesses } from '../process/support/three-processes.js';

const README = readFileSync(
  fileURLToPath(new URL('../../../../../packages/lock-client/README.md', import.meta.url)),
  'utf8',
);

/** The fenced store that the README requires: it rejects a token below the newest that it has seen. */
const STORE = `
let newest = 0;
const store = {
  async write(value: string, { fence, signal }: { fence: number; signal: AbortSignal }): Promise<void> {
    signal.throwIfAborted();
    if (fence < newest) throw new Error('it comes too late');
    newest = fence;
    console.log(value);
  },
};
`;

describe('the example of the client', function () {
  this.timeout(300_000);
  let cluster: ThreeProcesses;
  let folder: string;

  before(async () => {
    cluster = await ThreeProcesses.start();
    // Beside this test, so that the packages are found from there.
    folder = mkdtempSync(fileURLToPath(new URL('./readme-', import.meta.url)));
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await cluster[Symbol.asyncDispose]();
  });

  it('begins with one that runs as plain JavaScript', async () => {
    const example = /```js lock\n([\s\S]*?)```/.exec(README)?.[1] ?? '';
    const file = path.join(folder, 'plain.mjs');
    writeFileSync(file, example.replace('ws://127.0.0.1:7001', cluster.addresses[0] ?? ''));
    const { stdout } = await promisify(execFile)(process.execPath, [file]);
    expect(stdout).to.match(/^holding the lock, with the fencing token \d+\n$/);
  });

  it('behaves as documented, on three nodes', async () => {
    let example = /```ts\n([\s\S]*?)```/.exec(README)?.[1] ?? '';
    for (const [i, address] of cluster.addresses.entries()) {
      expect(example).to.include(`ws://127.0.0.1:700${i + 1}`);
      example = example.replace(`ws://127.0.0.1:700${i + 1}`, address);
    }
    const { outputText } = ts.transpileModule(STORE + example, {
      compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext },
    });
    const file = path.join(folder, 'example.mjs');
    writeFileSync(file, outputText);
    // Coloured numbers would not match the output that the README shows.
    const env = { ...process.env, FORCE_COLOR: '0' };
    const ended = await new Promise<object>((resolve) => {
      execFile(process.execPath, [file], { env }, (error, out, err) => resolve({ code: error?.code ?? 0, out, err }));
    });
    expect(ended).to.have.property('err', '');
    expect(ended).to.have.property('code', 0);
    expect(ended)
      .to.have.property('out')
      .that.matches(/^invoice 1\n\d+ http:\/\/10\.0\.0\.7:9090\nnot leading any more: released\ntrue\n$/);
  });
});
