import { execFile } from 'node:child_process';
import { truncate, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import type { RaftStorage } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { temporaryFolder } from '../folder.js';
import { A, AB, bootstrapWrite, dump, entries, N1, snapshotAt } from '../sample.js';
import { mountSmallDisk } from '../small-disk.js';
import type { Subject } from './subject.js';

const run = promisify(execFile);
const MIB = 1024 * 1024;

interface FullDiskOptions {
  /** How the storage words ENOSPC. */
  readonly noSpace: string;
  /** Opens a store that writes only its log until the disk is full. Default: as in the other tests. */
  readonly openWithoutFlushes?: Subject['open'];
}

export function describeFullDisk(subject: Subject, { noSpace, openWithoutFlushes }: FullDiskOptions): void {
  describe('a disk that fills up', function () {
    let folder: Awaited<ReturnType<typeof temporaryFolder>>;
    let disk: { unmount(): void } | undefined;
    let directory: string;
    beforeEach(async () => {
      folder = await temporaryFolder();
      directory = path.join(folder.path, 'disk', 'data');
    });
    afterEach(async () => {
      disk?.unmount();
      disk = undefined;
      await folder.remove();
    });

    const open = (options?: { reserveBytes: number }) => subject.open(directory, options);

    /** Appends until a write is refused. */
    async function fill(storage: RaftStorage, from: number): Promise<number> {
      for (let first = from; ; first += 10) {
        try {
          await storage.write([{ group: A, entries: [entries(first, 10, 1, 10_000)] }]);
        } catch (error) {
          expect(error).to.have.property('code', 'STORAGE_FULL');
          return first - 1;
        }
      }
    }

    it('below the reserve, entries are refused and other writes continue', async () => {
      let storage = await open();
      await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
      await storage.write([{ group: A, entries: [entries(1, 30)] }]);
      await storage.close();
      storage = await open({ reserveBytes: Number.MAX_SAFE_INTEGER });
      const before = await dump(storage);
      for (let attempt = 0; attempt < 3; attempt++) {
        const { message, retryable } = await refusal(
          storage.write([{ group: A, entries: [entries(31, 1)] }]),
          'STORAGE_FULL',
        );
        expect(message).to.match(/kept in reserve: free some space/);
        expect(retryable).to.equal(true);
      }
      await refusal(storage.write([bootstrapWrite('new' as never)]), 'STORAGE_FULL');
      await refusal(storage.write([{ group: A, truncateFrom: 20, entries: [entries(20, 1)] }]), 'STORAGE_FULL');
      expect(await dump(storage), 'nothing was written').to.equal(before);

      await storage.write([{ group: A, hardState: { term: 2, votedFor: N1 } }]);
      await storage.write([{ group: A, truncateFrom: 25 }]);
      await storage.write([snapshotAt(A, 20, 1, 15)]);
      await storage.write([{ group: A, compactTo: 18 }]);
      await storage.bind({ cluster: 'ab'.repeat(16) as never, node: N1 });
      await storage.removeGroup(AB);
      await storage.close();
      storage = await open();
      const { groups } = await storage.load();
      expect(
        groups.map(({ group, firstIndex, lastIndex, hardState }) => [group, firstIndex, lastIndex, hardState.term]),
      ).to.deep.equal([[A, 19, 24, 2]]);
      await storage.write([{ group: A, entries: [entries(25, 1)] }]);
      await storage.close();
    });

    it('a check of space sees what other files have just taken', async function () {
      disk = mountSmallDisk(path.dirname(directory), 64) ?? this.skip();
      const storage = await open({ reserveBytes: 8 * MIB });
      await storage.checkSpace(20 * MIB);
      await writeFile(path.join(path.dirname(directory), 'other'), new Uint8Array(40 * MIB));
      await refusal(storage.checkSpace(20 * MIB), 'STORAGE_FULL');
      await storage.close();
    });

    it('space freed by compaction is reused', async function () {
      disk = mountSmallDisk(path.dirname(directory), 64);
      if (disk === undefined) {
        console.log('      skipped: this process may not mount a file system');
        this.skip();
      }
      const storage = await open({ reserveBytes: 24 * MIB });
      await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
      // These entries are mixed with the others, and stay live.
      await storage.write([{ group: AB, entries: [entries(1, 9)] }]);
      let last = await fill(storage, 1);
      await storage.write([{ group: A, hardState: { term: 2, votedFor: N1 } }]);
      const filled = last;
      let compacted = last;
      await storage.write([snapshotAt(A, last, 1, last)]);
      // Write more than the disk holds. Space is reclaimed gradually, so a refused write is retried.
      while (last < 2.5 * filled) {
        try {
          await storage.write([{ group: A, entries: [entries(last + 1, 10, 1, 10_000)] }]);
          last += 10;
        } catch (error) {
          expect(error).to.have.property('code', 'STORAGE_FULL');
          if (last > compacted) await storage.write([snapshotAt(A, last, 1, last)]);
          compacted = last;
        }
      }
      await storage.close();
    });

    it('if the disk is completely full, the store stops, and restarts with all acknowledged writes', async function () {
      disk = mountSmallDisk(path.dirname(directory), 24);
      if (disk === undefined) {
        console.log('      skipped: this process may not mount a file system');
        this.skip();
      }
      const storage = await (openWithoutFlushes?.(directory) ?? open());
      await storage.write([bootstrapWrite(A)]);
      await storage.write([{ group: A, entries: [entries(1, 10, 1, 10_000)] }]);
      // Fill the disk unnoticed: the store checks the free space only about once a second.
      const filler = path.join(path.dirname(directory), 'filler');
      await writeFile(filler, Buffer.alloc(24 * MIB)).catch(() => undefined);
      const last = 10;
      const error = await refusal(
        storage.write([{ group: A, entries: [entries(11, 10, 1, 100_000)] }]),
        'STORAGE_FAILED',
      );
      expect(error.message).to.match(new RegExp(`${noSpace}.*Free some space, then start again`));
      await refusal(storage.write([{ group: A, hardState: { term: 2, votedFor: N1 } }]), 'STORAGE_FAILED');
      await refusal(storage.read(A, 1, 1, 1000), 'STORAGE_FAILED');
      await refusal(storage.load(), 'STORAGE_FAILED');
      await storage.close();
      await refusal(open(), 'STORAGE_FULL');
      await truncate(filler, 0);
      const again = await open();
      const [group] = (await again.load()).groups;
      expect(group?.lastIndex).to.be.oneOf([last, last + 10]);
      expect((await again.read(A, 1, last, 100 * MIB)).lastIndex).to.equal(last);
      await again.close();
    });

    it('a failed write poisons the store, and loses no acknowledged write', async function () {
      if (process.platform === 'win32') this.skip();
      // No file may grow beyond 4 MiB; the signal that would end the process is ignored.
      const script = `trap '' XFSZ; ulimit -f 8192; exec "$0" "$@"`;
      const args = ['-c', script, process.execPath, subject.program, 'limited', directory];
      const { stdout } = await run('sh', args, { timeout: 60_000 });
      const { acknowledged, failure, later } = JSON.parse(stdout) as {
        acknowledged: number;
        failure: string;
        later: string[];
      };
      expect(failure).to.equal('STORAGE_FAILED');
      expect(later).to.deep.equal([
        'STORAGE_FAILED',
        'STORAGE_FAILED',
        'STORAGE_FAILED',
        'STORAGE_FAILED',
        'done',
        'CLOSED',
      ]);
      expect(acknowledged).to.be.above(0);
      const storage = await open();
      const [group] = (await storage.load()).groups;
      expect(group?.lastIndex).to.be.oneOf([acknowledged, acknowledged + 10]);
      expect(group?.hardState).to.deep.equal({ term: 1, votedFor: undefined });
      await storage.close();
    });
  });
}
