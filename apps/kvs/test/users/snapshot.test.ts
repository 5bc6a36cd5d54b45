import { readFileSync } from 'node:fs';
import { CorruptionError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { digest } from '../../src/machine/state/digest.js';
import type { Store } from '../../src/machine/state/store.js';
import type { UserChange } from '../../src/machine/users/user-change.js';
import { put } from '../support/requests.js';
import { stateBytes, stateOf, storeAfter, storedAs } from '../support/states.js';
import { addRole, addUser, allow, ENABLE, grant, Log, USER_SETUP } from './support.js';

/** With non-ASCII keys, a user without a password, a user with an empty hash, and a role without permissions. */
const CHANGES: readonly UserChange[] = [
  ...USER_SETUP,
  { type: 'addUser', user: 'машина', password: null },
  addUser('nobody', ''),
  addRole('бухгалтер'),
  grant('машина', 'бухгалтер'),
  allow('some', 'readwrite', '\0\xff', '\0'),
  ENABLE,
];

function storeWithUsers(changes = CHANGES): Store {
  const store = storeAfter([put('a', 'one')]);
  for (const change of changes) expect(store.changeUsers(change)).to.equal(undefined);
  return store;
}

describe('users in the bytes of a state, version 4', () => {
  it('are written and read as they always were', async () => {
    const file = new URL('../../../test/snapshot/golden/v4.hex', import.meta.url);
    const bytes = Buffer.from(readFileSync(file, 'utf8').replaceAll(/\s/g, ''), 'hex');
    const store = storeWithUsers();
    expect(stateBytes(store).toString('hex')).to.equal(bytes.toString('hex'));
    expect(digest(await stateOf(bytes))).to.equal(digest(store));
  });

  it('are written only if they were ever used, so that older builds can read all other states', () => {
    expect(stateBytes(storeWithUsers([]))[0]).to.equal(1);
    expect(stateBytes(storeWithUsers([addUser('a')]))[0]).to.equal(4);
  });

  it('are refused if a byte of them is damaged', async () => {
    const bytes = stateBytes(storeWithUsers());
    for (let at = 1; at < bytes.length; at += 7) {
      const damaged = Buffer.from(bytes);
      damaged.writeUInt8(damaged.readUInt8(at) ^ 0x15, at);
      const error: unknown = await stateOf(damaged).then(
        () => undefined,
        (reason: unknown) => reason,
      );
      expect(error, String(at)).to.be.instanceOf(CorruptionError);
    }
  });

  it('hold a large role completely', async () => {
    const large = Array.from({ length: 15 }, (_, i) =>
      allow('some', 'read', String.fromCharCode(65 + i).repeat(60_000)),
    );
    const store = storeWithUsers([...CHANGES, ...large]);
    expect(digest(await stateOf(stateBytes(store)))).to.equal(digest(store));
  });

  it('are enforced on a node that has installed the snapshot', async () => {
    const app = new KvsApp();
    await app.install(storedAs(stateBytes(storeWithUsers())));
    const log = new Log(app);
    expect(log.as('alice', put('x'))).to.have.nested.property('result.type', 'put');
    expect(log.as('alice', put('\0'))).to.equal('permissionDenied');
    expect(log.plain(put('x')).result.type).to.equal('failure');
  });
});
