import { Readable } from 'node:stream';
import { ItemSplitter } from '@lolraft/app/parts';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { encodeCommand } from '../../src/machine/codec/command-codec.js';
import { LockApp } from '../../src/machine/lock-app.js';
import type { SessionId } from '../../src/machine/model/ids.js';
import { encodeState } from '../../src/machine/snapshot/encode-state.js';
import { restoredState } from '../../src/machine/snapshot/restored-state.js';

const RECOVERED = 2 ** 40;
/** The command that builds before cluster version 11 wrote. */
const WITHOUT_TIME = Uint8Array.of(0xff);

describe('the lock service after a recovery', () => {
  it('ends all sessions, and replays the tokens of a log of an older build', () => {
    const app = new LockApp();
    const session = '1'.repeat(32) as SessionId;
    const open = encodeCommand({ type: 'openSession', session, namespace: 'n', owner: 'o', ttlMs: 10_000 });
    const apply = (index: number, term: number, payload: Uint8Array) => app.apply([{ index, term, time: 0, payload }]);
    apply(1, 1, open);
    apply(2, RECOVERED, WITHOUT_TIME);
    expect(app.session(session)).to.equal(undefined);
    apply(3, RECOVERED, open);
    expect(app.session(session)?.epoch).to.equal(2 ** 36 + 3);
    const { payload, clusterVersion } = app.commandAfterRestore();
    expect(clusterVersion, 'at which older builds stop').to.equal(11);
    apply(4, 2 * RECOVERED, payload);
    expect(app.session(session)).to.equal(undefined);
    for (const each of [WITHOUT_TIME, payload]) expect(() => app.validate(each), 'from a client').to.throw();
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
    for (const [index, payload] of [WITHOUT_TIME, app.commandAfterRestore().payload].entries()) {
      app.apply([{ index: index + 2, term: RECOVERED, time: 0, payload }]);
      await read(backup());
      await read(restoredState(backup()));
    }
    expect(versions).to.deep.equal([1, 3, 3, 4, 4]);
  });
});
