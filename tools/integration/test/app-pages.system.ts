// Runs the programs that follow the openings of the pages on apps.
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

  it('docs/background.md runs a cron job', async () => {
    await save(programsOf('docs/background.md').map((text) => text.replace('0 3 * * *', '* * * * * *')));
    await project.run('node --import tsx nightly.mts # prints "reminders so far", and keeps running');
  });
});
