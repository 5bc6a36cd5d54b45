import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { RaftClient } from '@lolraft/raft-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { encodeEnvelope } from '../../../src/machine/users/envelope.js';
import { addUser, ENABLE, grant, scryptOnly } from '../../users/support.js';
import { BoltReader, withoutChecksum } from './bolt-reader.js';
import {
  etcdctl,
  leaderOf,
  minorVersionOf,
  skipWithout,
  type CtlResult,
  serveEtcd,
  serveKvs,
  type Served,
} from '../support/servers.js';
import { restoreSnapshot, snapshotStatus, snapshotTool } from '../support/snapshot-tool.js';

const ROOT = ['--user', 'root:rootpw'];

interface Listed {
  readonly header: { readonly revision: number };
  readonly kvs?: readonly { readonly lease?: number }[];
}

describe("etcd's snapshots", () => {
  const folder = makeDataFolder(undefined, 'etcd-snapshot');
  let kvs: Served;
  let counter = 0;
  /** Uses the nodes in turn. */
  const run = async (...args: readonly string[]): Promise<string> => {
    const { code, stdout, error } = await etcdctl([kvs.endpoints[counter++ % kvs.endpoints.length] ?? ''], args);
    expect(code, `${args.join(' ')}: ${error}`).to.equal(0);
    return stdout;
  };
  const save = (name: string, ...as: readonly string[]): Promise<CtlResult> =>
    etcdctl([kvs.endpoints[counter++ % kvs.endpoints.length] ?? ''], [...as, 'snapshot', 'save', fileOf(name)]);
  const fileOf = (name: string): string => path.join(folder.path, `${name}.db`);

  /** An etcd that begins with the snapshot of this name. */
  async function restored(name: string, ...as: readonly string[]): Promise<Served> {
    const data = path.join(folder.path, name);
    await restoreSnapshot(fileOf(name), data);
    return serveEtcd([], { dataDir: data, ready: (endpoint) => etcdctl([endpoint], [...as, 'get', 'x']) });
  }

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    kvs = await serveKvs(3, [], { preloads: [new URL('../support/quick-passwords.js', import.meta.url)] });
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
    folder.remove();
  });

  it('are taken from kvs, and restored completely in etcd', async function () {
    skipWithout(this, snapshotTool());
    for (let i = 0; i < 12; i++) await run('put', `key/${String(i % 8)}`, `${String(i)} `.repeat(i ** 4));
    await run('del', 'key/3', 'key/5');
    await run('compaction', '9');
    await run('put', 'key/3', 'again');
    const id = /lease ([0-9a-f]+)/.exec(await run('lease', 'grant', '600'))?.[1] ?? 'none';
    await run('put', 'leased', 'x', '--lease', id);
    await run('del', 'key/7');
    const listed = await run('get', '', '--prefix', '-w', 'json');
    const { header, kvs: all = [] } = JSON.parse(listed) as Listed;

    expect((await save('data')).stdout).to.include('Snapshot saved');
    const buckets = new BoltReader(withoutChecksum(readFileSync(fileOf('data')))).buckets;
    const records = [...buckets.values()].reduce((sum, bucket) => sum + bucket.length, 0);
    // Before 3.6, the status counts the records of all buckets, not the current keys.
    const totalKey = minorVersionOf(snapshotTool()) < 6 ? records : all.length;
    expect(await snapshotStatus(fileOf('data'))).to.include({ revision: header.revision, totalKey });

    await using etcd = await restored('data');
    const ctl = async (...args: readonly string[]): Promise<string> => (await etcdctl(etcd.endpoints, args)).stdout;
    const theirs = JSON.parse(await ctl('get', '', '--prefix', '-w', 'json')) as Listed;
    expect(theirs.kvs).to.deep.equal(all);
    expect(theirs.header.revision).to.equal(header.revision);
    expect(all.some(({ lease }) => lease === Number(`0x${id}`))).to.equal(true);
    expect(await ctl('lease', 'timetolive', id, '--keys')).to.match(/granted with TTL\(600s\).*keys\(\[leased\]\)/);
    for (const revision of ['9', '12', '14', String(header.revision - 1)]) {
      const historyArgs = ['get', '', '--prefix', '--rev', revision];
      expect(await ctl(...historyArgs), `revision ${revision}`).to.equal(await run(...historyArgs));
    }
    const gone = (await etcdctl(etcd.endpoints, ['get', 'a', '--rev', '8'])).error;
    expect(gone).to.include('required revision has been compacted');
    await ctl('lease', 'revoke', id);
    expect(await ctl('get', 'leased')).to.equal('');
    expect(JSON.parse(await ctl('put', 'new', '1', '-w', 'json'))).to.have.nested.property(
      'header.revision',
      header.revision + 2,
    );
  });

  it('hold one revision, whatever is written while they are read', async () => {
    const post = (method: string, request?: object): Promise<Response> =>
      fetch(`http://${kvs.endpoints[0] ?? ''}/v3/${method}`, { method: 'POST', body: JSON.stringify(request) ?? null });
    // The values exceed what the buffers between server and client hold.
    const value = 'x'.repeat(2 ** 20);
    for (let i = 0; i < 12; i++) await post('kv/put', { key: btoa(`large/${String(i)}`), value });
    const put = (): Promise<Response> => post('kv/put', { key: btoa('changed'), value: btoa('x') });
    const { header } = (await (await put()).json()) as { header: { revision: string } };
    const response = await post('maintenance/snapshot');
    const blobs: Buffer[] = [];
    let [line, left] = ['', Infinity];
    for await (const part of response.body ?? []) {
      const lines = `${line}${Buffer.from(part as Uint8Array).toString()}`.split('\n');
      line = lines.pop() ?? '';
      for (const each of lines) {
        const { result } = JSON.parse(each) as { result: { remaining_bytes?: string; blob: string; version: string } };
        const { remaining_bytes = '0', blob, version } = result;
        expect(version).to.equal('3.5.0');
        expect(Number(remaining_bytes)).to.be.at.most(left);
        left = Number(remaining_bytes);
        if (blobs.push(Buffer.from(blob, 'base64')) === 1) await put();
      }
    }
    expect(left).to.equal(0);
    const changes = new BoltReader(withoutChecksum(Buffer.concat(blobs))).buckets.get('key') ?? [];
    const last = Buffer.from(changes.at(-1)?.[0] ?? '', 'latin1');
    expect(String(last.readBigUInt64BE(0))).to.equal(header.revision);
  });

  it('fail at a node without a leader, which may lack writes', async () => {
    await using pair = await serveKvs(2);
    await pair.kill(pair.nodes[1]?.id ?? '');
    const { code, error } = await etcdctl(pair.endpoints.slice(0, 1), ['snapshot', 'save', fileOf('stale')]);
    expect([code === 0, error.includes('--stale')], error).to.deep.equal([false, true]);
  });

  it('have the passwords from 0.4.0 of users that have logged in, and lock the others out', async function () {
    skipWithout(this, snapshotTool());
    await using old = await serveKvs(3);
    const follower = ((await leaderOf(old)) + 1) % 3;
    const endpoints = old.endpoints.slice(follower, follower + 1);
    const users = ['root', 'active', 'changed', 'idle'].map((name) => addUser(name, scryptOnly(`${name}pw`)));
    await using client = new RaftClient({
      transport: new WsClientTransport(),
      endpoints: old.addresses,
      timeout: 60_000,
    });
    await client.raiseClusterVersion(11);
    for (const change of [...users, grant('root', 'root'), ENABLE]) await client.write(encodeEnvelope({ change }));
    const logIn = async (at: readonly string[], name: string, password: string): Promise<boolean> => {
      const body = JSON.stringify({ name, password });
      const response = await fetch(`http://${at[0] ?? ''}/v3/auth/authenticate`, { method: 'POST', body });
      return 'token' in ((await response.json()) as object);
    };
    const saved = async (name: string): Promise<void> =>
      void expect(await etcdctl(endpoints, [...ROOT, 'snapshot', 'save', fileOf(name)])).to.include({ code: 0 });
    const named = (names: string): Promise<unknown> =>
      until(
        () => old.log(`n${follower}`).replaceAll('\\', '').includes(`the passwords of ${names}. `),
        `the log names ${names}`,
      );

    await saved('first');
    await named('"active", "changed", "idle"');
    await using first = await restored('first', ...ROOT);
    expect(await logIn(first.endpoints, 'active', 'activepw')).to.equal(false);

    expect(await logIn(endpoints, 'active', 'activepw')).to.equal(true);
    const passwd = [...ROOT, 'user', 'passwd', 'changed', '--interactive=false'];
    const [, changed] = await Promise.all([
      logIn(endpoints, 'changed', 'changedpw'),
      etcdctl(endpoints, passwd, 'new\n'),
    ]);
    expect(changed).to.include({ code: 0 });
    await saved('second');
    await named('"idle"');
    await using second = await restored('second', ...ROOT);
    for (const [name, password, inKvs, inEtcd] of [
      ['active', 'activepw', true, true],
      ['changed', 'new', true, true],
      ['changed', 'changedpw', false, false],
      ['idle', 'idlepw', true, false],
      ['idle', '', false, false],
    ] as const) {
      const results = [await logIn(endpoints, name, password), await logIn(second.endpoints, name, password)];
      expect(results, `${name}:${password}`).to.deep.equal([inKvs, inEtcd]);
    }
  });

  describe('once users are enabled', () => {
    before(async () => {
      for (const args of [
        ['user', 'add', 'root:rootpw'],
        ['user', 'add', 'alice:pw'],
        ['user', 'add', 'machine', '--no-password'],
        ['role', 'add', 'some'],
        ['role', 'grant-permission', 'some', 'readwrite', 'key/', '--prefix'],
        ['role', 'grant-permission', 'some', 'read', 'leased'],
        ['user', 'grant-role', 'alice', 'some'],
        ['auth', 'enable'],
      ])
        await run(...args);
    });

    it('are for root alone', async () => {
      expect((await save('users')).error).to.include('etcdserver: user name is empty');
      expect((await save('users', '--user', 'alice:pw')).error).to.include('etcdserver: permission denied');
      expect((await save('users', ...ROOT)).code).to.equal(0);
    });

    it('have the users with their passwords, and keep them enabled', async function () {
      skipWithout(this, snapshotTool());
      expect((await save('users', ...ROOT)).code).to.equal(0);
      await using etcd = await restored('users', ...ROOT);
      const ctl = async (args: readonly string[]): Promise<string> => {
        const { code, stdout, error } = await etcdctl(etcd.endpoints, args);
        expect(code, `${args.join(' ')}: ${error}`).to.equal(0);
        return stdout;
      };
      expect((await etcdctl(etcd.endpoints, ['get', 'key/1'])).error).to.include('user name is empty');
      for (const args of [
        ['user', 'list'],
        ['user', 'get', 'alice', '--detail'],
        ['role', 'get', 'some'],
      ])
        expect(await ctl([...ROOT, ...args])).to.equal(await run(...ROOT, ...args));
      await ctl(['--user', 'alice:pw', 'put', 'key/1', 'x']);
      expect((await etcdctl(etcd.endpoints, ['--user', 'alice:wrong', 'get', 'key/1'])).error).to.include(
        'invalid user ID or password',
      );
      expect((await etcdctl(etcd.endpoints, ['--user', 'machine:pw', 'get', 'key/1'])).code).to.not.equal(0);
    });
  });
});
