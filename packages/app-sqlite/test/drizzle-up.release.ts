// Installs both versions of drizzle-kit, and converts a deployed folder as its users do.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { migrations, sqlite } from '../src/index.js';
import { changesApp, type SqlApp } from './support/app.js';
import { Cluster, run } from './support/cluster.js';

describe('drizzle-kit up', function () {
  this.timeout(600_000);
  let root: string;
  before(() => (root = mkdtempSync(path.join(tmpdir(), 'lol-drizzle-'))));
  after(() => rmSync(root, { recursive: true }));

  /** Returns a function that runs this drizzle-kit on a table with these further columns. */
  async function install(orm: string, kit: string): Promise<(columns: string, ...args: string[]) => Promise<void>> {
    const cwd = path.join(root, kit);
    mkdirSync(cwd);
    writeFileSync(path.join(cwd, 'package.json'), '{ "type": "module" }');
    await run('npm', ['install', '--ignore-scripts', '--no-audit', `drizzle-orm@${orm}`, `drizzle-kit@${kit}`], {
      cwd,
    });
    return async (columns, ...args) => {
      writeFileSync(
        path.join(cwd, 'schema.ts'),
        `import { integer, sqliteTable } from 'drizzle-orm/sqlite-core';
        export const t = sqliteTable('t', { id: integer().primaryKey(), ${columns} });`,
      );
      await run(process.execPath, ['node_modules/.bin/drizzle-kit', ...args, '--dialect=sqlite', '--out=../drizzle'], {
        cwd,
      });
      // Version 1.0 orders migrations by their second.
      const second = Math.floor(Date.now() / 1000);
      await until(() => Math.floor(Date.now() / 1000) > second, 'the next second begins');
    };
  }

  it('converts the folder of a cluster, which then deploys and rolls back', async () => {
    const [oldKit, newKit] = await Promise.all([install('0.45.4', '0.31.11'), install('1.0.0-rc.6', '1.0.0-rc.6')]);
    const build = (): SqlApp => changesApp({ unused: '' }, { state: sqlite(migrations(path.join(root, 'drizzle'))) });
    const generate = ['generate', '--schema=schema.ts'];
    await oldKit('', ...generate, '--name=first');
    await oldKit('a: integer()', ...generate, '--name=a');
    await oldKit('a: integer()', ...generate, '--name=2nd_field', '--custom');
    const old = build();
    await newKit('a: integer()', 'up');
    const converted = build();
    await newKit('a: integer(), b: integer()', ...generate, '--name=b');
    const extended = build();

    await using cluster = await Cluster.of(1);
    let names = '';
    for (const [position, app] of [old, converted, extended, old, extended].entries()) {
      const node = await cluster.start('n1', {}, app);
      expect(await node.commands.sql('INSERT INTO t (a) VALUES (1) RETURNING id')).to.deep.equal([[position + 1]]);
      names = String((await node.status()).migrations);
    }
    expect(names).to.match(/^0000_first,0001_a,0002_2nd_field,\d{14}_b$/);
  });
});
