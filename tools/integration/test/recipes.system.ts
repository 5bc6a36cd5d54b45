import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { blocksOf } from './support/pages/pages.js';
import { ReaderProject } from './support/pages/reader-project.js';

const PAGE = 'docs/reference/recipes.md';
const blocks = blocksOf(PAGE);

/** By the module of a recipe: a program that uses it. `sql` stands for the rest of a product. */
const CHECKS: Readonly<Record<string, string>> = {
  passwords: `
    await recipe.signUp(node, 'ann@example.com', 'secret');
    equal(await recipe.logIn(node, 'ann@example.com', 'secret'), true);
    equal(await recipe.logIn(node, 'ann@example.com', 'wrong'), false);
    equal(await recipe.logIn(node, 'bob@example.com', 'secret'), false);
    const files = readdirSync('data', { recursive: true, withFileTypes: true })
      .filter((file) => file.isFile() && !file.name.startsWith('app.db'))
      .map((file) => readFileSync(join(file.parentPath, file.name)));
    const { hash } = await node.queries.login('ann@example.com');
    const isLogged = (text) => files.some((bytes) => bytes.includes(text));
    equal(['ann@example.com', hash.toString('base64'), 'secret'].map(isLogged), [true, true, false]);`,
  uploads: `
    equal(await recipe.upload(node, 1, new Uint8Array(5)), 204);
    equal(await recipe.upload(node, 1, new Uint8Array(2 ** 20)), 204);
    equal(await recipe.upload(node, 1, new Uint8Array(2 ** 20 + 1)), 413);
    equal(await sql('SELECT length(image) FROM avatars'), [[2 ** 20]]);`,
  backfill: `
    await sql(numbers + "INSERT INTO articles (title) SELECT 'Part ' || i FROM n");
    await sql("UPDATE articles SET slug = 'own' WHERE id = 700");
    await node.commands.fillSlugs(0);
    await timersEnd();
    equal(await sql("SELECT id, slug FROM articles WHERE slug IS NOT 'part-' || id"), [[700, 'own']]);`,
  deleting: `
    await sql('INSERT INTO users VALUES (1), (2)');
    await sql(numbers + 'INSERT INTO comments (author) SELECT 1 + (i > 2000) FROM n');
    await node.commands.deleteUser(1);
    await timersEnd();
    equal(await sql('SELECT author, count(*) FROM comments GROUP BY author'), [[2, 500]]);
    equal(await sql('SELECT id FROM users'), [[2]]);`,
  report: `
    for (const shop of ['a', 'b', 'a']) await node.commands.order(shop);
    const rows = await node.queries.report();
    equal(rows.map((row) => [row.shop, row.orders, row.latest.constructor]), [['a', 2, Date], ['b', 1, Date]]);`,
  unique: `
    equal(await node.commands.register('ann@example.com'), 1);
    await rejects(node.commands.register('ann@example.com'), { appCode: 'EMAIL_TAKEN' });
    await rejects(node.commands.register(null), { appCode: 'SQLITE_CONSTRAINT' });`,
};

function programOf(name: string, check: string): string {
  return `// check.mts
    import { deepStrictEqual as equal, rejects } from 'node:assert';
    import { readdirSync, readFileSync } from 'node:fs';
    import { join } from 'node:path';
    import { defineApp, start } from 'lolraft';
    import * as recipe from './${name}.mts';

    const commands = { ...recipe.app.commands, sql: (db, text) => db.prepare(text).raw().all() };
    const app = defineApp({ ...recipe.app, commands });
    const members = { n1: 'ws://127.0.0.1:0' };
    const node = await start({ id: 'n1', members, app, sqlite: 'better-sqlite3', timeout: 60_000 });
    const { sql } = node.commands;
    const numbers = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500) ';
    const timersEnd = async () => {
      while ((await node.status()).timers > 0) await new Promise(setImmediate);
      equal(await node.failures(), []);
    };
    ${check}
    await node.close();`;
}

describe(PAGE, function () {
  this.timeout(300_000);
  let project: ReaderProject;
  beforeEach(() => {
    project = new ReaderProject();
  });
  afterEach(() => project.remove());

  const programs = blocks.filter(({ language }) => language === 'ts');
  /** Saves the programs of the page and `program`, and runs that. */
  const run = (program: string): Promise<string> =>
    project.follow(PAGE, [
      ...programs,
      { ...blocks[0]!, text: program },
      { ...blocks[0]!, language: 'sh', text: 'node --import tsx check.mts' },
    ]);

  it('has a check for each program', () => {
    const names = programs.map(({ text }) => /^\/\/ (\w+)\.mts/.exec(text)?.[1]);
    expect(names).to.deep.equal([...Object.keys(CHECKS), 'server']);
  });

  for (const [name, check] of Object.entries(CHECKS)) it(`runs ${name}.mts`, () => run(programOf(name, check)));

  it('grows one node to three, which keep its rows', async () => {
    const client = (port: number, check: string): string => `// check.mts
      import { rejects } from 'node:assert';
      import { connect } from 'lolraft';
      import { app } from './unique.mts';

      const client = connect(app, ['ws://127.0.0.1:${port}'], { timeout: 60_000 });
      const registered = client.commands.register('ann@example.com');
      await ${check};
      await client.close();`;
    await project.follow(PAGE, blocks.slice(0, -1));
    await run(client(7001, 'registered'));
    await project.follow(PAGE, blocks.slice(-1));
    expect((await project.run('raftctl members')).match(/^n\d .*voter/gm)).to.have.length(3);
    await project.run('raftctl transfer n3');
    await run(client(7003, "rejects(registered, { appCode: 'EMAIL_TAKEN' })"));
  });
});
