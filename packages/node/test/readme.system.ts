import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import ts from 'typescript';

const README = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
/** Beside this test, so that the packages are found from there. */
const PROGRAM = fileURLToPath(new URL('./readme-service.mjs', import.meta.url));

describe('the example of the README', () => {
  it('compiles, serves as documented, and shuts down gracefully', async function () {
    const source = /```ts\n(\/\/ service\.ts\n[\s\S]*?)```/.exec(README)?.[1] ?? '';
    const { outputText } = ts.transpileModule(source, {
      compilerOptions: { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext },
    });
    const [raft, http] = [await freePort(), await freePort()];
    expect(outputText.match(/7001|9464/g), 'its ports').to.have.length(3);
    writeFileSync(PROGRAM, outputText.replaceAll('7001', String(raft)).replaceAll('9464', String(http)));
    const child = spawn(process.execPath, [PROGRAM], { stdio: ['ignore', 'ignore', 'inherit'] });
    const ended = once(child, 'exit');
    try {
      const fetchPage = (page: string): Promise<Response | undefined> =>
        fetch(`http://127.0.0.1:${http}${page}`).catch(() => undefined);
      await until(async () => (await fetchPage('/readyz'))?.ok === true, 'it is ready');
      expect(await (await fetchPage('/total'))?.json()).to.deep.equal({ total: 0 });
      child.kill('SIGTERM');
      expect(await ended).to.deep.equal([0, null]);
    } finally {
      child.kill('SIGKILL');
      rmSync(PROGRAM, { force: true });
    }
  });
});
