import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import {
  etcdctl,
  skipWithout,
  leaderOf,
  RunningCtl,
  type CtlResult,
  serveEtcd,
  serveKvs,
  type Served,
} from '../support/servers.js';
import { kvs as call } from '../../support/call.js';

const ROOT = ['--user', 'root:rootpw'];
const ALICE = ['--user', 'alice:pw'];

/** Typical uses of users and roles. Both servers get them in this order. */
const STEPS: readonly (readonly string[])[] = [
  ['auth', 'enable'],
  ['user', 'add', 'alice:pw'],
  ['user', 'add', 'alice:other'],
  ['user', 'add', 'machine', '--no-password'],
  ['role', 'add', 'some'],
  ['role', 'add', 'some'],
  ['role', 'add', ''],
  ['user', 'add', 'root:rootpw'],
  ['user', 'grant-role', 'root', 'none'],
  ['user', 'grant-role', 'nobody', 'some'],
  ['role', 'grant-permission', 'some', 'read', 'a'],
  ['role', 'grant-permission', 'some', 'readwrite', 'b', 'd'],
  ['role', 'grant-permission', 'some', 'readwrite', 'p/', '--prefix'],
  ['role', 'grant-permission', 'some', 'write', 'z', '--from-key'],
  ['role', 'grant-permission', 'some', 'write', 'gone'],
  ['role', 'grant-permission', 'none', 'write', 'z'],
  ['role', 'revoke-permission', 'some', 'gone'],
  ['role', 'revoke-permission', 'some', 'gone'],
  ['role', 'get', 'some'],
  ['role', 'get', 'some', '-w', 'json'],
  ['role', 'get', 'none'],
  ['role', 'list'],
  ['user', 'grant-role', 'alice', 'some'],
  ['user', 'grant-role', 'alice', 'some'],
  ['user', 'revoke-role', 'alice', 'none'],
  ['user', 'get', 'alice', '--detail'],
  ['user', 'get', 'nobody'],
  ['user', 'list', '-w', 'json'],
  ['put', 'a', 'of before'],
  // It makes the role root, and grants it.
  ['auth', 'enable'],
  ['auth', 'enable'],
  ['get', 'a'],
  ['put', 'a', '1'],
  ['--user', 'alice:wrong', 'get', 'a'],
  ['--user', 'nobody:pw', 'get', 'a'],
  ['--user', 'machine:pw', 'get', 'a'],
  [...ALICE, 'get', 'a'],
  [...ALICE, 'put', 'a', '1'],
  [...ALICE, 'put', 'b', '1'],
  [...ALICE, 'put', 'b', '2', '--prev-kv'],
  [...ALICE, 'get', 'b', 'd'],
  [...ALICE, 'get', 'b', 'e'],
  [...ALICE, 'get', 'a', 'd'],
  [...ALICE, 'get', 'p/', '--prefix', '--count-only', '-w', 'fields'],
  [...ALICE, 'get', '', '--from-key'],
  [...ALICE, 'put', 'zz', '1'],
  [...ALICE, 'put', 'zz', '2', '--prev-kv'],
  [...ALICE, 'del', 'zz', '--prev-kv'],
  [...ALICE, 'del', 'z', '--from-key'],
  [...ALICE, 'user', 'get', 'alice'],
  [...ALICE, 'user', 'get', 'root'],
  [...ALICE, 'role', 'get', 'some'],
  [...ALICE, 'role', 'get', 'root'],
  [...ALICE, 'user', 'list'],
  [...ALICE, 'role', 'add', 'more'],
  [...ALICE, 'auth', 'disable'],
  [...ALICE, 'put', 'b', '1', '--lease', '1234abcd'],
  [...ROOT, 'put', 'a', '2', '--prev-kv'],
  [...ROOT, 'user', 'delete', 'root'],
  [...ROOT, 'user', 'revoke-role', 'root', 'root'],
  [...ROOT, 'role', 'delete', 'root'],
  [...ROOT, 'role', 'grant-permission', 'some', 'read', 'a', 'd'],
  [...ALICE, 'get', 'a', 'd'],
  [...ROOT, 'role', 'delete', 'some'],
  [...ALICE, 'get', 'a'],
  [...ROOT, 'user', 'get', 'alice'],
  [...ROOT, 'user', 'delete', 'alice'],
  [...ALICE, 'get', 'a'],
  [...ROOT, 'auth', 'disable'],
  ['get', 'a'],
  ['auth', 'disable'],
];

/** Ids and terms are each server's own. */
function comparable({ code, stdout, error }: CtlResult): CtlResult {
  const own = /("?(?:cluster_id|member_id|raft_term|ClusterID|MemberID|RaftTerm)"?\s*:\s*)\d+/g;
  return { code, stdout: stdout.replaceAll(own, '$1?'), error };
}

/** Posts a request to the gateway, and returns its response. */
async function send(endpoint: string, path: string, request: object, token?: string): Promise<Record<string, unknown>> {
  const headers = token === undefined ? {} : { authorization: token };
  const response = await fetch(`http://${endpoint}/v3/${path}`, {
    method: 'POST',
    body: JSON.stringify(request),
    headers,
  });
  return (await response.json()) as Record<string, unknown>;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

describe('administrators of the access file', () => {
  it('keep access if the password of root is lost, unlike the other tokens of the file', async function () {
    skipWithout(this, 'etcdctl');
    const folder = makeDataFolder(undefined, 'etcd-users');
    const [ops, writer] = [createToken('ops', 'admin', Infinity), createToken('writer', 'write', Infinity)];
    const file = path.join(folder.path, 'access');
    writeFileSync(file, `${formatToken(ops.record)}\n${formatToken(writer.record)}\n`, { mode: 0o600 });
    const asOps = ['--user', `ops:${ops.token}`];
    const asWriter = ['--user', `writer:${writer.token}`];
    const ready = (endpoint: string): Promise<CtlResult> => etcdctl([endpoint], [...asOps, 'get', 'x']);
    try {
      await using kvs = await serveKvs(1, ['--access-file', file], { ready });
      const run = (...args: readonly string[]): Promise<CtlResult> => etcdctl(kvs.endpoints, args);
      expect((await run(...asWriter, 'user', 'add', 'root:lost')).error).to.include('permission denied');
      expect(await run(...asWriter, 'put', 'a', '1')).to.include({ code: 0 });
      for (const args of [
        ['user', 'add', 'root:lost'],
        ['auth', 'enable'],
      ])
        expect(await run(...asOps, ...args)).to.include({ code: 0, error: '' });
      expect((await run(...asWriter, 'get', 'a')).error).to.include('invalid user ID or password');
      expect((await run(...asOps, 'get', 'a')).stdout).to.equal('a\n1\n');
      expect(
        await etcdctl(kvs.endpoints, [...asOps, 'user', 'passwd', 'root', '--interactive=false'], 'found'),
      ).to.include({ code: 0 });
      expect(await run('--user', 'root:found', 'auth', 'disable')).to.include({ code: 0 });
      expect((await run(...asWriter, 'get', 'a')).stdout).to.equal('a\n1\n');
    } finally {
      folder.remove();
    }
  });
});

describe("etcd's users and roles", () => {
  let kvs: Served;
  const at = (i: number): string => kvs.endpoints[i % kvs.endpoints.length] as string;
  const must = async (...args: readonly string[]): Promise<string> => {
    const { code, stdout, error } = await etcdctl(kvs.endpoints, args);
    expect(code, `${args.join(' ')}: ${error}`).to.equal(0);
    return stdout;
  };

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    kvs = await serveKvs(3, [], { preloads: [new URL('../support/quick-passwords.js', import.meta.url)] });
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
  });

  it('are managed and enforced as in etcd, at every node', async () => {
    await using etcd = await serveEtcd();
    for (const [i, args] of STEPS.entries()) {
      const [ours, theirs] = await Promise.all([etcdctl([at(i)], args), etcdctl(etcd.endpoints, args)]);
      expect(comparable(ours), args.join(' ')).to.deep.equal(comparable(theirs));
    }
  });

  describe('once they are enabled', () => {
    before(async () => {
      await must('user', 'add', 'alice:pw');
      await must('role', 'add', 'some');
      await must('role', 'grant-permission', 'some', 'readwrite', 'mine/', '--prefix');
      await must('user', 'grant-role', 'alice', 'some');
      await must('auth', 'enable');
    });

    it('let a user watch its own keys, until that right ends', async () => {
      const denied = await etcdctl(kvs.endpoints, [...ALICE, 'watch', 'others']);
      expect(denied.error).to.include('code = PermissionDenied desc = etcdserver: permission denied');
      const anonymous = await etcdctl(kvs.endpoints, ['watch', 'mine/']);
      expect(anonymous.error).to.include('code = InvalidArgument desc = etcdserver: user name is empty');
      await using watch = new RunningCtl(kvs.endpoints, [...ALICE, 'watch', 'mine/', '--prefix']);
      await until(async () => {
        await must(...ALICE, 'put', 'mine/1', 'seen');
        return watch.stdout.includes('seen');
      }, 'the watch has begun');
      await must(...ROOT, 'user', 'revoke-role', 'alice', 'some');
      await until(() => watch.hasEnded, 'the watch ends');
      await must(...ROOT, 'user', 'grant-role', 'alice', 'some');
    });

    it('close the native API, which has no users', async () => {
      // Patroni asks for these before it logs in.
      const { members } = (await send(at(0), 'cluster/member/list', {})) as { members: { peerURLs: [string] }[] };
      const endpoints = members.map(({ peerURLs: [url] }) => url).join();
      for (const args of [
        ['get', 'mine/1'],
        ['put', 'mine/1', 'x'],
        ['del', 'mine/1'],
        ['watch', 'mine/1'],
      ]) {
        const { code, err } = await call([...args, '--endpoints', endpoints]);
        expect(code, args.join(' ')).to.not.equal(0);
        expect(err, args.join(' ')).to.include("etcd's users are enabled");
      }
      expect(await must(...ALICE, 'get', 'mine/1', '--print-value-only')).to.equal('seen\n');
    });

    it('deny a lease to users that may not write its keys', async () => {
      const id = /lease ([0-9a-f]+)/.exec(await must(...ROOT, 'lease', 'grant', '600'))?.[1] ?? 'none';
      await must(...ROOT, 'put', 'others', 'x', '--lease', id);
      for (const args of [
        ['lease', 'revoke', id],
        ['lease', 'keep-alive', '--once', id],
        ['lease', 'timetolive', id, '--keys'],
        ['put', 'mine/2', 'x', '--lease', id],
        ['lease', 'list'],
      ])
        expect((await etcdctl(kvs.endpoints, [...ALICE, ...args])).error, args.join(' ')).to.include(
          'permission denied',
        );
      await must(...ALICE, 'lease', 'timetolive', id);
      await must(...ROOT, 'lease', 'revoke', id);
      await must(...ALICE, 'lease', 'list');
    });

    it('let only root compact, and deny the status to anonymous callers', async () => {
      expect((await etcdctl(kvs.endpoints, [...ALICE, 'compact', '2'])).error).to.include('permission denied');
      await must(...ROOT, 'compact', '2');
      for (const path of ['maintenance/status', 'maintenance/alarm'])
        expect(await send(at(0), path, {}), path).to.include({ message: 'etcdserver: user name is empty' });
    });

    it('refuse a snapshot over JSON by its status, so that the error is not kept as a backup', async () => {
      const { status } = await fetch(`http://${at(0)}/v3/maintenance/snapshot`, { method: 'POST', body: '{}' });
      expect(status).to.equal(400);
    });

    it('let leases expire', async () => {
      const id = /lease ([0-9a-f]+)/.exec(await must(...ALICE, 'lease', 'grant', '2'))?.[1] ?? 'none';
      await must(...ALICE, 'put', 'mine/short', 'x', '--lease', id);
      await until(async () => (await must(...ALICE, 'get', 'mine/short')) === '', 'the lease ends');
    });

    it('accept a token on every node, also after the leader is killed and all nodes restart', async () => {
      const login = { name: 'alice', password: 'pw' };
      const { token: first } = (await send(at(0), 'auth/authenticate', login)) as { token: string };
      const leader = await leaderOf(kvs, first);
      const { token } = (await send(at(leader), 'auth/authenticate', login)) as { token: string };
      const put = (i: number): Promise<Record<string, unknown>> =>
        send(at(i), 'kv/put', { key: base64('mine/3'), value: base64('x') }, token);
      await kvs.kill(`n${leader}`);
      await kvs.launch(`n${leader}`);
      for (const i of [1, 2]) expect(await put(leader + i), `node ${leader + i}`).to.have.property('header');
      for (const i of [0, 1, 2]) await kvs.restart(`n${i}`);
      for (const i of [0, 1, 2])
        await until(async () => 'header' in (await put(i).catch(() => ({}))), `node ${i} takes the token`);
      await must(...ROOT, 'user', 'passwd', 'alice', '--interactive=false');
      for (const i of [0, 1, 2]) expect(await put(i)).to.include({ message: 'etcdserver: invalid auth token' });
    });
  });
});
