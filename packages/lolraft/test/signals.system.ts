import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { freeMembers } from './support/cluster.js';

const PACKAGE = new URL('../src/index.js', import.meta.url).href;
const APP = "defineApp({ name: 'c', state: () => ({ n: 0 }), commands: { add: (state) => ++state.n } })";

/** One node that counts forever. The second member, if any, never starts. */
const program = (members: object): string => `
  import { defineApp, start } from ${JSON.stringify(PACKAGE)};
  const members = ${JSON.stringify(members)};
  const node = await start({ id: 'n1', cluster: 'c', members, app: ${APP} });
  console.log('started');
  for (;;) console.log(await node.commands.add());
`;

describe('a program that receives a termination signal', function () {
  this.timeout(300_000);

  it('ends while its storage hangs at the start', () => {
    const load = 'new Promise(() => { setInterval(() => {}, 1000); setImmediate(() => process.kill(process.pid)); })';
    const unused = 'create() {}, write() {}, close() {}';
    const stores = `storage: { load: () => ${load}, ${unused} }, snapshots: { ${unused} },`;
    const source = program({ n1: 'ws://127.0.0.1:0' }).replace('members,', `members, ${stores}`);
    const options = { timeout: 60_000, killSignal: 'SIGKILL' } as const;
    expect(spawnSync(process.execPath, ['--input-type=module', '--eval', source], options).signal).to.equal('SIGTERM');
  });

  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    for (const [ids, goal] of [
      [['n1'], '\n3\n'],
      [['n1', 'n2'], 'started'],
    ] as const)
      it(`ends by ${signal}, without an error, ${ids.length === 1 ? 'while it writes' : 'while it waits for a majority'}`, async () => {
        const folder = mkdtempSync(path.join(tmpdir(), 'lolraft-'));
        const source = program(await freeMembers(ids));
        const child = spawn(process.execPath, ['--input-type=module', '--eval', source], { cwd: folder });
        let output = '';
        let errors = '';
        child.stderr.on('data', (chunk) => (errors += String(chunk)));
        const ended = once(child, 'exit');
        try {
          // The pipe stays open: a program that prints to a closed one ends with EPIPE.
          for await (const chunk of child.stdout.iterator({ destroyOnReturn: false })) {
            output += String(chunk);
            if (output.includes(goal)) break;
          }
          expect(output, errors).to.include(goal);
          child.stdout.resume();
          child.kill(signal);
          expect(await ended).to.deep.equal([null, signal]);
          expect(errors).to.not.include('Error');
        } finally {
          child.kill('SIGKILL');
          rmSync(folder, { recursive: true, force: true });
        }
      });

  for (const hasHandler of [false, true])
    it(`ends its wait for "raftctl init", ${hasHandler ? 'by a rejection' : 'by the signal'}`, async () => {
      const source = `
        import { defineApp, start } from ${JSON.stringify(PACKAGE)};
        ${hasHandler ? "process.on('SIGTERM', () => undefined);" : ''}
        const members = ${JSON.stringify(await freeMembers(['n1']))};
        const log = () => process.kill(process.pid, 'SIGTERM');
        const app = ${APP};
        await start({ id: 'n1', cluster: 'c', members, storage: 'memory', bootstrap: 'manual', http: 0, app, log })
          .catch((error) => console.log(error.code));
      `;
      const temporary = mkdtempSync(path.join(tmpdir(), 'lolraft-'));
      try {
        const { status, signal, stdout, stderr } = spawnSync(
          process.execPath,
          ['--input-type=module', '--eval', source],
          {
            env: { ...process.env, TMPDIR: temporary },
            encoding: 'utf8',
            timeout: 120_000,
            killSignal: 'SIGKILL',
          },
        );
        expect([status, signal, stdout, stderr]).to.deep.equal(
          hasHandler ? [0, null, 'ABORTED\n', ''] : [null, 'SIGTERM', '', ''],
        );
        // The node has closed its stores.
        expect(readdirSync(temporary)).to.deep.equal([]);
      } finally {
        rmSync(temporary, { recursive: true, force: true });
      }
    });

  for (const [when, method] of [
    ['before', 'once'],
    ['after', 'on'],
    ['after', 'prependOnceListener'],
  ] as const)
    it(`drains with its node if it has called process.${method} ${when} start`, async () => {
      const handler = `process.${method}('SIGTERM', async () => {
        while (node.health().ready) await new Promise(setImmediate);
        console.log(await node.commands.add());
        await node.close();
      });`;
      const source = `
        import { defineApp, start } from ${JSON.stringify(PACKAGE)};
        ${when === 'before' ? handler : ''}
        const app = ${APP};
        const node = await start({ id: 'n1', cluster: 'c', members: { n1: 'ws://127.0.0.1:0' }, storage: 'memory', app });
        ${when === 'after' ? handler : ''}
        await node.commands.add();
        process.kill(process.pid, 'SIGTERM');
      `;
      const { stdout, stderr } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', source]);
      expect([stdout, stderr]).to.deep.equal(['2\n', '']);
    });
});
