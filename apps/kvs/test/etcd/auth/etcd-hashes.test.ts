import { OverloadedError, type RaftGroup } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Authenticator } from '../../../src/api/etcd/auth/authenticator.js';
import { KvsApp } from '../../../src/machine/app.js';
import { matchesBcrypt } from '../../../src/machine/users/bcrypt.js';
import { hashForEtcd } from '../../../src/machine/users/passwords.js';
import { addRole, addUser, ENABLE, grant, Log, scryptOnly } from '../../users/support.js';

/** A node whose root has a password without a hash for etcd. `beforeWrite` runs while a write is in flight. */
function nodeWith(beforeWrite: (log: Log) => unknown = () => undefined, clusterVersion = 11) {
  const log = new Log(new KvsApp());
  for (const change of [addUser('root', scryptOnly('pw')), grant('root', 'root'), ENABLE]) log.change(change);
  const warnings: string[] = [];
  let writes = 0;
  const group = {
    status: () => ({ clusterVersion }),
    read: () => Promise.resolve(),
    write: async (payload: Uint8Array) => {
      if (++writes === 1) await beforeWrite(log);
      return { value: log.apply(payload) };
    },
  };
  const callers = new Authenticator({
    group: group as unknown as RaftGroup,
    state: () => log.app.store,
    security: { tls: undefined, hasPolicy: () => false, authorize: () => undefined },
    lessor: () => () => Promise.reject(new Error('unexpected call')),
    warn: (text) => warnings.push(text),
  });
  const logIn = async (): Promise<string | undefined> => {
    const token = await callers.logIn('root', 'pw');
    await callers.etcdHashes.settled();
    return token;
  };
  const hash = (): string => callers.users.users.get('root')?.password ?? '';
  return { log, callers, warnings, logIn, hash, writes: () => writes };
}

describe('a login with a password that etcd cannot check', function () {
  this.timeout(60_000);

  it('adds the hash once, and keeps tokens and revisions', async () => {
    const { log, callers, logIn, hash, writes } = nodeWith();
    const revisions = (): number[] => [log.app.store.revision, callers.users.revision];
    const before = revisions();
    expect(await callers.logIn('root', 'wrong').catch(String)).to.include('authentication failed');
    for (const token of [await logIn(), await logIn()]) expect(callers.userOf(token)).to.equal('root');
    expect([writes(), revisions(), await matchesBcrypt('pw', hashForEtcd(hash()))]).to.deep.equal([1, before, true]);
  });

  it('loses against a change of the password, which also ends its token', async () => {
    const password = scryptOnly('new');
    const node = nodeWith((log) => log.change({ type: 'changePassword', user: 'root', password }, 'root'));
    const token = await node.logIn();
    expect([node.hash(), node.warnings]).to.deep.equal([password, []]);
    expect(() => node.callers.userOf(token)).to.throw('invalid auth token');
  });

  it('adds the hash although a role changes meanwhile', async () => {
    const { logIn, hash } = nodeWith((log) => log.change(addRole('other'), 'root'));
    await logIn();
    expect(hashForEtcd(hash())).to.not.equal('');
  });

  it('succeeds if the write fails, and the next one tries again', async () => {
    const { callers, logIn, hash, warnings } = nodeWith(() => Promise.reject(new OverloadedError('too busy')));
    expect(callers.userOf(await logIn())).to.equal('root');
    expect(warnings.join()).to.match(/"root".*too busy/);
    await logIn();
    expect(hashForEtcd(hash())).to.not.equal('');
  });

  it('succeeds while the write hangs, which other logins share and an export waits for', async () => {
    const written = Promise.withResolvers<undefined>();
    const { callers, hash, writes } = nodeWith(() => written.promise);
    await Promise.all([callers.logIn('root', 'pw'), callers.logIn('root', 'pw')]);
    const exported = callers.etcdHashes.settled().then(hash);
    written.resolve(undefined);
    expect([hashForEtcd(await exported) === '', writes()]).to.deep.equal([false, 1]);
  });

  it('writes nothing at cluster version 10, where an export names a few users and the raise', async () => {
    const { log, callers, logIn, warnings, writes } = nodeWith(undefined, 10);
    await logIn();
    expect([writes(), warnings]).to.deep.equal([0, []]);
    const hash = scryptOnly('pw');
    for (let i = 0; i < 100; i++) log.change(addUser(`user${i}`, hash), 'root');
    callers.etcdHashes.warnOfMissing(callers.users);
    expect(warnings.join()).to.match(/of "root", .* and \d+ more\. .*cluster-version raise/);
  });
});
