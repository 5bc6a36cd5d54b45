import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { read } from './support/pages/pages.js';
import { ReaderProject } from './support/pages/reader-project.js';

/** The first block of a language under a heading. */
function blockOf(heading: string, language = 'sh', page = 'docs/kvs.md'): string {
  const [, section = ''] = read(page).split(`\n## ${heading}\n`);
  const [text = ''] = section.split('\n## ');
  const block = new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'ms').exec(text)?.[1];
  return block ?? expect.fail(`${page} has no ${language} under "${heading}"`);
}

/** Commands that the manual leaves to the help. They use the lease of "Let keys expire". */
const OTHER_COMMANDS = `
kvs lease ttl $lease
kvs lease ls
kvs lease revoke $lease
kvs put greeting hi --guard lock --guard-token 7
kvs get greeting
kvs get --prefix greet
kvs del greeting
kvs history
kvs dump > all.jsonl
kvs load < all.jsonl
kvs status
head -c 100000 /dev/urandom | tee noise | kvs put noise
kvs get noise --raw | cmp noise
kvs snapshot now
kvs snapshot now --wait`;

describe('the manual of kvs', function () {
  this.timeout(400_000);
  let project: ReaderProject;
  const save = (name: string, text: string): Promise<string> => project.run(`cat > ${name} <<'END'\n${text}END`);

  before(async () => {
    project = new ReaderProject();
    await project.run('kvs serve --id n1 --members n1=ws://127.0.0.1:7001 --http-listen 8001 --http-api > n1.log &');
    await project.run('kvs put logs/1 old');
  });
  after(() => project.remove());

  it('reads and writes keys', async () => {
    expect(await project.run(blockOf('Read and write keys'))).to.match(/^user\/1\tAda$/m);
  });

  it('runs a transaction', async () => {
    await save('order.json', blockOf('Change several keys at once', 'json'));
    expect(await project.run(blockOf('Change several keys at once'))).to.match(/^11$/m);
  });

  it('grants a lease, and works with the other commands', async () => {
    expect(await project.run(blockOf('Let keys expire') + OTHER_COMMANDS)).to.match(/^hi$/m);
  });

  it('mirrors the key of a lease from TypeScript', async () => {
    await save('worker.mts', blockOf('Use it from TypeScript', 'ts'));
    await project.run(blockOf('Use it from TypeScript'));
  });

  it('learns of a change of a mirror', async () => {
    await save('config.mts', blockOf('Mirrors', 'ts', 'docs/reference/kvs.md'));
    await project.run(blockOf('Mirrors', 'sh', 'docs/reference/kvs.md'));
  });

  it('runs a command for the present keys', async () => {
    await project.run('kvs put jobs/1 new');
    await project.run(`${blockOf('Watch keys').trim()} # prints "jobs/1", keeps running`);
  });

  it('writes and lists keys with curl', async () => {
    const output = await project.run(blockOf('JSON over HTTP', 'sh', 'docs/reference/kvs.md'));
    expect(output).to.include('"kvs"').and.not.include('"code"');
  });

  it('frees space', async () => {
    expect(await project.follow('docs/kvs-storage.md')).to.include('segments went from');
  });

  it('saves a backup', () => project.run(blockOf('Back up the store')));
});
