import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { connect } from '@lolraft/kvs-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ServedCommands } from './support.js';

const README = new URL('../../../../../packages/kvs-client/README.md', import.meta.url);

/** Runs plain JavaScript beside this test, so that the packages are found. */
async function run(program: string, ...flags: string[]): Promise<string> {
  const options = { cwd: fileURLToPath(new URL('.', import.meta.url)), env: { ...process.env, FORCE_COLOR: '0' } };
  const args = [...flags, '--input-type=module', '--eval', program];
  return (await promisify(execFile)(process.execPath, args, options)).stdout;
}

describe('connect of kvs-client', function () {
  this.timeout(120_000);

  it('runs the first example of the README as it is', async () => {
    await using served = await ServedCommands.start();
    const example = /```js kvs\n([\s\S]*?)```/.exec(readFileSync(README, 'utf8'))?.[1] ?? '';
    expect(await run(example.replace('ws://127.0.0.1:7001', served.address))).to.equal(
      "hello\nuser/1 { name: 'Ada' }\n",
    );
  });

  it('rejects invalid arguments', () => {
    for (const addresses of ['localhost:7001', [], undefined, 7001])
      expect(() => connect(addresses as string), String(addresses)).to.throw(InvalidArgumentError);
  });

  it('is left out for browsers, which get all other exports', async () => {
    const program = "const c = await import('@lolraft/kvs-client'); console.log(typeof c.connect, typeof c.KvsClient);";
    expect(await run(program, '--conditions=browser')).to.equal('undefined function\n');
  });
});
