import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { root } from './support/pages/root.js';

const PROGRAM = `
import { defineApp, start, Table } from 'lolraft';
import { testCluster } from 'lolraft/testing';

const app = defineApp({
  name: 'names',
  state: () => ({ names: new Table<string, boolean>() }),
  commands: { add(state, name: string) { state.names.set(name, true); return state.names.size; } },
});
async function main() {
  await using cluster = await testCluster(app);
  await using node = await start({ id: 'n1', members: { n1: process.argv[2] }, app });
  console.log('sizes: ' + [await cluster.commands.add('a'), await node.commands.add('a')]);
}
main();
`;

describe('a project without "type": "module"', () => {
  it('runs an app with tsx, which converts lol to CommonJS', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-commonjs-'));
    try {
      writeFileSync(path.join(folder, 'package.json'), '{}');
      writeFileSync(path.join(folder, 'main.ts'), PROGRAM);
      symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
      const [port] = await freePorts(1);
      const args = ['--import', 'tsx', 'main.ts', `ws://127.0.0.1:${port}`];
      const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder, timeout: 240_000 });
      expect(stdout).to.include('sizes: 1,1');
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
