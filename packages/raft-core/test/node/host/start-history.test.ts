import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { PeerStarts } from '../../../src/consensus/identity/peer-starts.js';
import { CorruptionError, StorageFullError } from '../../../src/model/errors.js';
import { NO_NOTES } from '../../../src/model/notes.js';
import { decodeStoreNotes } from '../../../src/model/store-notes.js';
import { trustStore } from '../../../src/node/host/start-history.js';
import type { PeerIdentity } from '../../../src/ports/transport.js';
import { ListApp, SnapshotCluster } from '../../support/snapshot-cluster.js';
import type { TestStorage } from '../../support/test-storage.js';

describe('the history of a store (rule 22)', () => {
  let cluster: SnapshotCluster;
  let storage: TestStorage;
  beforeEach(() => {
    cluster = new SnapshotCluster(['a', 'b']);
    ({ storage } = cluster.node('a'));
    storage.opened = 0;
  });
  afterEach(() => cluster.close());

  /** Starts and stops the node. Returns its handshake. */
  async function run(): Promise<PeerIdentity> {
    const { identity } = await cluster.start('a');
    await cluster.clock.settle();
    await cluster.stop('a');
    if (identity === undefined) throw new Error('the node has not listened');
    return identity;
  }

  function isRefused(now: PeerIdentity, met: PeerIdentity): boolean {
    const peer = new PeerStarts(NO_NOTES);
    peer.note(met.store, met.incarnation, met.history);
    return peer.isOldCopy(now.store, now.incarnation, now.history);
  }

  it('keeps the note of the host through starts and trust, and refuses a long one', async () => {
    const { host } = await cluster.start('a');
    const writes = Promise.allSettled([host?.writeNote('x'.repeat(3_000)), host?.writeNote('of the map')]);
    await cluster.clock.settle();
    expect((await writes).map(({ status }) => status)).to.deep.equal(['rejected', 'fulfilled']);
    await cluster.stop('a');
    await run();
    await trustStore(storage.open(), () => 0.5);
    expect((await cluster.start('a')).host?.note).to.equal('of the map');
  });

  it('exposes a copy from before the first start, however often it was opened', async () => {
    const first = await run();
    expect(isRefused(await run(), first), 'the original').to.equal(false);
    storage.groups.clear();
    storage.notes = undefined;
    storage.opened = 100;
    expect(isRefused(await run(), first)).to.equal(true);
  });

  it('is kept apart from the groups', async () => {
    const first = await run();
    storage.groups.clear();
    expect((await run()).history)
      .to.include(first.incarnation)
      .and.to.have.length(2);
  });

  it('accepts the original after a start on a full disk, and still exposes a copy', async () => {
    const fill = (): void => {
      throw new StorageFullError('no space');
    };
    await run();
    const copy = storage.notes;
    await run();
    storage.beforeNotes = fill;
    const full = await run();
    storage.beforeNotes = () => undefined;
    expect(isRefused(await run(), full), 'the original').to.equal(false);
    storage.notes = copy;
    expect(isRefused(await run(), full), 'the copy').to.equal(true);
    storage.beforeNotes = fill;
    expect(isRefused(await run(), full), 'the copy on a full disk').to.equal(true);
  });

  it('accepts a trusted store, and exposes a copy from before its next start', async () => {
    const rival = await run();
    await trustStore(storage.open(), () => 0.5);
    const copy = storage.notes;
    const trusted = await run();
    expect(isRefused(trusted, rival), 'the trusted store').to.equal(false);
    storage.notes = copy;
    expect(isRefused(await run(), trusted), 'the copy').to.equal(true);
  });

  it('does not keep a start that fails before the node listens', async () => {
    const { history } = await run();
    const app = new ListApp();
    app.beforeInstall = () => {
      throw new Error('the app fails');
    };
    expect(await cluster.start('a', { app }).catch(String)).to.include('the app fails');
    expect(decodeStoreNotes(storage.notes).starts).to.deep.equal(history);
  });

  it('counts the starts that have met no peer, until one does', async () => {
    await run();
    await run();
    expect(decodeStoreNotes(storage.notes).unmet).to.equal(2);
    await cluster.start('b');
    await run();
    expect(decodeStoreNotes(storage.notes).unmet).to.equal(0);
  });

  it('counts a start without groups as unmet, since a refusal would not reach it', async () => {
    const { host } = await cluster.start('a');
    await host?.stopGroup('main');
    await cluster.start('b');
    await cluster.clock.settle();
    expect(decodeStoreNotes(storage.notes).unmet).to.equal(1);
  });

  it('opens in format 1', () => {
    const text = new TextEncoder().encode('{"starts":[4503599628419073],"unmet":1,"skipped":0}');
    const stored = Uint8Array.of(222, 107, 24, 160, 1, ...text);
    expect(decodeStoreNotes(stored)).to.deep.equal({ starts: [4503599628419073], unmet: 1, skipped: 0 });
  });

  it('is refused if any byte is damaged or missing', async () => {
    await run();
    const notes = storage.notes ?? new Uint8Array();
    for (let at = 0; at < notes.length; at++) {
      const changed = notes.map((byte, i) => (i === at ? byte ^ 1 : byte));
      for (const damaged of [changed, notes.slice(0, at)])
        expect(() => decodeStoreNotes(damaged)).to.throw(CorruptionError);
    }
    storage.notes = notes.slice(1);
    expect(await cluster.start('a').catch((error: unknown) => error)).to.be.instanceOf(CorruptionError);
  });
});
