import { groupId, type RaftStorage } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { temporaryFolder } from '../folder.js';
import { A, AB, bootstrapWrite, dump, entries, snapshotAt } from '../sample.js';
import { filesWith } from '../search.js';
import type { Subject } from './subject.js';

export function describeErasure(subject: Pick<Subject, 'open'>): void {
  describe('eraseCompacted', function () {
    this.timeout(60_000);
    let folder: Awaited<ReturnType<typeof temporaryFolder>>;
    let storage: RaftStorage;
    beforeEach(async () => {
      folder = await temporaryFolder();
      storage = await subject.open(folder.path);
    });
    afterEach(async () => {
      await storage.close();
      await folder.remove();
    });
    const isOnDisk = (index: number, term: number): boolean =>
      filesWith(folder.path, Buffer.alloc(30, index * 7 + term)).length > 0;
    async function reopen(): Promise<void> {
      const before = await dump(storage);
      await storage.close();
      storage = await subject.open(folder.path);
      expect(await dump(storage)).to.equal(before);
    }

    for (const reopens of [false, true])
      it(`erases compacted, truncated and removed entries${reopens ? ' of an earlier start' : ''}`, async () => {
        const removed = groupId('removed');
        const groups = [A, AB, removed];
        await storage.write(groups.map((group) => bootstrapWrite(group, 3)));
        await storage.write(groups.map((group, i) => ({ group, entries: [entries(1, 6, i + 1)] })));
        if (reopens) await reopen();
        await storage.write([snapshotAt(A, 3, 1, 3), { group: AB, truncateFrom: 6 }]);
        await storage.removeGroup(removed);
        const found = (): boolean[] => [isOnDisk(3, 1), isOnDisk(6, 2), isOnDisk(1, 3)];
        const before = await dump(storage);
        expect(found()).to.deep.equal([true, true, true]);
        await storage.eraseCompacted?.((step) => step());
        expect(found()).to.deep.equal([false, false, false]);
        expect(await dump(storage)).to.equal(before);
        await reopen();
      });

    it('keeps the writes that arrive meanwhile', async () => {
      await storage.write([bootstrapWrite(A), bootstrapWrite(AB, 2)]);
      for (let i = 1; i <= 20; i++) await storage.write([{ group: A, entries: [entries(i, 1, 1, 20_000)] }]);
      await storage.write([snapshotAt(A, 2, 1, 2)]);
      let queue = Promise.resolve();
      const exclusively = (step: () => Promise<void>): Promise<void> => (queue = queue.then(step));
      const erasing = storage.eraseCompacted?.(exclusively);
      for (let i = 1; i <= 20; i++)
        await exclusively(() => storage.write([{ group: AB, entries: [entries(i, 1, 2)] }]));
      await erasing;
      expect(isOnDisk(2, 1)).to.equal(false);
      await reopen();
      expect((await storage.load()).groups.map(({ lastIndex }) => lastIndex)).to.deep.equal([20, 20]);
    });
  });
}
