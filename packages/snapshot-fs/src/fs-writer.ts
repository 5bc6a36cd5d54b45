import {
  crc32c,
  InvalidArgumentError,
  RaftError,
  SnapshotStoreError,
  type SavedSnapshot,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { combineCrc32c, copyBytes } from '@lolraft/raft-core/internal';
import { errorCode } from '@lolraft/storage-kit';
import { syncHandle } from '@lolraft/storage-kit/internal';
import { failure } from './failures.js';
import { BLOCK_BYTES, checksumOf, readFully, writeFully } from './file-bytes.js';
import { CREATE, type File, type FileSystem } from './file-system.js';
import type { ResourceFiles } from './layout.js';
import { decodeHeader, encodeHeader, HEADER_BYTES } from './resource-header.js';
import { checkSpace } from './space.js';

/** Size of the write buffer. The extra bytes fit the framing of a few 64 KiB chunks. */
const BUFFER_BYTES = BLOCK_BYTES + 1024;

/** Bytes between syncs. Regular syncs keep the final sync short and let an interrupted write resume. */
export const CHECKPOINT_BYTES = 8 * 1024 * 1024;

export interface FsWriterDeps {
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
  readonly #deps: FsWriterDeps;
  readonly #file: File;
  readonly #block = new Uint8Array(BUFFER_BYTES);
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
  #hadIoError = false;
  #current: Promise<unknown> = Promise.resolve();
  #ending: Promise<void> | undefined;

  private constructor(deps: FsWriterDeps, file: File, written: number, checksum: number) {
    this.#deps = deps;
    this.#file = file;
    this.#written = written;
    this.#checksum = checksum;
    this.#checkpoint = written;
    this.offset = written;
  }

  /** Opens the partial file. Resumes from its last checkpoint if the checksum matches, and otherwise starts over. */
  static async open(deps: FsWriterDeps): Promise<FsWriter> {
    const { fs, files, reserve } = deps;
    await checkSpace(fs, files.directory, reserve, 0);
    const file = await fs.open(files.partial, CREATE);
    try {
      if (!(await file.stat()).isFile()) {
        throw new SnapshotStoreError(`${files.partial} is in the way: it is not a file`, { retryable: false });
      }
      const header = decodeHeader(await readFully(file, HEADER_BYTES, 0));
      if (typeof header !== 'string') {
        const found = await checksumOf(file, header.size, () => deps.check());
        if (found === header.checksum) {
          await file.truncate(HEADER_BYTES + header.size);
          return new FsWriter(deps, file, header.size, header.checksum);
        }
      }
      await file.truncate(0);
      await writeFully(file, encodeHeader({ complete: false, size: 0, checksum: 0 }), 0);
      deps.check();
      return new FsWriter(deps, file, 0, 0);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  write(chunk: Uint8Array, checksum?: number): Promise<void> {
    return this.#exclusively('writing', async () => {
      if (checksum !== undefined && chunk.length <= BUFFER_BYTES) {
        if (this.#filled + chunk.length > BUFFER_BYTES) await this.#drainBlock();
        this.#add(chunk, checksum);
        return;
      }
      for (let at = 0; at < chunk.length; ) {
        if (this.#filled >= BLOCK_BYTES) await this.#drainBlock();
        const piece = chunk.subarray(at, at + BLOCK_BYTES - this.#filled);
        this.#add(piece, crc32c(piece));
        at += piece.length;
      }
    });
  }

  /** Appends a piece to `#block`. The caller ensures that it fits. */
  #add(piece: Uint8Array, checksum: number): void {
    this.#block.set(piece, this.#filled);
    this.#filled += piece.length;
    this.#blockChecksum = combineCrc32c(this.#blockChecksum, checksum, piece.length);
  }

  async #drainBlock(): Promise<void> {
    await this.#flush();
    if (this.#written - this.#checkpoint >= this.#deps.checkpointBytes) await this.#saveProgress();
    this.#deps.check();
  }

  commit(): Promise<SavedSnapshot> {
    return this.#exclusively('committing', async () => {
      const { fs, files, tag } = this.#deps;
      await this.#flush();
      const saved = { tag: copyBytes(tag), size: this.#written, checksum: this.#checksum };
      await writeFully(this.#file, encodeHeader({ complete: true, ...saved }), 0);
      await syncHandle(this.#file);
      await this.#file.close();
      this.#deps.check();
      await fs.rename(files.partial, files.committed);
      await fs.syncDirectory(files.directory);
      this.#state = 'committed';
      this.#deps.ended();
      return saved;
    });
  }

  suspend(): Promise<void> {
    return this.#end(async (isHealthy) => {
      if (this.#hadIoError) return this.#remove();
      try {
        if (isHealthy) {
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
    await this.#deps.fs.unlink(this.#deps.files.partial).catch((error: unknown) => {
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
    const { fs, files, reserve, checkpointBytes } = this.#deps;
    await syncHandle(this.#file, 'datasync');
    await this.#writeHeader();
    await checkSpace(fs, files.directory, reserve, checkpointBytes);
  }

  /** Writes the header without a sync: if it or the data that it covers is lost, a checksum mismatch reveals that. */
  async #writeHeader(): Promise<void> {
    await writeFully(this.#file, encodeHeader({ complete: false, size: this.#written, checksum: this.#checksum }), 0);
    this.#checkpoint = this.#written;
  }

  #exclusively<T>(action: string, body: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      this.#deps.check();
      if (this.#state !== 'open') throw new InvalidArgumentError(`a writer that is ${this.#state} takes no more calls`);
      this.#state = 'busy';
      try {
        const result = await body();
        if (this.#is('busy')) this.#state = 'open';
        return result;
      } catch (error) {
        if (this.#is('busy')) this.#state = 'failed';
        if (!(error instanceof RaftError)) this.#hadIoError = true;
        throw failure(error, action, this.#deps.files.partial);
      }
    };
    // A call that is refused must not replace the one in progress, for which `abort` waits.
    const isBusy = this.#is('busy');
    const running = run();
    if (!isBusy) this.#current = running.catch(() => undefined);
    return running;
  }

  /** Ends the writer once, after the call in progress. */
  #end(body: (isHealthy: boolean) => Promise<void>): Promise<void> {
    if (this.#is('committed')) return Promise.resolve();
    this.#ending ??= this.#current.then(async () => {
      if (this.#is('committed')) return;
      const isHealthy = this.#state === 'open';
      this.#state = 'ending';
      try {
        await body(isHealthy);
      } catch (error) {
        throw failure(error, 'closing the writer', this.#deps.files.partial);
      } finally {
        this.#deps.ended();
      }
    });
    return this.#ending;
  }

  /** Reads the state without type narrowing, because another call may have changed it. */
  #is(state: string): boolean {
    return this.#state === state;
  }
}
