import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readTextFile } from '@lolraft/cli';
import { parseAccessFile } from '@lolraft/transport-kit';
import { TokenTable } from '@lolraft/transport-kit/internal';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { run } from '../src/index.js';
import { testTerminal } from './support/cluster.js';

describe('raftctl token create', () => {
  let folder = '';
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-token-'));
  });
  afterEach(async () => {
    await rm(folder, { recursive: true, force: true });
  });

  async function create(...args: readonly string[]): Promise<{ code: number; out: string[]; err: string }> {
    const terminal = testTerminal();
    const connect = (): never => {
      throw new Error('it needs no cluster');
    };
    const code = await run(['token', 'create', ...args], { terminal, connect });
    return { code, out: terminal.out, err: terminal.err.join('\n') };
  }

  it('prints the token, and the line of the access file, which does not have it', async () => {
    const { code, out } = await create('ci', '--role', 'write', '--expires', '30d');
    expect(code).to.equal(0);
    const [token = '', line = ''] = out;
    expect(token).to.match(/^lol_ci_[A-Za-z0-9_-]{43}$/);
    expect(line).not.to.include(token);
    const [record] = parseAccessFile(line).tokens;
    expect(record).to.include({ id: 'ci', role: 'write' });
    expect((record?.expires ?? 0) - Date.now()).to.be.within(29.9 * 86_400_000, 30 * 86_400_000);
  });

  it('puts the line into a file that its user alone can read, and prints the token alone', async () => {
    const file = path.join(folder, 'access');
    for (const id of ['one', 'two']) {
      const { out } = await create(id, '--role', 'read', '--expires', 'never', '--append', file);
      expect(out).to.have.length(1);
    }
    const { tokens } = parseAccessFile(await readFile(file, 'utf8'));
    expect(tokens.map(({ id }) => id)).to.deep.equal(['one', 'two']);
    // Windows has no permission bits.
    if (process.platform !== 'win32') expect((await stat(file)).mode & 0o077).to.equal(0);
  });

  it('puts it on a line of its own, in the encoding of the file', async () => {
    const file = path.join(folder, 'access');
    for (const encoding of ['utf8', 'utf16le'] as const) {
      await writeFile(file, Buffer.from('\uFEFFanonymous read', encoding));
      expect((await create('ci', '--role', 'write', '--expires', 'never', '--append', file)).code).to.equal(0);
      const { anonymous, tokens } = parseAccessFile(readTextFile(file));
      expect([anonymous, tokens[0]?.id], encoding).to.deep.equal(['read', 'ci']);
    }
  });

  const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le');

  it('renews a token under an id of its own, and the old ones keep their roles', async () => {
    const file = path.join(folder, 'access');
    for (const content of ['', '# a\r\n', '\uFEFF# a', utf16('# a\r\n'), utf16('# a').swap16()]) {
      await writeFile(file, content);
      const tokens: string[] = [];
      for (const role of ['read', 'admin', 'write'])
        tokens.push(...(await create('ops', '--role', role, '--expires', '90d', '--append', file)).out);
      const table = new TokenTable(parseAccessFile(readTextFile(file)).tokens);
      const found = tokens.map((token) => `${table.find(token)?.id} ${table.find(token)?.role}`);
      expect(found).to.deep.equal(['ops read', 'ops--2 admin', 'ops--3 write']);
    }
  });

  it('changes no file that a node would refuse afterwards', async () => {
    const file = path.join(folder, 'access');
    const id = 'a'.repeat(32);
    for (const content of [
      'anonymous root\n',
      `token ${id} read never sha256:${'0'.repeat(64)}`,
      Array.from({ length: 10_000 }, (_, i) => `certificate CN:${i} read\n`).join(''),
      utf16('# cut').subarray(0, -1),
    ]) {
      await writeFile(file, content);
      const result = await create(id, '--role', 'read', '--expires', '1d', '--append', file);
      expect(result).to.deep.include({ code: 2, out: [] });
      expect((await readFile(file)).equals(Buffer.from(content))).to.equal(true);
    }
  });

  it('takes a time with any unit, and the dates that releases take', async () => {
    for (const expires of [
      '12h',
      '1.5 days',
      '1000d',
      '2099-01-31 12:00 +0200',
      '31 Jan 2099 UTC',
      '1/31/49',
      'Jan 2099',
      '2099 Mar 4',
      '04Mar2099',
      '04-Mar-49',
    ])
      expect((await create('ci', '--role', 'read', '--expires', expires)).code, expires).to.equal(0);
  });

  it('prints JSON', async () => {
    const { out } = await create('ci', '--role', 'admin', '--expires', '2099-01-01', '--json');
    expect(JSON.parse(out.join(''))).to.have.all.keys('token', 'line');
  });

  for (const [what, args] of Object.entries({
    'an unknown role': ['ci', '--role', 'root', '--expires', '1d'],
    'an invalid id': ['c_i', '--role', 'read', '--expires', '1d'],
    'an expiry in the past': ['ci', '--role', 'read', '--expires', '2020-01-01'],
    'an expiry that is not a time': ['ci', '--role', 'read', '--expires', 'soon'],
    'an ambiguous expiry': ['ci', '--role', 'read', '--expires', '04.03.2099'],
    'no expiry': ['ci', '--role', 'read'],
    'a file that cannot be created': ['ci', '--role', 'read', '--expires', '1d', '--append', '/nowhere/access'],
  }))
    it(`refuses ${what}`, async () => {
      const { code, out, err } = await create(...args);
      expect(code).to.equal(2);
      expect(out).to.deep.equal([]);
      expect(err).not.to.equal('');
    });
});
