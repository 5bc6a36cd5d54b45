import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { BINDING, ROOT } from './support/binding.js';

/** Each edit adds a field or column, and changes the step of the command. The program prints each result. */
const APPS: Record<string, (edit: number) => string> = {
  memory: (edit) => `
    state: () => ({ sum: 0, ${['a: 0'].slice(0, edit).join()} }),
    commands: { add: (state) => (state.sum += ${1000 ** edit}) },`,
  SQLite: (edit) => `
    state: sqlite('CREATE TABLE t (${['sum', 'a'].slice(0, edit + 1).join()}); INSERT INTO t (sum) VALUES (0)'),
    commands: { add: (db) => db.prepare('UPDATE t SET sum = sum + ${1000 ** edit} RETURNING sum').get().sum },`,
};

describe('a development node that is killed', function () {
  this.timeout(300_000);
  let folder = '';
  const children: ReturnType<typeof spawn>[] = [];
  beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'lol-dev-'))));
  afterEach(() => {
    for (const child of children.splice(0)) child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  });

  function run(app: string) {
    const source = `
      import { writeSync } from 'node:fs';
      import { sqlite } from '@lolraft/app-sqlite';
      import { defineApp, start } from 'lolraft';
      const options = ${JSON.stringify({ dev: true, folder, sqlite: BINDING })};
      const node = await start({ ...options, app: defineApp({ name: 'sum', ${app} }) });
      for (let i = 0; i < 500; i++) writeSync(1, (await node.commands.add()) + '\\n');`;
    const child = spawn(process.execPath, ['--input-type=module', '--eval', source], { cwd: ROOT });
    children.push(child);
    const result = { child, output: '', errors: '', closed: once(child, 'close') };
    child.stdout.on('data', (chunk) => (result.output += String(chunk)));
    child.stderr.on('data', (chunk) => (result.errors += String(chunk)));
    return result;
  }

  for (const [name, appAt] of Object.entries(APPS))
    it(`keeps each acknowledged result in ${name}, and replays nothing through edited code`, async () => {
      let last = 0;
      for (let edit = 0; edit < 2; edit++) {
        const node = run(appAt(edit));
        await until(() => node.output.split('\n').length > 20 || node.child.exitCode !== null, 'results');
        if (edit === 1 && name === 'memory') {
          const second = run(appAt(edit));
          await second.closed;
          expect(second.errors).to.include('STORAGE_LOCKED');
        }
        node.child.kill('SIGKILL');
        await node.closed;
        expect(node.errors).to.match(
          edit === 1 && name === 'memory' ? /^sum\/dev: state\.a got its initial value.*\n$/ : /^$/,
        );
        const results = node.output.trim().split('\n').map(Number);
        // The last command of the killed node may be stored without a result.
        expect(Number(results[0]) - 1000 ** edit - last).to.be.oneOf([0, 1000 ** (edit - 1)]);
        last = Number(results.at(-1));
      }
    });
});
