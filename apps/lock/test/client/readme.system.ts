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

/** A program that uses each kind of lock. */
const TOUR = `
import { asText, connect, LockLostError } from '@lolraft/lock-client';

await using client = connect(['ws://127.0.0.1:7001', 'ws://127.0.0.1:7002', 'ws://127.0.0.1:7003'], {
  owner: 'billing-7',
  ttl: 10_000,
});

{
  await using lock = await client.acquire('invoices'); // waits its turn; { wait: 5_000 } or { signal } ends the wait
  await store.write('invoice 1', { fence: lock.token, signal: lock.signal });
} // released here

const spare = await client.tryAcquire('invoices'); // undefined if others hold it
await spare?.release();

const reader = await client.readLock('prices');
await reader.release();
const permits = await client.semaphore('printers', { permits: 5, weight: 2 });
await permits.release();

const leadership = await client.campaign('scheduler', { value: 'http://10.0.0.7:8080' });
await leadership.proclaim('http://10.0.0.7:9090');
for await (const leader of client.observe('scheduler')) {
  console.log(leader?.token, asText(leader?.value));
  break;
}
leadership.signal.addEventListener('abort', () => {
  if (leadership.signal.reason instanceof LockLostError)
    console.log(\`not leading any more: \${leadership.signal.reason.why}\`);
});
await leadership.resign();

await using session = await client.session({ ttl: 30_000, owner: 'import' });
const [one, two] = [await client.acquire('a', { session }), await client.acquire('b', { session })];
console.log(one.isHeld && two.isHeld);

await using party = client.barrier('start', { parties: 1 });
await party.enter();
await party.leave();
`;

/** The fenced store that `TOUR` requires: it rejects a token below the newest that it has seen. */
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

  it('runs as plain JavaScript', async () => {
    const example = /```js lock\n([\s\S]*?)```/.exec(README)?.[1] ?? '';
    const file = path.join(folder, 'plain.mjs');
    writeFileSync(file, example.replace('ws://127.0.0.1:7001', cluster.addresses[0] ?? ''));
    const { stdout } = await promisify(execFile)(process.execPath, [file]);
    expect(stdout).to.match(/^holding the lock, with the fencing token \d+\n$/);
  });

  it('uses each kind of lock, on three nodes', async () => {
    let example = TOUR;
    for (const [i, address] of cluster.addresses.entries()) {
      expect(example).to.include(`ws://127.0.0.1:700${i + 1}`);
      example = example.replace(`ws://127.0.0.1:700${i + 1}`, address);
    }
    const { outputText } = ts.transpileModule(STORE + example, {
      compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext },
    });
    const file = path.join(folder, 'example.mjs');
    writeFileSync(file, outputText);
    // Coloured numbers would not match the expected output.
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
