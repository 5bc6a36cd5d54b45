import { EntryBatch, EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { execute } from '../../src/machine/state/machine.js';
import { newRevisionsCommand, readNewRevisions } from '../../src/machine/state/new-revisions.js';
import type { Store } from '../../src/machine/state/store.js';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import { bytes, compact, del, put } from '../support/requests.js';
import { inPieces, stateBytes, storeAfter } from '../support/states.js';

const { payload } = newRevisionsCommand(Date.UTC(2027, 0), 'short');
const REVISION = readNewRevisions(payload) ?? NaN;
const [INDEX, TERM] = [10, 5];

function install(app: KvsApp, store: Store, index: number, term: number): Promise<void> {
  const state = stateBytes(store);
  return app.install({ index, term, time: 0, read: () => inPieces(state) });
}

/** An app that has applied the command. */
function advanced(): KvsApp {
  const app = new KvsApp();
  app.apply([{ index: INDEX, term: TERM, time: 0, payload }]);
  return app;
}

/** An app whose stored log has the command, and then an entry of a later leader. */
function restarted(): KvsApp {
  const app = new KvsApp();
  const entry = { kind: EntryKind.Command, session: 0, sequence: 0, payload };
  app.previewLog(EntryBatch.pack(INDEX, TERM, 0, [entry]));
  app.previewLog(EntryBatch.pack(INDEX + 1, TERM + 2, 0, [{ ...entry, kind: EntryKind.Noop, payload: bytes('') }]));
  return app;
}

/** A store whose current revision is a compacted deletion. */
function afterDeletion(revision: number): Store {
  const store = storeAfter([put('a', '1')]).movedTo(revision - 1);
  execute(store, del('a'));
  execute(store, compact(revision));
  return store;
}

/** Whether a watch from the current revision is served, and not cancelled. */
function serves(store: Store): boolean {
  return (
    new WatchHub(() => store).boundary({ bounds: { from: '', to: undefined }, from: store.revision }) !== undefined
  );
}

describe('a watch from the revision of a restore', () => {
  it('is served after a restart from a later snapshot', async () => {
    for (const [index, term] of [
      [INDEX, TERM],
      [INDEX + 1, TERM + 2],
    ] as const) {
      const app = restarted();
      await install(app, advanced().store, index, term);
      expect(serves(app.store)).to.equal(true);
    }
  });

  it("is served after a peer's snapshot has replaced the state", async () => {
    const app = advanced();
    await install(app, advanced().store, INDEX + 100, TERM + 1);
    expect(serves(app.store)).to.equal(true);
  });

  it('is served by the clone that replaces the store during a long query', () => {
    expect(serves(advanced().store.clone())).to.equal(true);
  });

  it('is cancelled unless the snapshot is known to include the command, because it may hide a deletion', async () => {
    expect(stateBytes(afterDeletion(REVISION))).to.deep.equal(stateBytes(advanced().store));
    const cases = [
      ['no log', new KvsApp(), REVISION, INDEX, TERM],
      ['before the command', restarted(), REVISION, INDEX - 1, TERM],
      ['a leader without the command', restarted(), REVISION, INDEX + 100, TERM + 1],
      ['a later revision', restarted(), REVISION + 2, INDEX + 100, TERM + 2],
      ['a later revision, once applied', advanced(), REVISION + 2, INDEX + 100, TERM],
    ] as const;
    for (const [name, app, revision, index, term] of cases) {
      await install(app, afterDeletion(revision), index, term);
      expect(serves(app.store), name).to.equal(false);
    }
  });
});
