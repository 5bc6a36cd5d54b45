// Runs the programs that follow the openings of the pages on apps.
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { blocksOf } from './support/pages/pages.js';
import { ReaderProject } from './support/pages/reader-project.js';

const CALLS = `// calls.mts
import { start } from 'lolraft';
import { chat } from './chat.mts';
import { client } from './client.mts';

await using node = await start({ id: 'n1', members: { n1: 'ws://127.0.0.1:7001' }, app: chat });
await node.commands.post({ room: 'other', text: 'line of another room' });
await Promise.all(Array.from({ length: 120 }, (_, n) => node.commands.post({ room: 'lobby', text: 'line ' + n })));
for (const name of ['errors', 'pages', 'watch']) await import('./' + name + '.mts');
await client.close();
`;

const DEPLOY = `// deploy.mts
import { defineApp, Table } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { bank } from './bank.mts';

const commands = { open: ({ accounts }, name) => void accounts.set(name, { cents: 5 }) };
const old = defineApp({ name: 'bank', state: () => ({ accounts: new Table() }), commands });
await using cluster = await testCluster(old);
await cluster.commands.open('ann');
const next = await cluster.deploy(defineApp({ ...bank, queries: { ann: ({ accounts }) => accounts.get('ann') } }));
console.log(await next.commands.charge(), await next.queries.ann());
`;

const BACKFILL = `// backfill.mts
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { shop } from './shop.mts';

const state = sqlite({ orders: 'CREATE TABLE orders (id INTEGER PRIMARY KEY, euros REAL)' });
const rows = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500) SELECT 3 * i, 0.07 FROM n';
const commands = { fill: (db) => db.exec('INSERT INTO orders (id, euros) ' + rows) };
const old = defineApp({ name: 'shop', state, commands });
await using cluster = await testCluster(old, { sqlite: '${SQLITE_BINDING}' });
await cluster.commands.fill();
const queries = { cents: (db) => db.prepare('SELECT sum(cents) AS sum FROM orders').get().sum };
const next = await cluster.deploy(defineApp({ ...shop, queries }));
await next.commands.backfill(0);
await next.advance(1);
console.log('cents:', await next.queries.cents());
`;

const OLD_APP = `// app.mts
import { defineApp, Table } from 'lolraft';

export const app = defineApp({
  name: 'shop',
  state: () => ({ rows: new Table() }),
  commands: {
    fill({ rows }, count) {
      for (let key = 0; key < count; key++) rows.set(key, 'x'.repeat(1000));
    },
  },
});
`;

/** A node that writes a log of calls. It exits without a shutdown, because a shutdown may drop the log. */
const OLD_NODE = `// old-node.mts
import { asReleased } from '@lolraft/app/internal';
import { start } from 'lolraft';
import { app } from './app.mts';

const node = await start({ id: 'n1', members: { n1: 'ws://127.0.0.1:7001' }, app: asReleased(app) });
await node.commands.fill(Number(process.argv[2]));
process.exit(0);
`;

const programsOf = (page: string): string[] =>
  blocksOf(page)
    .filter(({ language }) => language === 'ts')
    .map(({ text }) => text);

describe('the tasks of a page on apps', function () {
  this.timeout(120_000);
  let project: ReaderProject;
  beforeEach(() => {
    project = new ReaderProject();
  });
  afterEach(() => project.remove());

  const save = (programs: readonly string[]): Promise<string> =>
    project.run(programs.map((text) => `cat > ${/^\/\/ (\S+)/.exec(text)![1]} <<'END'\n${text}END\n`).join(''));

  it('docs/apps.md handles an error, pages through a table, and watches a query', async () => {
    await save([...programsOf('docs/apps.md'), CALLS]);
    const output = await project.run('node --import tsx calls.mts # prints "CLOSED" and "messages: 121"');
    expect(output.match(/^line .*/gm)).to.have.members(Array.from({ length: 120 }, (_, n) => `line ${n}`));
  });

  it('docs/deploying.md migrates a field and the rows of a table', async () => {
    await save([...programsOf('docs/deploying.md'), DEPLOY]);
    expect(await project.run('node --import tsx deploy.mts')).to.include("20 { cents: 5, note: '' }");
  });

  it('docs/deploying.md fills a new column in batches', async () => {
    await save([...programsOf('docs/deploying.md'), BACKFILL]);
    expect(await project.run('node --import tsx backfill.mts')).to.include('cents: 17500');
  });

  it('CHANGELOG.md checks a log of calls against the limits of a log of changes', async () => {
    const [check, command] = blocksOf('CHANGELOG.md').map(({ text }) => text.trim());
    await save([`${check}\n`, OLD_APP, OLD_NODE]);
    await project.run('node --import tsx old-node.mts 1');
    expect(await project.run(command!)).to.include('1 commands keep the limits');
    await project.run('node --import tsx old-node.mts 3000');
    expect(await project.run(`${command} 2>&1 || true`)).to.match(/the command fill has changed .*maxEntryBytes/);
  });

  it('docs/background.md runs a cron job', async () => {
    await save(programsOf('docs/background.md').map((text) => text.replace('0 3 * * *', '* * * * * *')));
    await project.run('node --import tsx nightly.mts # prints "reminders so far", and keeps running');
  });
});
