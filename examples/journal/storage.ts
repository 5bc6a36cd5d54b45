// A custom storage: one journal file, which is replayed at startup. It is never compacted, so use it only to learn.
import { randomInt } from 'node:crypto';
import { open, type FileHandle } from 'node:fs/promises';
import { deserialize, serialize } from 'node:v8';
import { crc32c, CorruptionError, EntryBatch, StorageFailedError } from '@lolraft/raft-core';
import type { GroupId, GroupWrite, RaftStorage, StoreIdentity } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';

type StoredWrite = Omit<GroupWrite, 'entries'> & { entries?: { firstIndex: number; bytes: Uint8Array }[] | undefined };
type Step = { id: number[] } | { bind: StoreIdentity } | { remove: GroupId } | { write: StoredWrite[] };

export class JournalStorage implements RaftStorage {
  readonly capabilities = { durable: true };
  /** Validates writes, and serves reads. */
  #memory = new MemoryStorage();
  readonly #file: FileHandle;
  #failure: StorageFailedError | undefined;
  #running: Promise<void> | undefined;

  private constructor(file: FileHandle) {
    this.#file = file;
  }

  static async open(name: string): Promise<JournalStorage> {
    const storage = new JournalStorage(await open(name, 'a+'));
    const bytes = await storage.#file.readFile();
    let at = 0;
    while (at + 8 <= bytes.length) {
      const [length, sum] = [bytes.readUInt32LE(at), bytes.readUInt32LE(at + 4)];
      const step = bytes.subarray(at + 8, at + 8 + length);
      // A torn last record was never acknowledged. Any other damaged record was.
      if (step.length < length) break;
      if (crc32c(step) !== sum) throw new CorruptionError(`${name} is damaged at byte ${at}`);
      await storage.#take(deserialize(step) as Step);
      at += 8 + length;
    }
    await storage.#file.truncate(at);
    if (at === 0) await storage.#do({ id: Array.from({ length: 32 }, () => randomInt(2 ** 32) / 2 ** 32) });
    return storage;
  }

  async #take(step: Step): Promise<void> {
    if ('id' in step) {
      let next = 0;
      this.#memory = new MemoryStorage({ random: () => step.id[next++ % step.id.length] ?? 0 });
    } else if ('bind' in step) await this.#memory.bind(step.bind);
    else if ('remove' in step) await this.#memory.removeGroup(step.remove);
    else
      await this.#memory.write(
        step.write.map(({ entries, ...rest }) => ({
          ...rest,
          ...(entries && { entries: entries.map(({ firstIndex, bytes }) => EntryBatch.decode(firstIndex, bytes)) }),
        })),
      );
  }

  /** Validates a step in memory before it is written, and resolves only after the write. */
  async #write(step: Step): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    await this.#take(step);
    const bytes = serialize(step);
    const head = Buffer.from(new Uint32Array([bytes.length, crc32c(bytes)]).buffer);
    try {
      await this.#file.appendFile(Buffer.concat([head, bytes]));
      await this.#file.datasync();
    } catch (error) {
      throw (this.#failure = new StorageFailedError('the journal cannot be written', error));
    }
  }

  #do = (step: Step) => (this.#running = this.#write(step));

  load = () => this.#memory.load();
  read: RaftStorage['read'] = (...range) => this.#memory.read(...range);
  bind = (bind: StoreIdentity) => this.#do({ bind });
  removeGroup = (remove: GroupId) => this.#do({ remove });
  write = (writes: readonly GroupWrite[]) =>
    this.#do({
      write: writes.map((write) => ({
        ...write,
        entries: write.entries?.map(({ firstIndex, bytes }) => ({ firstIndex, bytes })),
      })),
    });
  close = async () => {
    await this.#memory.close();
    await Promise.allSettled([this.#running]);
    await this.#file.close();
  };
}
