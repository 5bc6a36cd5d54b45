import { execFile } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import ts from 'typescript';
import { read } from './support/pages/pages.js';

/** Beside this test, so that the packages are found from there. */
const PROGRAM = fileURLToPath(new URL('./services-readme-add.mjs', import.meta.url));

describe('the example of a service that streams both ways', () => {
  afterEach(() => rmSync(PROGRAM, { force: true }));

  it('runs, and responds to each message', async () => {
    const source = read('tools/integration/test/support/duplex-counter.ts');
    const [port] = await freePorts(1);
    const { outputText } = ts.transpileModule(source, {
      compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext },
    });
    writeFileSync(PROGRAM, outputText.replaceAll('7001', String(port)));
    const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM], { timeout: 100_000 });
    expect(stdout).to.equal('the total is 1\nthe total is 3\nthe total is 6\n');
  }).timeout(120_000);
});
