import { expect } from 'chai';
import { describe, it } from 'mocha';
import { encodeCommand } from '../../src/machine/codec/command-codec.js';
import { LockApp } from '../../src/machine/lock-app.js';
import type { SessionId } from '../../src/machine/model/ids.js';

const RECOVERED = 2 ** 40;

describe('the lock service after a recovery', () => {
  it('ends all sessions, and numbers its commands above the lost ones', () => {
    const app = new LockApp();
    const session = '1'.repeat(32) as SessionId;
    const open = encodeCommand({ type: 'openSession', session, namespace: 'n', owner: 'o', ttlMs: 10_000 });
    const apply = (index: number, term: number, payload: Uint8Array) => app.apply([{ index, term, time: 0, payload }]);
    apply(1, 1, open);
    const { payload } = app.commandAfterRestore(RECOVERED);
    apply(2, RECOVERED, payload);
    expect(app.session(session)).to.equal(undefined);
    apply(3, RECOVERED, open);
    expect(app.session(session)?.epoch).to.equal(2 ** 44 + 3);
    expect(() => app.validate(payload, { clusterVersion: 7 }), 'from a client').to.throw();
    expect(app.commandAfterRestore(2 ** 24)).to.include({ isVersionOnly: true, clusterVersion: 1 });
  });
});
