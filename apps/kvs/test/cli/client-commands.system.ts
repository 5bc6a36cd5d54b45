import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { KvsClient } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';
import { type Ended, kvs } from '../support/call.js';
import { ServedCommands } from './support.js';

describe('the client commands', function () {
  this.timeout(300_000);
  let served: ServedCommands;
  let client: KvsClient;
  let address = '';

  before(async () => {
    served = await ServedCommands.start({ maxValueBytes: 100_000 });
    ({ client, address } = served);
  });
  after(() => served[Symbol.asyncDispose]());

  async function outputOf(args: readonly string[], input?: string | Uint8Array): Promise<string> {
    const { code, out, err } = await kvs(args, input);
    expect(err).to.equal('');
    expect(code, args.join(' ')).to.equal(0);
    return out.toString();
  }

  it('put, get, and report a missing key', async () => {
    expect(await outputOf(['put', 'greeting', 'hello wörld'])).to.match(/^revision \d+\n$/);
    expect(await outputOf(['get', 'greeting'])).to.equal('hello wörld\n');
    const json = JSON.parse(await outputOf(['get', 'greeting', '--json'])) as object;
    expect(json).to.deep.include({ key: 'greeting', value: 'hello wörld', version: 1 });
    const none = await kvs(['get', 'nothing']);
    expect([none.code, none.out.toString(), none.err]).to.deep.equal([3, '', '']);
    expect(await kvs(['get', 'nothing', '--json'])).to.deep.include({ code: 3, out: Buffer.from('null\n') });
  });

  it('guard a change with a token, and report a stale one', async () => {
    const guarded = (token: string) => ['--guard', 'lock', '--guard-token', token];
    expect(await outputOf(['put', 'fenced', 'new', ...guarded('7')])).to.match(/^revision \d+\n$/);
    const late = await kvs(['put', 'fenced', 'late', ...guarded('6')]);
    expect(late.code).to.equal(1);
    expect(late.err).to.match(/token 6 is stale.* 7 /);
    expect((await kvs(['del', 'fenced', ...guarded('6')])).code).to.equal(1);
    expect(await outputOf(['get', 'fenced'])).to.equal('new\n');
    expect((await kvs(['put', 'fenced', 'x', '--guard', 'lock'])).code).to.not.equal(0);
    expect(await outputOf(['del', 'fenced', ...guarded('8')])).to.equal('deleted 1\n');
  });

  it('round-trip bytes as hex, as base64 and from standard input', async () => {
    const bytes = Buffer.from([0, 255, 10, 128, 13]);
    await outputOf(['put', 'binary', '-'], bytes);
    expect((await kvs(['get', 'binary'])).out).to.deep.equal(bytes);
    expect(await outputOf(['get', '--hex', Buffer.from('binary').toString('hex')])).to.equal(
      `${bytes.toString('hex')}\n`,
    );
    const base64 = Buffer.from('binary').toString('base64');
    expect(await outputOf(['get', '--base64', base64])).to.equal(`${bytes.toString('base64')}\n`);
    expect(JSON.parse(await outputOf(['get', 'binary', '--json']))).to.deep.include({
      key: 'binary',
      value: { base64: bytes.toString('base64') },
    });
    await outputOf(['put', '--hex', '00ff', 'ab']);
    expect(await outputOf(['get', '--hex', '00ff'])).to.equal('ab\n');
    const wrong = await kvs(['put', '--hex', 'xyz', '00']);
    expect([wrong.code, wrong.err]).to.deep.equal([2, 'kvs: the key is not valid hex\n']);
  });

  it('read a value from standard input or a file, and print it without extra bytes', async () => {
    const bytes = Buffer.from([255, 0, 10, 10]);
    const folder = await mkdtemp(path.join(tmpdir(), 'lol-kvs-'));
    try {
      const file = path.join(folder, 'value');
      await writeFile(file, bytes);
      await Promise.all([outputOf(['put', 'piped'], bytes), outputOf(['put', 'filed', '--file', file])]);
      const [piped, filed] = await Promise.all([kvs(['get', 'piped', '--raw']), kvs(['get', 'filed', '--raw'])]);
      expect([piped.out, filed.out]).to.deep.equal([bytes, bytes]);
      const [none, twice, lost, cut, miss] = await Promise.all([
        kvs(['put', 'piped'], ''),
        kvs(['put', 'piped', 'v', '--file', file]),
        kvs(['put', 'piped', '--file', path.join(folder, 'nothing')]),
        kvs(['put', '--base64', 'AAAA', 'A']),
        kvs(['cas', 'piped', '--file', file, '--expect', 'x']),
      ]);
      expect([none.code, none.err]).to.deep.equal([
        2,
        "kvs: there is no value, and standard input is empty; an empty value is ''\n",
      ]);
      expect([twice.code, lost.code, cut.code, miss.code]).to.deep.equal([2, 1, 2, 3]);
      expect(lost.err).to.match(/^kvs: .*nothing cannot be read: ENOENT/);
      expect(miss.out.toString()).to.match(/^not swapped: it is base64 \/wAKCg==, of revision/);
      expect((await client.get('piped'))?.value).to.deep.equal(new Uint8Array(bytes));
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  it('store a shell argument unchanged, even if it is not UTF-8', async function () {
    if (process.platform !== 'linux') this.skip();
    const type = async (value: string): Promise<void> => {
      const line = `exec "$0" "$1" put typed "$(printf '${value}')"`;
      const child = spawn('sh', ['-c', line, process.execPath, PROGRAM], { stdio: ['ignore', 'ignore', 'inherit'] });
      expect(await once(child, 'close')).to.deep.equal([0, null]);
    };
    await type('a\\377b');
    expect((await client.get('typed'))?.value).to.deep.equal(new Uint8Array([97, 255, 98]));
    await type('\\357\\277\\275');
    expect((await client.get('typed'))?.value).to.deep.equal(new TextEncoder().encode('\ufffd'));
  });

  it('say after a second what they wait for', async () => {
    const unreachable = served.spawn(['get', 'k', '--endpoints', 'ws://127.0.0.1:1', '--timeout', '10m']);
    try {
      let err = '';
      for await (const chunk of unreachable.stderr) {
        err += String(chunk);
        if (err.includes('\n')) break;
      }
      expect(err).to.match(/^kvs: waits: no node responds: .*127\.0\.0\.1:1/);
    } finally {
      unreachable.kill();
      if (unreachable.exitCode === null && unreachable.signalCode === null) await once(unreachable, 'exit');
    }
  });

  it('list, count and delete ranges', async () => {
    for (const key of ['r/a', 'r/b', 'r/c']) await client.put(key, key.toUpperCase());
    expect(await outputOf(['range', '--prefix', 'r/'])).to.equal('r/a\tR/A\nr/b\tR/B\nr/c\tR/C\n');
    expect(await outputOf(['range', 'r/b', '--to', 'r/d', '--keys-only'])).to.equal('r/b\nr/c\n');
    expect(await outputOf(['range', '--prefix', 'r/', '--limit', '1', '--json'])).to.match(/^\{"key":"r\/a",.*\}\n$/);
    expect(await outputOf(['range', '--prefix', 'r/', '--count'])).to.equal('3\n');
    expect(await outputOf(['del', 'r/b'])).to.equal('deleted 1\n');
    expect(await outputOf(['del', '--prefix', 'r/'])).to.equal('deleted 2\n');
    expect((await kvs(['del', 'r/b'])).code).to.equal(3);
    expect((await kvs(['del'])).code).to.equal(2);
    expect((await kvs(['range', '--to', 'x'])).code).to.equal(2);
  });

  it('delete all keys only with --all', async () => {
    await client.put('kept', 'v');
    for (const args of [
      ['--prefix', ''],
      ['--prefix', '', '--hex'],
      ['kept', '--all'],
      ['--prefix', 'k', '--all'],
    ]) {
      const { code, err } = await kvs(['del', ...args]);
      expect([code, err.includes('--all')], args.join(' ')).to.deep.equal([2, true]);
    }
    expect(await outputOf(['get', 'kept'])).to.equal('v\n');
    const count = await client.count('all');
    expect(await outputOf(['del', '--prefix', '', '--all'])).to.equal(`deleted ${count}\n`);
    await client.put('again', 'v');
    expect(await outputOf(['del', '--all'])).to.equal('deleted 1\n');
    expect(await client.count('all')).to.equal(0);
  });

  it('compare and swap', async () => {
    expect(await outputOf(['cas', 'c', '1', '--expect-absent'])).to.match(/^revision \d+\n$/);
    expect(await outputOf(['cas', 'c', '2', '--expect', '1'])).to.match(/^revision/);
    const miss = await kvs(['cas', 'c', '3', '--expect', '1']);
    expect(miss.code).to.equal(3);
    expect(miss.out.toString()).to.match(/^not swapped: it is 2, of revision \d+\n$/);
    const json = JSON.parse(
      (await kvs(['cas', 'c', '3', '--expect-revision', '1', '--json'])).out.toString(),
    ) as object;
    expect(json).to.include({ swapped: false });
    expect((await kvs(['cas', 'c', '3'])).code).to.equal(2);
  });

  it('show the status of every node', async () => {
    const [header, row, ...rest] = (await outputOf(['status'])).trimEnd().split('\n');
    expect(header).to.match(/^NODE +ADDRESS +MEMBER +STORE +ROLE +TERM/);
    expect(row)
      .to.include(address)
      .and.match(/^n1 .* voter +[0-9a-f]{8} +leader /);
    expect(rest.slice(1)).to.deep.equal(['backup: none', 'healthy: no more nodes may fail']);
    expect(rest[0]).to.match(/^membership of entry \d+: voters n1$/);
    const { code, out } = await kvs(['status', '--json', '--endpoints', `${address},ws://127.0.0.1:1`]);
    expect(code).to.equal(1);
    const responses = out
      .toString()
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { status?: object; error?: object });
    expect(responses[0]?.status).to.include({ id: 'n1', role: 'leader' });
    expect(responses[1]?.error).to.include({ code: 'UNAVAILABLE' });
    expect(responses[0]).to.nested.include({ 'problems[0].kind': 'notMember', 'backup.state': 'none' });
  });

  it('say in one line what went wrong', async () => {
    const large = await kvs(['put', 'large', '-'], new Uint8Array(100_001));
    expect([large.code, large.err]).to.deep.equal([
      1,
      'kvs: a value of 100001 bytes is over the limit of 100000 bytes\n',
    ]);
    const empty = await kvs(['put', '', 'v']);
    expect([empty.code, empty.err]).to.deep.equal([2, 'kvs: the key is empty\n']);
    const future = await kvs(['get', 'greeting', '--revision', '999999', '--json']);
    expect(future.code).to.equal(1);
    expect(JSON.parse(future.err)).to.have.nested.property('error.code', 'FUTURE_REVISION');
    const unreachable = await kvs(['get', 'k', '--endpoints', 'ws://127.0.0.1:1', '--timeout', '300']);
    expect(unreachable.code).to.equal(1);
    expect(unreachable.err).to.match(/^kvs: the deadline has passed.*127\.0\.0\.1:1.*\n$/);
    const noPem = await kvs(['get', 'k', '--tls-ca', '/does/not/exist']);
    expect(noPem.code).to.equal(2);
    expect(noPem.err).to.match(/^kvs: .*\/does\/not\/exist.*\n$/);
    const wrong = [
      ['get'],
      ['get', 'k', '--level', 'best'],
      ['put', 'k', 'v', '--timeout', 'soon'],
      ['get', 'k', '--nonsense'],
    ];
    const ends = await Promise.all(wrong.map((args) => kvs(args)));
    for (const [i, { code, err }] of ends.entries()) {
      expect(code, wrong[i]?.join(' ')).to.equal(2);
      expect(err.trimEnd().split('\n'), wrong[i]?.join(' ')).to.have.lengthOf(1);
    }
  });

  it('snapshots: report why there is none, with and without waiting, and the cause of a file error', async () => {
    for (const args of [['now'], ['now', '--wait'], ['save', '/does/not/matter']]) {
      const { code, out, err } = await kvs(['snapshot', ...args, '--json']);
      const wanted = args[0] === 'save' ? 'LOCAL_FILE' : 'INVALID_ARGUMENT';
      expect([code, out.length], args.join(' ')).to.deep.equal([wanted === 'LOCAL_FILE' ? 1 : 2, 0]);
      expect(JSON.parse(err), args.join(' ')).to.have.nested.property('error.code', wanted);
    }
    const local = await kvs(['snapshot', 'save', '/does/not/matter']);
    expect(local.err).to.match(/^kvs: \/does\/not\/matter cannot be written: ENOENT.*\n$/);
  });

  it('exit quietly when their output pipe closes', async () => {
    for (let i = 0; i < 10; i++) await client.put(`filler${i}`, new Uint8Array(100_000).fill(97));
    const child = served.spawn(['range']);
    let err = '';
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()));
    await once(child.stdout, 'data');
    child.stdout.destroy();
    const [code] = (await once(child, 'close')) as [number | null];
    expect([code, err]).to.deep.equal([0, '']);
  });

  it('have the same output and exit code when run as processes', async () => {
    const bytes = Uint8Array.of(0, 255, 10);
    for (const [args, code, input] of [
      [['put', 'piped', '-'], 0, bytes],
      [['get', 'piped', '--raw'], 0],
      [['get', 'nothing'], 3],
      [['put', '', 'v'], 2],
      [['get', '--nonsense'], 2],
      [['get', 'piped', '--revision', '999999', '--json'], 1],
      [['snapshot', 'now'], 2],
      [['--help'], 0],
    ] as const) {
      const [called, run] = [await kvs(args, input), await served.run(args, input)];
      const revision = /(?<=revision )\d+/g;
      const comparable = ({ out, ...rest }: Ended) => ({
        ...rest,
        out: out.toString('latin1').replaceAll(revision, 'n'),
      });
      expect(comparable(run), args.join(' ')).to.deep.equal(comparable(called));
      expect(run.code, args.join(' ')).to.equal(code);
    }
    expect((await client.get('piped'))?.value).to.deep.equal(bytes);
  });

  it('print help', async () => {
    const help = await outputOf(['--help']);
    for (const word of ['serve', 'put', 'get', 'del', 'range', 'cas', 'status', 'Exit codes', 'KVS_ENDPOINTS']) {
      expect(help).to.include(word);
    }
    expect(await outputOf(['range', '--help'])).to.include('--prefix');
    expect(await outputOf(['--version'])).to.match(/^\d+\.\d+\.\d+(\+[0-9a-f]{8})?\n$/);
  });
});
