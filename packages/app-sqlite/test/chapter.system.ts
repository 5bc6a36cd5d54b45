import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { ROOT } from './support/binding.js';
import { run } from './support/cluster.js';
import { writeMigrations } from './support/migration-folder.js';
import { OUTPUT_OF_USE, pages, writePrograms } from './support/pages.js';
import { createFile, schemaOf } from './support/plain.js';

describe('docs/sqlite.md', function () {
  this.timeout(120_000);

  it('has programs that run, and end by themselves', async () => {
    const cwd = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
    try {
      symlinkSync(`${ROOT}node_modules`, path.join(cwd, 'node_modules'));
      writePrograms(cwd);
      writeMigrations(path.join(cwd, 'drizzle'), {
        '0000_users': 'CREATE TABLE `users` (`id` integer PRIMARY KEY NOT NULL, `name` text);',
        '0001_token': 'ALTER TABLE `users` ADD `token` text;',
      });
      const outputOf = async (name: string): Promise<string> =>
        (
          await run(process.execPath, [`${name}.mjs`], { cwd, env: { ...process.env, FORCE_COLOR: '0' } })
        ).stdout.trim();
      expect(await outputOf('bank')).to.equal('bert has 30');
      expect(await outputOf('bank')).to.equal('bert has 60');
      expect(await outputOf('recover')).to.match(/^the backup ends at entry [1-9]/);
      const shop = path.join(cwd, 'shop.db');
      createFile(shop, 'CREATE TABLE orders (id INTEGER PRIMARY KEY AUTOINCREMENT); INSERT INTO orders VALUES (41)');
      writeFileSync(path.join(cwd, 'schema.sql'), schemaOf(shop));
      expect(await outputOf('shop')).to.equal('{ changes: 1, lastInsertRowid: 42 }');
      expect(await outputOf('use')).to.equal(OUTPUT_OF_USE);
    } finally {
      rmSync(cwd, { recursive: true });
    }
  });

  it('bundles a server, which does not start without the program of its threads', async () => {
    const cwd = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
    try {
      symlinkSync(`${ROOT}node_modules`, path.join(cwd, 'node_modules'));
      const bank = /^\/\/ bank\.mts\n([^]*?)^```/m.exec(pages)![1]!;
      const inWorker = bank.replace('.get(name)?.balance', '.allInWorker(name).then(([row]) => row.balance)');
      expect(inWorker).to.not.equal(bank);
      writeFileSync(path.join(cwd, 'bank.mts'), inWorker);
      await run('sh', ['-ec', /^(npx esbuild [^]*?)^```/m.exec(pages)![1]!], { cwd });
      // Only the binding stays installed.
      rmSync(path.join(cwd, 'node_modules'));
      mkdirSync(path.join(cwd, 'node_modules'));
      symlinkSync(`${ROOT}node_modules/better-sqlite3`, path.join(cwd, 'node_modules/better-sqlite3'));
      const { stdout } = await run(process.execPath, ['out/main.js'], { cwd });
      expect(stdout.trim()).to.equal('bert has 30');

      rmSync(path.join(cwd, 'out/thread-main.js'));
      const outcome = await run(process.execPath, ['out/main.js'], { cwd }).then(() => 'started', String);
      expect(outcome).to.include('thread-main.js is missing');
    } finally {
      rmSync(cwd, { recursive: true });
    }
  });
});
