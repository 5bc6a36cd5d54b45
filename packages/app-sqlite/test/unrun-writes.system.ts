// Each case has a process of its own, because a class of Drizzle stays tracked once any app has shown it.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { ROOT } from './support/binding.js';

const run = promisify(execFile);

/** The function of `sqlite`, and how a command gets from its `state` to Drizzle. */
const PLACES = {
  'a nested property': ['(client) => ({ a: { b: drizzle({ client }) } })', 'state.a.b'],
  'a private field': [
    '(client) => new (class { #db = drizzle({ client }); db() { return this.#db; } })()',
    'state.db()',
  ],
  'a closure': ['(client) => { const db = drizzle({ client }); return { db: () => db }; }', 'state.db()'],
  'a module variable': ['(client) => { kept = drizzle({ client }); return client; }', 'kept'],
  'the command': ['undefined', 'drizzle({ client: state })'],
} as const;

const IMPORTS = {
  sqlite: '@lolraft/app-sqlite',
  drizzle: 'drizzle-orm/better-sqlite3',
  'integer, sqliteTable': 'drizzle-orm/sqlite-core',
  defineApp: 'lolraft',
  testCluster: 'lolraft/testing',
};

function programOf([wrap, db]: readonly [string, string], isCommonJs: boolean): string {
  const imports = Object.entries(IMPORTS).map(([names, from]) =>
    isCommonJs ? `const { ${names} } = require('${from}');` : `import { ${names} } from '${from}';`,
  );
  return `${imports.join('\n')}
    const t = sqliteTable('t', { n: integer() });
    let kept;
    const app = defineApp({
      name: 'a',
      state: sqlite('CREATE TABLE t (n)', ${wrap}),
      commands: {
        half: (state) => { const db = ${db}; db.insert(t).values({ n: 1 }).run(); db.delete(t); },
        rows: (state) => ${db}.select().from(t).all().length,
      },
    });
    testCluster(app, { sqlite: 'node:sqlite', timeout: 60_000 }).then(async (cluster) => {
      console.log(await cluster.commands.half().catch((error) => error.message), await cluster.commands.rows());
      await cluster[Symbol.asyncDispose]();
    });`;
}

describe('a write of Drizzle that has not run', () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-unrun-'));
    symlinkSync(path.join(ROOT, 'node_modules'), path.join(folder, 'node_modules'));
  });
  after(() => rmSync(folder, { recursive: true }));

  async function expectFailure(file: string): Promise<void> {
    const { stdout } = await run(process.execPath, [file], { cwd: folder });
    expect(stdout).to.match(/delete was built, but has not run.* 0\n$/);
  }

  for (const [name, place] of Object.entries(PLACES))
    for (const file of ['main.mjs', 'main.cjs'])
      it(`fails its command in ${file}, with Drizzle in ${name}`, async () => {
        writeFileSync(path.join(folder, file), programOf(place, file === 'main.cjs'));
        await expectFailure(file);
      });

  it('fails its command in a minified bundle, with Drizzle in a property of the state', async () => {
    writeFileSync(
      path.join(folder, 'main.mjs'),
      programOf(['(client) => ({ db: drizzle({ client }) })', 'state.db'], false),
    );
    const options = ['--bundle', '--minify', '--platform=node', '--outfile=bundle.cjs'];
    const external = ['lolraft', '@lolraft/*', 'better-sqlite3'].map((name) => `--external:${name}`);
    await run(path.join(ROOT, 'node_modules/.bin/esbuild'), ['main.mjs', ...options, ...external], { cwd: folder });
    await expectFailure('bundle.cjs');
  });
});
