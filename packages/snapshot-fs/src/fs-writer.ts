import {
  combineCrc32c,
  copyBytes,
  crc32c,
  InvalidArgumentError,
  RaftError,
  SnapshotStoreError,
  type SavedSnapshot,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { errorCode, failure } from './failures.js';
import { BLOCK_BYTES, checksumOf, readFully, writeFully } from './file-bytes.js';
import { CREATE, type File, type FileSystem } from './file-system.js';
import type { ResourceFiles } from './layout.js';
import { decodeHeader, encodeHeader, HEADER_BYTES } from './resource-header.js';
import { checkSpace } from './space.js';

/** Size of the write buffer. The extra bytes fit the framing of a few 64 KiB chunks. */
const ROOM_BYTES = BLOCK_BYTES + 1024;

/** Bytes between syncs. Regular syncs keep the final sync short and let an interrupted write resume. */
export const CHECKPOINT_BYTES = 8 * 1024 * 1024;

export interface FsWriterSetting {
  readonly fs: FileSystem;
  readonly files: ResourceFiles;
  readonly tag: SnapshotTag;
  readonly reserve: number;
  readonly checkpointBytes: number;
  /** Throws if the store is closed or the signal is aborted. */
  check(): void;
  ended(): void;
}

/** Writes `<name>.partial`, and renames it to `<name>` once all of it is durable. */
export class FsWriter implements SnapshotWriter {
  readonly offset: number;
  readonly #setting: FsWriterSetting;
  readonly #file: File;
  readonly #block = new Uint8Array(ROOM_BYTES);
  #filled = 0;
  /** Checksum of the bytes in `#block`. */
  #blockChecksum = 0;
  /** Count and checksum of the bytes written to the file, excluding those still in `#block`. */
  #written: number;
  #checksum: number;
  #checkpoint: number;
  #state: 'open' | 'busy' | 'failed' | 'committed' | 'ending' = 'open';
  /**
   * A write or sync failed. The kernel may still serve bytes that never reach the disk, so the file must not be
   * resumed.
   */
  #isDoubtful = false;
  #current: Promise<unknown> = Promise.resolve();
  #ending: Promise<void> | undefined;

  private constructor(setting: FsWriterSetting, file: File, written: number, checksum: number) {
    this.#setting = setting;
    this.#file = file;
    this.#written = written;
    this.#checksum = checksum;
    this.#checkpoint = written;
    this.offset = written;
  }

  /** Opens the partial file. Resumes from its last checkpoint if the checksum matches, and otherwise starts over. */
  static async open(setting: FsWriterSetting): Promise<FsWriter> {
    const { fs, files, reserve } = setting;
    await checkSpace(fs, files.directory, reserve, 0);
    const file = await fs.open(files.partial, CREATE);
    try {
      if (!(await file.stat()).isFile()) {
        throw new SnapshotStoreError(`${files.partial} is in the way: it is not a file`, { retryable: false });
      }
      const header = decodeHeader(await readFully(file, HEADER_BYTES, 0));
      if (typeof header !== 'string') {
        const found = await checksumOf(file, header.size, () => setting.check());
        if (found === header.checksum) {
          await file.truncate(HEADER_BYTES + header.size);
          return new FsWriter(setting, file, header.size, header.checksum);
        }
      }
      await file.truncate(0);
      await writeFully(file, encodeHeader({ whole: false, size: 0, checksum: 0 }), 0);
      setting.check();
      return new FsWriter(setting, file, 0, 0);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  write(chunk: Uint8Array, checksum?: number): Promise<void> {
    return this.#exclusively('writing', async () => {
      if (checksum !== undefined && chunk.length <= ROOM_BYTES) {
        if (this.#filled + chunk.length > ROOM_BYTES) await this.#makeRoom();
        this.#add(chunk, checksum);
        return;
      }
      for (let at = 0; at < chunk.length; ) {
        if (this.#filled >= BLOCK_BYTES) await this.#makeRoom();
        const piece = chunk.subarray(at, at + BLOCK_BYTES - this.#filled);
        this.#add(piece, crc32c(piece));
        at += piece.length;
      }
    });
  }

  /** The caller ensures that the bytes fit in `#block`. */
  #add(piece: Uint8Array, checksum: number): void {
    this.#block.set(piece, this.#filled);
    this.#filled += piece.length;
    this.#blockChecksum = combineCrc32c(this.#blockChecksum, checksum, piece.length);
  }

  async #makeRoom(): Promise<void> {
    await this.#flush();
    if (this.#written - this.#checkpoint >= this.#setting.checkpointBytes) await this.#saveProgress();
    this.#setting.check();
  }

  commit(): Promise<SavedSnapshot> {
    return this.#exclusively('committing', async () => {
      const { fs, files, tag } = this.#setting;
      await this.#flush();
      const saved = { tag: copyBytes(tag), size: this.#written, checksum: this.#checksum };
      await writeFully(this.#file, encodeHeader({ whole: true, ...saved }), 0);
      await this.#file.sync();
      await this.#file.close();
      this.#setting.check();
      await fs.rename(files.partial, files.whole);
      await fs.syncDirectory(files.directory);
      this.#state = 'committed';
      this.#setting.ended();
      return saved;
    });
  }

  suspend(): Promise<void> {
    return this.#end(async (isSound) => {
      if (this.#isDoubtful) return this.#remove();
      try {
        if (isSound) {
          await this.#flush();
          await this.#writeHeader();
        }
      } finally {
        await this.#file.close();
      }
    });
  }

  abort(): Promise<void> {
    return this.#end(() => this.#remove());
  }

  async #remove(): Promise<void> {
    await this.#file.close();
    await this.#setting.fs.unlink(this.#setting.files.partial).catch((error: unknown) => {
      if (errorCode(error) !== 'ENOENT') throw error;
    });
  }

  async #flush(): Promise<void> {
    if (this.#filled === 0) return;
    const bytes = this.#block.subarray(0, this.#filled);
    await writeFully(this.#file, bytes, HEADER_BYTES + this.#written);
    this.#checksum = combineCrc32c(this.#checksum, this.#blockChecksum, bytes.length);
    this.#written += bytes.length;
    this.#filled = 0;
    this.#blockChecksum = 0;
  }

  async #saveProgress(): Promise<void> {
    const { fs, files, reserve, checkpointBytes } = this.#setting;
    await this.#file.datasync();
    await this.#writeHeader();
    await checkSpace(fs, files.directory, reserve, checkpointBytes);
  }

  /** No sync: if the header or the data that it covers is lost, a checksum mismatch reveals that. */
  async #writeHeader(): Promise<void> {
    await writeFully(this.#file, encodeHeader({ whole: false, size: this.#written, checksum: this.#checksum }), 0);
    this.#checkpoint = this.#written;
  }

  #exclusively<T>(doing: string, body: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      this.#setting.check();
      if (this.#state !== 'open') throw new InvalidArgumentError(`a writer that is ${this.#state} takes no more calls`);
      this.#state = 'busy';
      try {
        const result = await body();
        if (this.#is('busy')) this.#state = 'open';
        return result;
      } catch (error) {
        if (this.#is('busy')) this.#state = 'failed';
        if (!(error instanceof RaftError)) this.#isDoubtful = true;
        throw failure(error, doing, this.#setting.files.partial);
      }
    };
    const running = run();
    this.#current = running.catch(() => undefined);
    return running;
  }

  /** Ends the writer once, after the call in progress. */
  #end(body: (isSound: boolean) => Promise<void>): Promise<void> {
    if (this.#is('committed')) return Promise.resolve();
    this.#ending ??= this.#current.then(async () => {
      if (this.#is('committed')) return;
      const isSound = this.#state === 'open';
      this.#state = 'ending';
      try {
        await body(isSound);
      } catch (error) {
        throw failure(error, 'ending the writing', this.#setting.files.partial);
      } finally {
        this.#setting.ended();
      }
    });
    return this.#ending;
  }

  /** Reads the state without type narrowing, because another call may have changed it. */
  #is(state: string): boolean {
    return this.#state === state;
  }
}
