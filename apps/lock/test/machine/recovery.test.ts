import { Readable } from 'node:stream';
import { ItemSplitter } from '@lolraft/app/parts';
import { positionAt } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { encodeCommand } from '../../src/machine/codec/command-codec.js';
import { LockApp } from '../../src/machine/lock-app.js';
import type { SessionId } from '../../src/machine/model/ids.js';
import { encodeState } from '../../src/machine/snapshot/encode-state.js';
import { restoredState } from '../../src/machine/snapshot/restored-state.js';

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
    expect(app.session(session)?.epoch).to.equal(2 ** 36 + 3);
    expect(() => app.validate(payload), 'from a client').to.throw();
    expect(app.commandAfterRestore(2 ** 24)).to.include({ isVersionOnly: true });
  });

  it('writes a state that older builds refuse, also after a restore', async () => {
    const app = new LockApp();
    const backup = () => Readable.from(encodeState(app.store.clone()));
    const versions: number[] = [];
    const read = async (state: AsyncIterable<Uint8Array>) => {
      const items = new ItemSplitter((version) => void versions.push(version), 1_000);
      for await (const chunk of state) Array.from(items.add(chunk));
    };
    await read(backup());
    app.apply([{ index: 2, term: RECOVERED, time: 0, payload: app.commandAfterRestore(RECOVERED).payload }]);
    await read(backup());
    await read(restoredState(backup()));
    expect(versions).to.deep.equal([1, 3, 3]);
  });

  it('stays below the tokens of a restore of an earlier backup', () => {
    expect(positionAt(10 ** 10, 15 * RECOVERED)).to.be.below(positionAt(2 ** 40, 1));
  });
});
