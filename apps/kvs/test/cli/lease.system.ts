import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { kvs as call } from '../support/call.js';
import { ServedCommands } from './support.js';

describe('kvs lease and kvs history', function () {
  this.timeout(120_000);
  let served: ServedCommands;

  before(async () => {
    served = await ServedCommands.start();
  });
  after(() => served[Symbol.asyncDispose]());

  async function kvs(...args: readonly string[]): Promise<[code: unknown, out: string, err: string]> {
    const { code, out, err } = await call(args);
    return [code, out.toString().trimEnd(), err];
  }

  it('grants a lease, attaches a key, and deletes it with the lease', async () => {
    const [code, lease] = await kvs('lease', 'grant', '5m');
    expect(code).to.equal(0);
    expect(lease).to.match(/^\d+$/);
    expect((await kvs('put', 'worker', 'busy', '--lease', lease))[0]).to.equal(0);
    expect((await kvs('put', 'worker', 'idle', '--keep-lease'))[0]).to.equal(0);
    expect((await kvs('lease', 'ls', lease))[1]).to.equal('worker');
    expect((await kvs('lease', 'ls'))[1]).to.match(new RegExp(`^LEASE +TTL +KEYS\n${lease} +300.0s +1$`));
    expect((await kvs('lease', 'ttl', lease))[1]).to.match(/^\d+\.\ds of 300\.0s$/);
    expect((await kvs('lease', 'keep-alive', '--once', lease))[1]).to.equal(`lease ${lease} lives for 300.0s`);
    expect((await kvs('lease', 'revoke', lease))[1]).to.equal('deleted 1');
    expect((await kvs('get', 'worker'))[0]).to.equal(3);
    expect((await kvs('lease', 'ttl', lease))[0]).to.equal(3);
    expect((await kvs('lease', 'keep-alive', lease))[0]).to.equal(3);
    const [failed, , message] = await kvs('put', 'worker', 'busy', '--lease', lease);
    expect([failed, message]).to.deep.equal([1, `kvs: there is no lease ${lease}, or not any more\n`]);
  });

  it('says that a time without a unit is milliseconds', async () => {
    const [code, out, err] = await kvs('lease', 'grant', '30000', '--json');
    expect([code, JSON.parse(out).ttl]).to.deep.equal([0, 30_000]);
    expect(err).to.include('means 30000ms; for seconds write 30000s');
    expect((await kvs('lease', 'grant', '30'))[2]).to.include('for seconds write 30s');
    expect((await kvs('lease', 'grant', '30s'))[2]).to.equal('');
  });

  it('puts a key with a time to live', async () => {
    const { lease } = JSON.parse((await kvs('put', 'code', '1', '--ttl', '5m', '--json'))[1]);
    expect((await kvs('lease', 'ls', String(lease)))[1]).to.equal('code');
    expect((await kvs('lease', 'ttl', String(lease)))[1]).to.match(/ of 300\.0s$/);
    expect((await kvs('put', 'code', '2', '--ttl', '1s'))[0]).to.equal(0);
    await until(async () => (await kvs('get', 'code'))[0] === 3, 'the key has expired');
    for (const more of [['soon'], ['5m', '--keep-lease'], ['5m', '--lease', '1']])
      expect((await kvs('put', 'code', '3', '--ttl', ...more))[0], more.join(' ')).to.equal(2);
  });

  it('gets the keys with a prefix', async () => {
    for (const key of ['p/1', 'p/2', 'q']) await kvs('put', key, 'v');
    expect(await kvs('get', '--prefix', 'p/')).to.deep.equal([0, 'p/1\tv\np/2\tv', '']);
    expect(await kvs('get', '--prefix', 'none/')).to.deep.equal([3, '', '']);
    for (const args of [[], ['q', '--prefix', 'p/'], ['--prefix', 'p/', '--raw']])
      expect((await kvs('get', ...args))[0], args.join(' ')).to.equal(2);
  });

  it('keeps a lease alive until it is interrupted', async () => {
    const [, lease] = await kvs('lease', 'grant', '3s');
    let out = '';
    const child = served.spawn(['lease', 'keep-alive', lease]);
    child.stdout.on('data', (text: Buffer) => (out += text.toString()));
    const ended = new Promise((resolve) => child.once('exit', resolve));
    // A process may take longer to start than the lease lives.
    await until(async () => (await kvs('lease', 'keep-alive', '--once', lease))[0] === 0 && out !== '', 'it renews');
    const begun = out.split('\n').length;
    await until(() => out.split('\n').length > begun + 3, 'it is renewed, for longer than it would live');
    expect((await kvs('lease', 'ttl', lease))[0]).to.equal(0);
    child.kill('SIGINT');
    expect(await ended).to.equal(0);
    await until(async () => (await kvs('lease', 'ttl', lease))[0] === 3, 'the lease has expired');
  });

  it('shows and sets the history retention', async () => {
    const [, text] = await kvs('history', '--json');
    expect(JSON.parse(text).retention.revisions, 'of a new store').to.equal(1_000_000);
    const [code, out] = await kvs('history', '--revisions', 'all', '--bytes', '1000000');
    expect(code).to.equal(0);
    expect(out).to.match(/^revisions +\d+ to \d+ +at most all\nbytes +\d+ +at most 1000000$/);
  });

  it('rejects invalid arguments', async () => {
    for (const args of [
      ['lease', 'grant', 'soon'],
      ['lease', 'revoke', '0'],
      ['lease', 'revoke', 'x'],
      ['put', 'a', '1', '--lease', 'x'],
      ['history', '--revisions', 'few'],
    ])
      expect((await kvs(...args))[0], args.join(' ')).to.equal(2);
  });
});
