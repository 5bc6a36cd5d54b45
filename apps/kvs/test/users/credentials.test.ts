import { expect } from 'chai';
import { describe, it } from 'mocha';
import { hashForEtcd, Passwords } from '../../src/machine/users/passwords.js';
import { Tokens } from '../../src/machine/users/tokens.js';
import { Users } from '../../src/machine/users/users.js';
import { addUser, ENABLE, USER_SETUP, SECRET } from './support.js';

const MINUTE = 60_000;

describe('the tokens of users', () => {
  const people = (): Users => {
    const users = Users.none();
    for (const change of [...USER_SETUP, ENABLE]) users.change(change);
    return users;
  };

  it('are accepted by every node that has the same state, and by no other', () => {
    const users = people();
    const token = new Tokens(() => users).issue('alice');
    const copy = users.clone();
    expect(new Tokens(() => copy).userOf(token)).to.equal('alice');
    const others = Users.none();
    for (const change of USER_SETUP) others.change(change);
    others.change({ type: 'enable', secret: SECRET.toUpperCase() });
    expect(new Tokens(() => others).userOf(token)).to.equal(undefined);
    const [text = '', signature = ''] = token.split('.');
    const forged = Buffer.from(text, 'base64url').toString().replace('alice', 'root');
    for (const bad of ['', '.', token.slice(0, -2), `${Buffer.from(forged).toString('base64url')}.${signature}`])
      expect(new Tokens(() => users).userOf(bad), bad).to.equal(undefined);
  });

  it('expire after five idle minutes, on each node separately', () => {
    const users = people();
    let now = 1_000_000;
    const [one, other] = [
      new Tokens(
        () => users,
        () => now,
      ),
      new Tokens(
        () => users,
        () => now,
      ),
    ];
    const token = one.issue('alice');
    for (let i = 0; i < 3; i++) {
      now += 4 * MINUTE;
      expect(one.userOf(token)).to.equal('alice');
    }
    expect(other.userOf(token)).to.equal(undefined);
    now += 5 * MINUTE + 1;
    expect(one.userOf(token)).to.equal(undefined);
    expect(one.userOf(token)).to.equal(undefined);
  });

  it('become invalid if the password changes, the user is deleted, or users are disabled', () => {
    const users = people();
    const tokens = new Tokens(() => users);
    const changed = tokens.issue('alice');
    users.change({ type: 'changePassword', user: 'alice', password: 'other' });
    expect(tokens.userOf(changed)).to.equal(undefined);
    const deleted = tokens.issue('alice');
    users.change({ type: 'deleteUser', user: 'alice' });
    users.change(addUser('alice'));
    expect(tokens.userOf(deleted)).to.equal(undefined);
    const root = tokens.issue('root');
    users.change({ type: 'disable' });
    expect(tokens.userOf(root)).to.equal(undefined);
    users.change({ type: 'enable', secret: SECRET.toUpperCase() });
    expect(tokens.userOf(root)).to.equal(undefined);
  });
});

describe('passwords', () => {
  it('match their salted hash, and no other', async () => {
    const passwords = new Passwords();
    const [hash, again] = await Promise.all([passwords.hash('päss'), passwords.hash('päss')]);
    expect(hash).to.not.equal(again);
    expect(hash)
      .to.match(/^scrypt\$16384\$8\$1\$/)
      .and.not.include('päss');
    expect(await passwords.verify('päss', hash)).to.equal(true);
    expect(await passwords.verify('pass', hash)).to.equal(false);
    for (const password of ['', 'x']) expect(await passwords.verify(password, '')).to.equal(false);
  });

  it('also have a hash for etcd, unless they are from before 0.5.0', async () => {
    const passwords = new Passwords();
    const hash = await passwords.hash('päss');
    const forEtcd = hashForEtcd(hash);
    const old = hash.slice(0, -forEtcd.length);
    for (const part of [forEtcd, old]) expect(await passwords.verify('päss', part)).to.equal(true);
    expect([forEtcd, old, ''].map(hashForEtcd)).to.deep.equal([forEtcd, '', '']);
  });

  it('are hashed through a bounded queue', async () => {
    const passwords = new Passwords(1);
    const ends = await Promise.allSettled(Array.from({ length: 5 }, () => passwords.verify('a', '')));
    expect(ends.map(({ status }) => status)).to.deep.equal([
      ...['fulfilled', 'fulfilled', 'fulfilled'],
      ...['rejected', 'rejected'],
    ]);
    expect(await passwords.verify('a', '')).to.equal(false);
  });
});
