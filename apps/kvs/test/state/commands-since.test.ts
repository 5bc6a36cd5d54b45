import { type Command, MAX_RETENTION_REVISIONS } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { ClusterVersionError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { sinceOf } from '../../src/machine/state/commands-since.js';
import { execute } from '../../src/machine/state/machine.js';
import { compact, del, put, txn } from '../support/requests.js';

const guarded = (change: ReturnType<typeof put>): Command => ({
  type: 'guarded',
  guard: { name: 'lock', token: 1 },
  change,
});
const leased = { ...put('a'), lease: 7 };

describe('commands that older builds do not know', () => {
  const old: readonly Command[] = [
    put('a'),
    { ...put('a'), lease: 0, keepLease: false },
    del('a'),
    txn([], [put('a')], [txn([], [del('b')])]),
    compact(2),
    guarded(put('a')),
    { type: 'setRetention', revisions: MAX_RETENTION_REVISIONS, bytes: 1 },
  ];
  const recent: readonly Command[] = [
    leased,
    { ...put('a', ''), keepValue: true },
    { ...put('a'), keepLease: true },
    txn([], [], [leased]),
    txn([], [txn([], [put('b'), leased])]),
    guarded(leased),
    { ...del('a'), unbounded: true },
    txn([], [{ ...del('a'), unbounded: true }]),
    { type: 'leaseGrant', id: 7, ttl: 1_000 },
    { type: 'leaseRevoke', id: 7 },
    { type: 'leaseExpire', term: 1, leases: [] },
    { type: 'setRetention', revisions: MAX_RETENTION_REVISIONS + 1, bytes: 1 },
  ];

  it('wait for their cluster version, also when nested', () => {
    expect(old.map(sinceOf)).to.deep.equal(old.map(() => 1));
    expect(recent.map(sinceOf)).to.deep.equal(recent.map(() => 2));
    const app = new KvsApp();
    for (const command of recent) {
      const payload = encodeCommand(command);
      expect(() => app.validate(payload, { clusterVersion: 1 })).to.throw(ClusterVersionError, 'cluster version 2');
      app.validate(payload, { clusterVersion: 2 });
    }
    for (const command of old) app.validate(encodeCommand(command), { clusterVersion: 1 });
  });

  it('do not wait if the state has leases already, as that of a restored store may', () => {
    const app = new KvsApp();
    execute(app.store, { type: 'leaseGrant', id: 7, ttl: 1_000 });
    for (const command of recent) app.validate(encodeCommand(command), { clusterVersion: 1 });
  });
});
