import type { KvsClient } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { until } from '@lolraft/tool-process-kit';
import { kvs } from '../support/call.js';
import { ServedCommands } from './support.js';

describe('kvs watch', function () {
  this.timeout(300_000);
  let served: ServedCommands;
  let client: KvsClient;

  before(async () => {
    served = await ServedCommands.start();
    ({ client } = served);
    await client.put('jobs/1', 'grüße');
    await client.put('jobs/1', 'two');
    await client.put('other', 'x');
    await client.put('jobs/2', Uint8Array.of(0, 255));
    await client.delete('jobs/1');
  });
  after(() => served[Symbol.asyncDispose]());

  /** Collects `length` bytes of the watch's output, then stops it unless it has exited. */
  async function watch(args: readonly string[], length: number): Promise<{ out: string; err: string; code: unknown }> {
    const child = served.spawn(['watch', ...args]);
    const closed = once(child, 'close');
    let out = Buffer.alloc(0);
    let err = '';
    child.stdout.on('data', (chunk: Buffer) => (out = Buffer.concat([out, chunk])));
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()));
    await until(
      () => out.length >= length || child.exitCode !== null,
      () => `${length} bytes: ${out.toString('latin1')} ${err}`,
    );
    if (length < Infinity) child.kill();
    const [code] = (await closed) as [number | null];
    return { out: out.toString('latin1'), err, code };
  }

  it('prints changes as bytes, as JSON, and with previous values', async () => {
    const lines = ['put\tjobs/1\tgrÃ¼Ã\x9fe\n', 'put\tjobs/1\ttwo\n', 'put\tjobs/2\t\0\xff\n', 'delete\tjobs/1\n'];
    const all = lines.join('');
    expect((await watch(['--prefix', 'jobs/', '--from-revision', '2'], all.length)).out).to.equal(all);
    const previous = 'put\tjobs/1\ttwo\tgrÃ¼Ã\x9fe\ndelete\tjobs/1\t\ttwo\n';
    const flags = ['jobs/1', '--from-revision', '3', '--prev'];
    expect((await watch(flags, previous.length)).out).to.equal(previous);
    const deletion = 'delete\t6a6f62732f31\n';
    const hex = ['6a', '--to', '6b', '--hex', '--only', 'deletions', '--from-revision', '2'];
    expect((await watch(hex, deletion.length)).out).to.equal(deletion);
    const json = await watch(['jobs/2', '--json', '--from-revision', '2'], 50);
    expect(JSON.parse(json.out)).to.deep.equal({
      ...{ type: 'put', revision: 5, key: 'jobs/2', value: { base64: 'AP8=' } },
      ...{ createRevision: 5, modRevision: 5, version: 1, lease: 0 },
    });
  });

  it('runs a command for each change, which gets it in its environment and on standard input', async () => {
    const command = `node -e "
      const chunks = []; process.stdin.on('data', (c) => chunks.push(c)).on('end', () => {
        const names = ['TYPE', 'REVISION', 'KEY', 'VALUE', 'PREVIOUS'];
        console.log(JSON.stringify([...names.map((n) => process.env['LOL_WATCH_' + n]), Buffer.concat(chunks).toString('base64')]));
      })"`;
    const expected = [
      ['put', '3', 'jobs/1', 'two', 'grüße', 'dHdv'],
      ['put', '5', 'jobs/2', null, null, 'AP8='],
      ['delete', '6', 'jobs/1', null, 'two', ''],
    ];
    const text = Buffer.from(expected.map((line) => `${JSON.stringify(line)}\n`).join('')).toString('latin1');
    const flags = ['--prefix', 'jobs/', '--from-revision', '3', '--prev', '--exec', command];
    expect((await watch(flags, text.length)).out).to.equal(text);
    const json = await watch(['other', '--from-revision', '2', '--json', '--exec', 'cat'], 50);
    expect(JSON.parse(json.out)).to.include({ type: 'put', key: 'other', value: 'x' });
  });

  it('exits if the command fails, and says how to resume', async () => {
    const { out, err, code } = await watch(['--from-revision', '3', '--exec', 'echo it; exit 7'], Infinity);
    expect([out, code]).to.deep.equal(['it\n', 1]);
    expect(err).to.include('ended with exit code 7').and.include('--from-revision 3');
  });

  it('begins with the present values, also for one key, as JSON and with a command', async () => {
    const all = 'put\tjobs/2\t\0\xff\nput\tother\tx\n';
    expect((await watch(['--initial'], all.length)).out).to.equal(all);
    const json = await watch(['other', '--initial', '--json', '--exec', 'cat'], 50);
    expect(JSON.parse(json.out)).to.include({ type: 'put', revision: 4, key: 'other', value: 'x' });
    // The revision of a present value is no point at which a watch could resume.
    const { err, code } = await watch(['--initial', '--exec', 'exit 7'], Infinity);
    expect(code).to.equal(1);
    expect(err).to.include('exit code 7').and.not.include('--from-revision');
    expect((await kvs(['watch', '--initial', '--from-revision', '2'])).code).to.equal(2);
    expect((await kvs(['watch', '', '--initial'])).code).to.equal(2);
  });

  it('has no gap or repeat between the present value and the changes', async () => {
    let count = 0;
    await client.put('count', '0');
    await client.put('count2', 'not watched');
    const child = served.spawn(['watch', 'count', '--initial', '--prev']);
    const closed = once(child, 'close');
    let out = '';
    child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()));
    while (out.split('\n').length < 20 && child.exitCode === null) await client.put('count', String(++count));
    await until(() => out.includes(`\t${count}\t`) && out.endsWith('\n'), 'the last change');
    child.kill();
    await closed;
    const first = Number(out.split('\t')[2]);
    const changes = Array.from({ length: count - first }, (_, i) => `put\tcount\t${first + i + 1}\t${first + i}\n`);
    expect(out).to.equal(`put\tcount\t${first}\t\n${changes.join('')}`);
  });

  it('rejects invalid keys and a compacted revision', async () => {
    expect((await kvs(['watch', 'k', '--prefix', 'j'])).code).to.equal(2);
    expect((await kvs(['watch', '--to', 'j'])).code).to.equal(2);
    await client.compact(4);
    const { err, code } = await kvs(['watch', '--from-revision', '2']);
    expect(code).to.equal(1);
    expect(err).to.include('the oldest ones left are of revision 5');
  });
});
