import { expect } from 'chai';
import { describe, it } from 'mocha';
import { PeerStarts } from '../../src/consensus/peer-starts.js';
import { Random } from '../../src/consensus/random.js';
import { BLANK_CONFIGURATION } from '../../src/model/configuration.js';
import { clusterId, groupId, nodeId, storeId } from '../../src/model/ids.js';
import { NO_NOTES } from '../../src/model/notes.js';
import { beginGroup } from '../../src/node/group-founding.js';
import { recordStart } from '../../src/node/start-history.js';
import type { RaftStorage, StoredGroup, StoredState } from '../../src/ports/storage.js';
import { ManualClock } from '../support/manual-clock.js';
import { SumApp } from '../support/sum-app.js';

const STORE = storeId('d'.repeat(32));
const UNUSED: StoredState = { store: STORE, identity: undefined, groups: [], removed: [], opened: 0 };
// The state that `recordStart` returns has all that it writes.
const STORAGE = { write: async () => undefined } as unknown as RaftStorage;
const random = new Random(1);

/** A start of a host. With `group`, it creates that group before it listens. */
async function start(before: StoredState, group?: string) {
  const opened = { ...before, opened: (before.opened ?? 0) + 1 };
  const { stored, start, shown } = await recordStart(STORAGE, opened, group !== undefined, () => random.between(0, 1));
  const groups: StoredGroup[] = [...stored.groups];
  if (group !== undefined) {
    const owner = { cluster: clusterId('c'.repeat(32)), group: groupId(group), node: nodeId('a'), store: STORE };
    const ports = { clock: new ManualClock(), snapshots: undefined };
    groups.push((await beginGroup(owner, BLANK_CONFIGURATION, { app: new SumApp() }, ports, start.history)).stored);
  }
  return { stored: { ...stored, groups }, incarnation: start.incarnation, shown };
}

type Started = Awaited<ReturnType<typeof start>>;

function isRefused(now: Started, met: Started): boolean {
  const peer = new PeerStarts(NO_NOTES);
  peer.note(STORE, met.incarnation, met.shown);
  return peer.isOldCopy(STORE, now.incarnation, now.shown);
}

const openedOften = (stored: StoredState): StoredState => ({ ...stored, opened: 100 });

describe('the history that a start shows (rule 22)', () => {
  it('gives away a copy from before the first group, however often it was opened', async () => {
    const first = await start(UNUSED, 'main');
    expect(isRefused(await start(openedOften(UNUSED)), first), 'without groups').to.equal(true);
    expect(isRefused(await start(openedOften(UNUSED), 'main'), first), 'with its own group').to.equal(true);
  });

  it('gives away such a copy of a host that creates its groups while it runs, once one of them has spoken', async () => {
    const first = await start(UNUSED);
    const copy = await start(openedOften(UNUSED));
    const peer = new PeerStarts(NO_NOTES);
    peer.note(STORE, first.incarnation, first.shown);
    expect([peer.heard(STORE), peer.heard(STORE)], 'the notes are written once').to.deep.equal([true, false]);
    expect(peer.isOldCopy(STORE, copy.incarnation, copy.shown)).to.equal(true);
    expect(peer.isOldCopy(STORE, first.incarnation, first.shown), 'the original connects again').to.equal(false);
  });

  it('gives away a copy of an older build that has removed a group', async () => {
    const groups = (await start(UNUSED, 'main')).stored.groups.map(({ notes: _notes, ...group }) => group);
    const old = { ...UNUSED, groups, removed: [groupId('other')] };
    expect(isRefused(await start(openedOften(old)), await start(old))).to.equal(true);
  });

  it('lets the original pass after its first run, with groups or without', async () => {
    for (const group of ['main', undefined]) {
      const first = await start(UNUSED, group);
      expect(isRefused(await start(first.stored), first), String(group)).to.equal(false);
    }
  });

  it('lets the original pass after it has removed its last group, also if the storage forgets removals', async () => {
    const first = await start(UNUSED, 'main');
    const { removed: _removed, ...forgetful } = { ...first.stored, groups: [] };
    for (const emptied of [{ ...forgetful, removed: [groupId('main')] }, forgetful])
      for (const group of ['other', undefined]) {
        const next = await start(emptied, group);
        expect([isRefused(next, first), isRefused(await start(next.stored), first)]).to.deep.equal([false, false]);
      }
  });
});
