import { encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { boundsOf, keyBytes } from '../../src/machine/tree/keys.js';
import { encodeEnvelope } from '../../src/machine/users/envelope.js';
import { KeySet, type Permission } from '../../src/machine/users/permissions.js';
import { proofOf } from '../../src/machine/users/requests.js';
import type { UserChange } from '../../src/machine/users/user-change.js';
import { Users } from '../../src/machine/users/users.js';
import { bytes, compact, del, listing, put, range, txn, when } from '../support/requests.js';
import { addRole, addUser, allow, ENABLE, grant, Log, USER_SETUP } from './support.js';

function usersAfter(changes: readonly UserChange[]): Users {
  const users = Users.none();
  for (const change of changes) expect(users.change(change), JSON.stringify(change)).to.equal(undefined);
  return users;
}

describe("etcd's users and roles", () => {
  it('change by the rules of etcd, and a rejected change has no effect', () => {
    const users = usersAfter([...USER_SETUP.slice(2), addUser('root')]);
    const { revision } = users;
    const refused = (...changes: readonly UserChange[]): unknown[] => changes.map((change) => users.change(change));
    expect(refused(ENABLE)).to.deep.equal(['rootRoleMissing']);
    expect(Users.none().change(ENABLE)).to.equal('rootUserMissing');
    expect(refused(addUser(''), addUser('alice'), grant('bob', 'some'), grant('alice', 'none'))).to.deep.equal([
      'userEmpty',
      'userExists',
      'userNotFound',
      'roleNotFound',
    ]);
    expect(refused(addRole(''), addRole('some'), allow('none', 'read', 'a'))).to.deep.equal([
      'roleEmpty',
      'roleExists',
      'roleNotFound',
    ]);
    const range = { key: 'a', rangeEnd: 'b' };
    expect(
      refused(
        { type: 'revokeRole', user: 'alice', role: 'root' },
        { type: 'revokePermission', role: 'some', range },
        { type: 'deleteUser', user: 'bob' },
        { type: 'deleteRole', role: 'none' },
        { type: 'changePassword', user: 'bob', password: 'x' },
        allow('some', 'read', 'x'.repeat(2 ** 20 + 1)),
      ),
    ).to.deep.equal([
      'roleNotGranted',
      'permissionNotGranted',
      'userNotFound',
      'roleNotFound',
      'userNotFound',
      'requestTooLarge',
    ]);
    expect(users.revision).to.equal(revision);
  });

  it('keep root as long as they are enabled', () => {
    const users = usersAfter([...USER_SETUP, addRole('root'), ENABLE]);
    for (const change of [
      { type: 'deleteUser', user: 'root' },
      { type: 'revokeRole', user: 'root', role: 'root' },
      { type: 'deleteRole', role: 'root' },
    ] as const)
      expect(users.change(change)).to.equal('invalidManagement');
    expect(users.change({ type: 'disable' })).to.equal(undefined);
    expect(users.change({ type: 'deleteUser', user: 'root' })).to.equal(undefined);
  });

  it('lose a role that is deleted, and what it allowed', () => {
    const users = usersAfter([...USER_SETUP, ENABLE]);
    const x = boundsOf({ key: bytes('x'), rangeEnd: bytes('') });
    expect(users.permits('alice', 'write', x)).to.equal(true);
    users.change({ type: 'deleteRole', role: 'more' });
    expect(users.permits('alice', 'write', x)).to.equal(false);
    expect(users.users.get('alice')?.roles).to.deep.equal(['some']);
  });

  it('may touch a range if every key of it is in some range that they were granted', () => {
    const letter = fc.constantFrom('', 'a', 'b', 'c', 'd', 'e');
    const ranges = fc.array(fc.record({ key: letter, rangeEnd: fc.oneof(letter, fc.constant('\0')) }), {
      maxLength: 5,
    });
    // These keys cover each bound of the generated ranges, and the gaps between the bounds.
    const keys = ['a', 'b', 'c', 'd', 'e', 'f'].flatMap((key) => [key, `${key}\0`, `${key}z`]);
    const holds = ({ key, rangeEnd }: Pick<Permission, 'key' | 'rangeEnd'>, one: string): boolean =>
      rangeEnd === '' ? one === key : one >= key && (rangeEnd === '\0' || one < rangeEnd);
    fc.assert(
      fc.property(ranges, letter, fc.constantFrom('', 'b', 'c', 'd', 'e', 'f'), (granted, key, rangeEnd) => {
        fc.pre(rangeEnd === '' || key < rangeEnd);
        fc.pre(key !== '');
        const set = new KeySet(granted.map((each) => ({ access: 'read', ...each })));
        const requested = { key, rangeEnd };
        const isAllowed = keys
          .filter((one) => holds(requested, one))
          .every((one) => granted.some((each) => holds(each, one)));
        expect(set.covers(boundsOf({ key: keyBytes(key), rangeEnd: keyBytes(rangeEnd) }))).to.equal(isAllowed);
      }),
    );
  });
});

describe('the state machine, while users are enabled', () => {
  const start = (): Log => {
    const log = new Log(new KvsApp());
    log.plain({ type: 'leaseGrant', id: 5, ttl: 60_000 });
    log.plain({ ...put('q', 'of others'), lease: 5 });
    log.plain(put('b', 'readable'));
    for (const change of [...USER_SETUP, ENABLE]) expect(log.change(change)).to.equal(undefined);
    return log;
  };

  it('accepts a hash for etcd only at a cluster version without members that would stop at it', () => {
    const { app } = start();
    const change = { type: 'addEtcdHash', user: 'alice', hash: 'hash', forEtcd: '$2a' } as const;
    const payload = encodeEnvelope({ voucher: proofOf(app.store.users, 'root'), change });
    expect(() => app.validate(payload, { clusterVersion: 10 })).to.throw('needs cluster version 11');
    expect(() => app.validate(payload, { clusterVersion: 11 })).to.not.throw();
  });

  it('applies only permitted commands, and checks every part of a transaction', () => {
    const log = start();
    const allowed = [
      put('x', '1', true),
      del('d', 'h'),
      txn([when('b', '=', { field: 'version', number: 1 })], [put('g')], [range('a', 'f')]),
      txn([], [txn([], [put('x')])]),
      { type: 'leaseGrant', id: 7, ttl: 1_000 } as const,
      { ...put('x'), lease: 7 },
      { type: 'leaseRevoke', id: 7 } as const,
    ];
    for (const command of allowed)
      expect(log.as('alice', command), JSON.stringify(command)).to.have.nested.property('result.type', command.type);
    const before = log.app.store.revision;
    const denied = [
      put('b'),
      put('g', '1', true),
      del('d', 'i'),
      del('d', 'h', true),
      txn([when('q', '=', { field: 'version', number: 1 })], []),
      txn([], [], [put('q')]),
      txn([], [txn([], [range('q')])]),
      { ...put('x'), lease: 5 },
      { type: 'leaseRevoke', id: 5 } as const,
      { type: 'setRetention', revisions: 1, bytes: 1 } as const,
      { type: 'leaseExpire', term: 1, leases: [{ id: 5, epoch: 1 }] } as const,
    ];
    for (const command of denied)
      expect(log.as('alice', command), JSON.stringify(command)).to.equal('permissionDenied');
    expect(log.app.store.revision).to.equal(before);
    expect(log.as('root', del('q'))).to.have.nested.property('result.deleted', 1);
  });

  it('serves only permitted reads', () => {
    const log = start();
    const found = log.query('alice', range('a', 'f'));
    expect(typeof found === 'string' ? found : listing(found)).to.deep.equal(['b=readable@3']);
    expect(log.query('alice', range('a', 'g'))).to.equal('permissionDenied');
    expect(log.query('alice', range('a', 'g', { countOnly: true }))).to.equal('permissionDenied');
    const lease = { type: 'lease', id: 5, after: bytes('') } as const;
    expect(log.query('alice', { ...lease, limit: 0 })).to.have.nested.property('result.type', 'lease');
    expect(log.query('alice', { ...lease, limit: 1 })).to.equal('permissionDenied');
  });

  it('rejects requests of other APIs, except for statistics', () => {
    const log = start();
    const { app } = log;
    const before = app.store.revision;
    expect(log.plain(put('x')).result).to.include({ type: 'failure', code: 'INVALID' });
    expect(app.store.revision).to.equal(before);
    for (const command of [put('x'), compact(2), { type: 'leaseRevoke', id: 5 } as const])
      expect(() => app.validate(encodeCommand(command))).to.throw("etcd's users are enabled");
    expect(() => app.query(encodeQuery(range('b')))).to.throw("etcd's users are enabled");
    expect(() => app.query(encodeQuery({ type: 'stats' }))).to.not.throw();
    expect(log.change({ type: 'disable' })).to.equal('userEmpty');
    // The leader's own commands are still applied.
    log.apply(app.ownCommand({ type: 'leaseExpire', term: 1, leases: [{ id: 5, epoch: 1 }] }));
    expect(app.store.leases.has(5)).to.equal(false);
  });

  it('rejects a forged seal, and one from before the last change of rights', () => {
    const log = start();
    const { users } = log.app.store;
    const write = (voucher: { user: string; revision: number; seal: string }): string =>
      Buffer.from(log.apply(encodeEnvelope({ voucher }, encodeCommand(put('x'))))).toString();
    const { revision } = users;
    const seal = users.sealOf('alice');
    expect(write({ user: 'root', revision, seal })).to.include('permissionDenied');
    expect(write({ user: 'root', revision, seal: '' })).to.include('permissionDenied');
    expect(write({ user: 'alice', revision, seal })).to.not.include('refused');
    log.change({ type: 'revokeRole', user: 'alice', role: 'more' }, 'root');
    expect(write({ user: 'alice', revision, seal })).to.include('oldRevision');
    expect(log.as('alice', put('x'))).to.equal('permissionDenied');
    expect(log.change(addUser('carl'), 'alice')).to.equal('permissionDenied');
  });

  it('accepts only well-formed changes of users, and only from administrators', () => {
    const app = new KvsApp();
    const payload = encodeEnvelope({ change: addUser('alice') });
    expect(() => app.validate(payload)).to.not.throw();
    expect(app.roleOfCommand(payload)).to.equal('admin');
    expect(app.roleOfCommand(encodeCommand(put('a')))).to.equal('write');
    const bad: readonly unknown[] = [
      { type: 'addUser', user: 7, password: '' },
      { type: 'addUser', user: '\ud800', password: '' },
      { type: 'addUser', user: 'a', password: '', more: 1 },
      { type: 'grantPermission', role: 'a', permission: { access: 'all', key: '', rangeEnd: '' } },
      { type: 'grantPermission', role: 'a', permission: { access: 'read', key: 'ж', rangeEnd: '' } },
      { type: 'enable', secret: '' },
      { type: 'dance' },
      'enable',
    ];
    for (const change of bad)
      expect(() => app.validate(encodeEnvelope({ change: change as UserChange })), JSON.stringify(change)).to.throw(
        'an envelope',
      );
    expect(() => app.validate(Uint8Array.of(0, 9, 0, 0, 0, 1))).to.throw('cut short');
  });
});
