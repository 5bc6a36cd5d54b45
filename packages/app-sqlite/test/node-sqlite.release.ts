import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { ROOT } from './support/binding.js';
import { Cluster, run } from './support/cluster.js';
import { createFile, SHOP, SHOP_ROWS } from './support/plain.js';

describe('node:sqlite', function () {
  this.timeout(1_200_000);

  it('passes the same tests', async () => {
    const files = [
      'changes.test',
      'named-migrations.test',
      'damage.test',
      'determinism.test',
      'declared.test',
      'dropped-promises.test',
      'dump.test',
      'extended-codes.test',
      'free-pages.test',
      'in-worker.system',
      'migration.test',
      'migration-folder.test',
      'migration-pause.system',
      'open-trial.system',
      'query-state.test',
      'plain-files.test',
      'rewrite.test',
      'statements.test',
      'time-functions.test',
      'touched-tables.test',
      'wal.test',
      'worker-queries.system',
    ].map((name) => fileURLToPath(new URL(`${name}.js`, import.meta.url)));
    const args = [`${ROOT}node_modules/mocha/bin/mocha.js`, '--no-config', '--timeout=60000', ...files];
    await run(process.execPath, args, { env: { ...process.env, LOL_SQLITE: 'node:sqlite' } }).catch((error: unknown) =>
      expect.fail(`${String(error)}${(error as { stdout: string }).stdout}`),
    );
  });

  it('imports a file into the same cluster as better-sqlite3', async () => {
    await using cluster = await Cluster.of(1);
    const file = cluster.path('shop.db');
    createFile(file, `${SHOP} ${SHOP_ROWS} INSERT INTO cells VALUES (-0.0, 'a' || char(0) || x'ff', 1e-7); ANALYZE`);
    const program = `
      const { importFile } = await import(${JSON.stringify(new URL('../src/plain/import-file.js', import.meta.url))});
      const { sqlApp } = await import(${JSON.stringify(new URL('support/app.js', import.meta.url))});
      const [schema, file, folder, sqlite] = process.argv.slice(1);
      console.log(await importFile(sqlApp(schema), { file, folder, sqlite }));`;
    const backupOf = async (sqlite: string): Promise<Buffer> => {
      const args = ['--input-type=module', '-e', program, SHOP, file, cluster.path(randomUUID()), sqlite];
      return readFileSync((await run(process.execPath, args)).stdout.trim());
    };
    expect(await backupOf('node:sqlite')).to.deep.equal(await backupOf('better-sqlite3'));
  });

  it('beside better-sqlite3 is reported as a mix', async () => {
    await using cluster = await Cluster.of(2);
    await cluster.spawn('n2', 'node:sqlite');
    const node = await cluster.start('n1');
    await node.commands.sql('INSERT INTO t (v) VALUES (random())');
    await cluster.logged(/(different builds of SQLite[^]*){2}/);
    const { sqlite } = await node.status();
    expect(sqlite?.['n1']).to.match(/^better-sqlite3, SQLite 3\.\S+, options \w+$/);
    expect(sqlite?.['n2']).to.match(/^node:sqlite/);
  });
});
