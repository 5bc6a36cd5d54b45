import { randomBytes } from 'node:crypto';
import { getEventListeners } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { AbortedError, type Archive, SnapshotNotFoundError } from '@lolraft/raft-core';
import { expect } from 'chai';

const MIB = 1024 * 1024;

export const failureOf = (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => expect.fail('the call has succeeded'),
    (error: unknown) => error,
  );

export async function namesIn(archive: Archive, folder: string, signal?: AbortSignal): Promise<string[]> {
  const names: string[] = [];
  for await (const name of archive.list(folder, signal)) names.push(name);
  return names;
}

/** Calls each method of an archive on the object `a/b`, and returns the errors. */
export async function failuresOf(archive: Archive, signal?: AbortSignal): Promise<unknown[]> {
  return [
    await failureOf(archive.put('a/b', [Buffer.from('other')], signal)),
    await failureOf(buffer(archive.get('a/b', signal))),
    await failureOf(namesIn(archive, 'a/', signal)),
    await failureOf(archive.delete('a/b', signal)),
  ];
}

/** Yields all chunks in one buffer, as a caller may. */
function* inOneBuffer(bytes: Buffer): Generator<Uint8Array, void> {
  const chunk = Buffer.alloc(MIB - 7);
  for (let at = 0; at < bytes.length; at += chunk.length) yield chunk.subarray(0, bytes.copy(chunk, 0, at));
}

export interface ArchiveSubject {
  /** A new, empty archive. */
  create(): Archive;
  /** Resolves when nothing is left of the unfinished writes of this archive. */
  expectNoLeftovers(archive: Archive): Promise<void>;
}

/** The contract of the port `Archive`. */
export function describeArchive(subject: ArchiveSubject): void {
  describe('the contract of an archive', () => {
    /** Three parts of an upload to S3, and two syncs of a file. */
    const large = randomBytes(10 * MIB + 1);
    let archive: Archive;
    const read = (name: string): Promise<Buffer> => buffer(archive.get(name));
    beforeEach(() => void (archive = subject.create()));
    afterEach(() => archive.close?.());

    it('returns the bytes that it has stored, also if the caller reuses a chunk', async () => {
      for (const size of [0, 1, 5 * MIB, large.length]) {
        const bytes = large.subarray(0, size);
        await archive.put(`a/b/${size}`, inOneBuffer(bytes));
        expect((await read(`a/b/${size}`)).equals(bytes), `${size} bytes`).to.equal(true);
      }
      await subject.expectNoLeftovers(archive);
    });

    it('keeps one complete object if a name is stored again, or twice at once', async () => {
      // Two nodes that store one name at once store the same number of bytes.
      const versions = [large.subarray(1, 9), large.subarray(2, 10), large.subarray(0, 5 * MIB + 1)];
      await Promise.all(versions.slice(0, 2).map((bytes) => archive.put('a/b', [bytes])));
      for (const next of [versions.slice(2), []]) {
        const stored = await read('a/b');
        expect(versions.some((bytes) => bytes.equals(stored))).to.equal(true);
        if (next.length > 0) await archive.put('a/b', next);
      }
      expect(await namesIn(archive, 'a/')).to.deep.equal(['a/b']);
      await subject.expectNoLeftovers(archive);
    });

    it('lists the names below a folder, and no others', async () => {
      expect(await namesIn(archive, 'a/')).to.deep.equal([]);
      const names = ['a/10', 'a/9', 'a/D', 'a/b-1/x', 'a/b/c/x', 'a/b/x', 'a/b0', 'a/c'];
      for (const name of [...names.toReversed(), 'a-1/x', 'ab/x']) await archive.put(name, []);
      expect(await namesIn(archive, 'a/')).to.have.members(names);
      expect(await namesIn(archive, 'a/b/')).to.have.members(['a/b/c/x', 'a/b/x']);
      expect(await namesIn(archive, 'b/')).to.deep.equal([]);
    });

    it('reports a missing object to a reader, and not to a deletion', async () => {
      expect(await failureOf(read('a/b'))).to.be.instanceOf(SnapshotNotFoundError);
      await archive.delete('a/b');
      for (const name of ['a/b', 'a/bc']) await archive.put(name, []);
      await archive.delete('a/b');
      expect(await failureOf(read('a/b'))).to.be.instanceOf(SnapshotNotFoundError);
      expect(await namesIn(archive, 'a/')).to.deep.equal(['a/bc']);
    });

    for (const cause of ['its source fails', 'it is aborted'])
      it(`shows nothing of a write before its end, and keeps nothing if ${cause}`, async () => {
        const controller = new AbortController();
        const broken = new Error('the source has failed');
        async function* source(): AsyncGenerator<Uint8Array, void> {
          yield large;
          expect(await namesIn(archive, 'a/')).to.deep.equal([]);
          if (cause === 'its source fails') throw broken;
          controller.abort();
        }
        const error = await failureOf(archive.put('a/b', source(), controller.signal));
        if (cause === 'its source fails') expect(error).to.equal(broken);
        else expect(error).to.be.instanceOf(AbortedError);
        await subject.expectNoLeftovers(archive);
        expect(await namesIn(archive, 'a/')).to.deep.equal([]);
      });

    it('ends a read that is aborted, and begins no call after that', async () => {
      const controller = new AbortController();
      const { signal } = controller;
      await archive.put('a/b', [large.subarray(0, 3 * MIB)], signal);
      expect(await namesIn(archive, 'a/', signal)).to.have.length(1);
      for await (const _ of archive.get('a/b', signal)) break;
      expect(getEventListeners(signal, 'abort')).to.deep.equal([]);

      const reader = archive.get('a/b', signal)[Symbol.asyncIterator]();
      await reader.next();
      controller.abort();
      for (const error of [await failureOf(reader.next()), ...(await failuresOf(archive, signal))])
        expect(error).to.be.instanceOf(AbortedError);
      expect(await read('a/b')).to.have.length(3 * MIB);
    });
  });
}
