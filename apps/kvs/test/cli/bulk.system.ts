import { execFile } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import type { KvsClient } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { pairsOf } from '../../src/cli/bulk-lines.js';
import { kvs as call } from '../support/call.js';
import { PROGRAM } from '../support/program.js';
import { ServedCommands } from './support.js';

describe('kvs dump and load', function () {
  this.timeout(300_000);
  let served: ServedCommands;
  let client: KvsClient;

  before(async () => {
    served = await ServedCommands.start();
    ({ client } = served);
  });
  after(() => served[Symbol.asyncDispose]());

  async function kvs(args: readonly string[], input = ''): Promise<{ code: number | null; out: string; err: string }> {
    const ended = await call(args, input);
    return { ...ended, out: ended.out.toString() };
  }

  it('carry every byte, over pages and transactions, to another store', async () => {
    const large = 'x\u2028\n"'.repeat(100_000);
    await client.put('large', large);
    await client.put('other large', large);
    await client.put(Uint8Array.of(255, 0), Uint8Array.of(0, 254, 10));
    await Promise.all(Array.from({ length: 300 }, (_, i) => client.put(`many/${i}`, `v${i}`)));
    const dumped = await kvs(['dump']);
    expect(dumped.code).to.equal(0);
    expect(dumped.err).to.match(/^kvs: warning: a dump has no revisions, .*guards, .*users[^\n]*\n$/);
    expect(dumped.out.split('\n')).to.have.lengthOf(304);
    await client.deleteRange('all');
    await client.put('stays', 'here');
    const loaded = await kvs(['load'], dumped.out);
    expect(loaded).to.deep.equal({ code: 0, out: 'loaded 303\n', err: '' });
    expect((await client.get(Uint8Array.of(255, 0)))?.value).to.deep.equal(Uint8Array.of(0, 254, 10));
    expect(await client.delete('stays')).to.include({ deleted: true });
    expect((await kvs(['dump'])).out === dumped.out).to.equal(true);
  });

  describe('with a dump that lacks whole lines', () => {
    const CUT = 'lacks at least 1 line';
    let lines: string[];
    const loaded = async (): Promise<number> => Number((await kvs(['range', '--prefix', 'cut/', '--count'])).out);

    before(async () => {
      await Promise.all(Array.from({ length: 200 }, (_, i) => client.put(`cut/${i}`, 'x')));
      lines = (await kvs(['dump', '--prefix', 'cut/'])).out.trimEnd().split('\n');
      await kvs(['del', '--prefix', 'cut/']);
    });

    it('write nothing from a file, however it was saved', async () => {
      using folder = mkdtempDisposableSync(path.join(tmpdir(), 'dump-'));
      const load = (kept: readonly string[], before = ''): Promise<unknown> => {
        writeFileSync(path.join(folder.path, 'dump'), `\ufeff${kept.join('\r\n\r\n')}\r\n\r\n`);
        const script = `{ ${before} "$0" "$1" load; } < dump`;
        return promisify(execFile)('sh', ['-c', script, process.execPath, PROGRAM], { cwd: folder.path });
      };
      expect(await load(lines.slice(0, -1)).catch(String)).to.include(CUT);
      expect(await load(lines.slice(3)).catch(String)).to.include('lacks 3 of its 200 lines');
      expect(await load(lines.toSpliced(150, 1)).catch(String)).to.include('lacks 1 of its 200 lines');
      expect(await load([...lines, 'no JSON']).catch(String)).to.include('is no JSON');
      expect(await loaded()).to.equal(0);
      expect(await load(lines)).to.include({ stdout: 'loaded 200\n' });
      expect(await load(['a title', ...lines], 'read title;')).to.include({ stdout: 'loaded 200\n' });
    });

    const load = (kept: readonly string[], ...flags: string[]) => kvs(['load', ...flags], `${kept.join('\n')}\n`);

    it('fail at the end of a pipe, whichever lines are left, unless a part is meant', async () => {
      for (const [kept, finding] of [
        [lines.slice(0, 1), CUT],
        [lines.slice(3, 9), CUT],
        [[...lines.slice(0, 5), ...lines], CUT],
        [lines.slice(-1), 'lacks 199 of its 200 lines'],
        [[...lines, ...lines.toSpliced(7, 2)], 'lacks 2 of its 400 lines'],
        [lines.with(7, '{"key":"cut/other","value":"x"}'), 'lacks 1 of its 200 lines'],
      ] as const) {
        const { code, err } = await load(kept);
        expect(code, err).to.equal(2);
        expect(err).to.include(finding).and.include('add --partial');
        expect(await load(kept, '--partial')).to.deep.equal({ code: 0, out: `loaded ${kept.length}\n`, err: '' });
      }
    });

    it('accept all lines in any order and form, and lines without marks', async () => {
      const parsed = lines.map((line) => JSON.parse(line) as Record<string, unknown>);
      const rewritten = parsed.map(({ key, value, dump }) =>
        JSON.stringify({ dump, value, key }).replaceAll(':', ': '),
      );
      const unmarked = parsed.slice(3, 9).map(({ key, value }) => JSON.stringify({ key, value }));
      for (const kept of [
        lines.toReversed(),
        [...lines, ...lines].sort(),
        rewritten,
        unmarked,
        [...lines, ...unmarked],
      ])
        expect(await load(kept)).to.deep.equal({ code: 0, out: `loaded ${kept.length}\n`, err: '' });
      expect(await load([(await kvs(['dump', '--prefix', 'cut/199'])).out])).to.include({ out: 'loaded 1\n' });
    });
  });

  it('warn once of each unknown field, up to a limit', async () => {
    const lines = [{ ttl: 5 }, { ttl: 6, note: 1 }, { value: { base64: 'eA==', type: 'text' } }];
    const input = lines.map((more, i) => JSON.stringify({ key: `field/${i}`, value: 'x', ...more })).join('\n');
    expect(await kvs(['load'], input)).to.deep.equal({
      code: 0,
      out: 'loaded 3\n',
      err:
        'kvs: warning: from line 1 on, the field "ttl" is dropped, so the keys never expire\n' +
        'kvs: warning: from line 2 on, the field "note" is dropped\n' +
        'kvs: warning: from line 3 on, the field "type" is dropped\n',
    });
    const many = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`f${i}`, i]));
    const { err } = await kvs(['load'], JSON.stringify({ key: 'field/many', value: 'x', ...many }));
    expect(err.trimEnd().split('\n').slice(20)).to.deep.equal([
      'kvs: warning: from line 1 on, further warnings are left out',
    ]);
  });

  it("refuse etcd's JSON, and warn if only its base64 is left", async () => {
    const [key, value] = [btoa('/from/etcd'), btoa('x')];
    const found = { key, create_revision: 2, mod_revision: 2, version: 1, value };
    for (const line of [found, { ...found, value: undefined }, { header: { revision: 2 }, kvs: [found] }]) {
      const { code, err } = await kvs(['load'], JSON.stringify(line));
      expect([code, err.includes('line 1 is JSON of etcd')], err).to.deep.equal([2, true]);
    }
    expect(await client.get(key)).to.equal(undefined);
    expect((await kvs(['load'], JSON.stringify({ key, value }))).err).to.include('look like base64');
    const converted = { ...found, key: { base64: key }, value: { base64: value } };
    expect((await kvs(['load'], JSON.stringify(converted))).out).to.equal('loaded 1\n');
    expect((await client.get('/from/etcd'))?.value).to.deep.equal(new TextEncoder().encode('x'));
  });

  it('read files as editors save them, however the bytes arrive', async () => {
    for (const end of ['\n', '\r\n', '\r']) {
      const text = ['\ufeff', '{"key":"a","value":"😀"}', '', ' \t', '{"key":"b","value":"😀"}', ''].join(end);
      for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()])
        for (const chunks of [[bytes], Array.from(bytes, (byte) => Buffer.of(byte))]) {
          const read: string[] = [];
          for await (const { line, value } of pairsOf(Readable.from(chunks)))
            read.push(`${line} ${Buffer.from(value).toString()}`);
          expect(read).to.deep.equal(['2 😀', '5 😀']);
        }
    }
  });

  it('name the line and the key of a value that is too large', async () => {
    for (const size of [1_600_000, 2_000_000]) {
      const large = JSON.stringify({ key: 'huge', value: 'x'.repeat(size) });
      const { err } = await kvs(['load'], `{"key":"small","value":"1"}\n${large}\n`);
      expect(err).to.include('loaded 1 keys').and.include('line 2, key "huge"');
    }
  });

  it('take the last of several values, and say which line is wrong and what was loaded before', async () => {
    const wrong = ['no JSON', '{"key":"a"}', '{"key":"a","value":1}', '{"key":"a","value":"\\ud800"}'];
    const lines = '{"key":"twice","value":"1"}\n\n{"key":"twice","value":"2"}\n{"key":"twice","value":"3"}\n';
    const ends = await Promise.all(wrong.map((line) => kvs(['load'], `${lines}${line}\n`)));
    for (const { code, err } of ends) {
      expect(code, err).to.equal(2);
      expect(err).to.match(/^kvs: loaded 2 keys, then it failed\nkvs: .*line 5 [^\n]*\n$/);
    }
    expect((await kvs(['load'], lines)).out).to.equal('loaded 3\n');
    expect((await client.get('twice'))?.value).to.deep.equal(new TextEncoder().encode('3'));
  });
});
