import { type GroupId, groupId } from '@lolraft/raft-core';
import { encodeResource, type ResourceHeader } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';
import { GroupLister } from '../src/archive/group-lister.js';
import {
  findLists,
  type ListedState,
  newGroupBackup,
  newListPart,
  pruneLists,
  putList,
} from '../src/archive/group-parts.js';
import { groupsAt } from '../src/archive/group-restore.js';
import type { RestoreTarget } from '../src/archive/options.js';
import { newBackup } from '../src/archive/parts.js';
import { UnorderedArchive } from './support/archive.js';

const history = `${'a'.repeat(32)}-0`;
const { signal } = new AbortController();
const stampAt = (index: number) => ({ index, date: index, tag: '0'.repeat(8) });

describe('the lists of groups in an archive', () => {
  let archive: UnorderedArchive;
  beforeEach(() => void (archive = new UnorderedArchive()));

  async function list(index: number, term: number, states: Record<string, ListedState>, isComplete = true) {
    const part = newListPart(history, stampAt(index), term);
    const groups = new Map(Object.entries(states).map(([id, state]) => [groupId(id), { state, since: 0 }]));
    await putList(archive, part, { isComplete, groups });
    return part.name;
  }

  async function save(index: number, id: string, group = id): Promise<void> {
    const voters = [{ id: 'n1', address: 'ws://n1:1', store: 'b'.repeat(32) }];
    const configuration = { voters, outgoing: [], learners: [], clusterVersion: 1 };
    const header = { cluster: 'a'.repeat(32), group, index: 1, term: 1, time: 1, configurationIndex: 1, configuration };
    const bytes = encodeResource(header as unknown as ResourceHeader, [], []);
    await archive.put(newGroupBackup(history, groupId(id), stampAt(index), 1).name, bytes);
  }

  async function restore(index: number, term: number, target: RestoreTarget = {}) {
    const hasEntry = (entry: { index: number }) => Promise.resolve(entry.index <= index);
    const options = { warn: () => undefined, onProgress: () => undefined };
    const groups = await groupsAt(archive, { history, index, term, hasEntry }, target, options);
    return { ...groups, saved: [...(groups?.saved.keys() ?? [])] };
  }

  it('prove a restore, and name each group without a backup of its own', async () => {
    await list(2, 1, { anna: 'stored', absent: 'stored', swapped: 'stored', gone: 'ended', failed: 'unused' });
    await Promise.all([save(3, 'anna'), save(3, 'gone'), save(3, 'swapped', 'anna')]);
    const expected = { saved: ['anna'], ended: ['gone'], missing: ['absent', 'swapped'], doubt: undefined };
    expect(await restore(3, 1)).to.deep.equal(expected);
  });

  it('vouch for a later term only if the next list is the same', async () => {
    await list(2, 1, { gone: 'ended' });
    expect((await restore(5, 2)).doubt).to.include('has not saved the groups');
    await list(9, 3, { gone: 'ended' });
    expect((await restore(5, 2, { before: 6 })).doubt).to.equal(undefined);
    await list(8, 3, { gone: 'ended', late: 'stored' });
    expect((await restore(5, 2, { before: 6 })).doubt).to.include('has not saved the groups');
  });

  it('show a lost end of the log, but allow a crash after the first list of a term', async () => {
    await list(2, 1, {});
    await list(3, 2, {});
    expect((await restore(2, 1)).doubt).to.equal(undefined);
    await list(4, 2, { anna: 'stored' });
    const { missing, doubt } = await restore(2, 1);
    expect([missing, doubt?.includes('the end of the log')]).to.deep.equal([['anna'], true]);
  });

  it('prove nothing if the last is incomplete, damaged or lost', async () => {
    await list(1, 1, { gone: 'ended' }, false);
    expect((await restore(1, 1)).doubt).to.include('had not completed');
    await list(2, 1, { gone: 'ended' });
    const last = await list(3, 1, { gone: 'ended', anna: 'stored' });
    await save(4, 'anna');
    for (const harm of [() => archive.objects.get(last)?.fill(0, 20, 24), () => archive.objects.delete(last)]) {
      harm();
      const { saved, ended, doubt } = await restore(4, 1);
      expect([saved, ended, doubt?.includes('no intact list')]).to.deep.equal([['anna'], ['gone'], true]);
    }
  });

  it('prove nothing if the log is newer than the last one that is left', async () => {
    await list(2, 1, { gone: 'stored' });
    await save(3, 'gone');
    archive.objects.delete(await list(4, 1, { gone: 'ended', young: 'stored' }));
    expect((await restore(5, 1)).doubt).to.include('no intact list');
    expect((await restore(3, 1, { before: 4 })).doubt).to.equal(undefined);
  });

  it('are pruned up to the one that the oldest backup needs', async () => {
    for (const index of [1, 2, 4, 6]) await list(index, 1, {});
    await pruneLists(archive, newBackup({ history, index: 5, date: 5, size: 1, version: '0' }), signal);
    expect((await findLists(archive, history)).map(({ index }) => index)).to.deep.equal([6, 4]);
  });

  it('are written for a new term and for changes, from the previous one and the names of the node', async () => {
    await list(1, 1, { gone: 'ended', elsewhere: 'stored', failed: 'unused' });
    const names = new Map<GroupId, string>();
    const source = { client: () => undefined, names: () => Promise.resolve(names) };
    const lister = new GroupLister(archive, source, history, 2);
    const store = () => lister.store(() => Promise.resolve({ index: 2, term: 2, time: 1 }), signal);
    await store();
    await store();
    expect(await findLists(archive, history)).to.have.length(2);
    names.set(groupId('young'), '').set(groupId('elsewhere'), 'deleted');
    await store();
    const expected = { saved: [], ended: ['elsewhere', 'gone'], missing: ['young'], doubt: undefined };
    expect(await restore(2, 2)).to.deep.equal(expected);
  });
});
