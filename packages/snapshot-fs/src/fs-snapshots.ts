import path from 'node:path';
import {
  AbortedError,
  ClosedError,
  InvalidArgumentError,
  parseSnapshotTag,
  sameSnapshotOwner,
  SnapshotExistsError,
  SnapshotNotFoundError,
  snapshotOwnerPath,
  snapshotTag,
  type ListedSnapshot,
  type OpenOptions,
  type SnapshotName,
  type SnapshotOwner,
  type SnapshotStore,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { kindOfTag, checkOptionNames } from '@lolraft/raft-core/internal';
import { errorCode } from '@lolraft/storage-kit';
import { lacksHardLinks } from '@lolraft/storage-kit/internal';
import { failure } from './failures.js';
import { nodeFileSystem, type File, type FileSystem } from './file-system.js';
import { openResource, readResource } from './fs-reader.js';
import { CHECKPOINT_BYTES, FsWriter } from './fs-writer.js';
import { Layout, parseResourceFile, type ResourceFiles } from './layout.js';
import { HEADER_BYTES } from './resource-header.js';

export interface FsSnapshotsOptions {
  /**
   * If all nodes mount the same folder, set this to the same name on each. Followers then read the leader's snapshots
   * from the folder instead of through the leader. Other nodes must see a renamed file before `rename` returns, as on
   * NFS. Default: none.
   */
  readonly shared?: string;
  /**
   * Bytes to leave free on the disk, because a snapshot can wait and a log cannot. With less, writers get
   * `StorageFullError`. A checkpoint frees space, so it may use three quarters of the reserve. Default: 256 MiB.
   */
  readonly reserveBytes?: number;
}

const DEFAULT_RESERVE = 256 * 1024 * 1024;
/** The fraction of the reserve that an app's checkpoint leaves free. A full disk needs it to free space. */
const CHECKPOINT_RESERVE = 1 / 4;

/** Stores snapshots as files in a folder. The constructor does no I/O. The folder is created on first use. */
export class FsSnapshots implements SnapshotStore {
  readonly realm: string | undefined;
  readonly #fs: FileSystem;
  readonly #layout: Layout;
  readonly #reserve: number;
  readonly #checkpointBytes: number;
  /** Files that this store is writing, by name. */
  readonly #creating = new Set<string>();
  readonly #writers = new Set<FsWriter>();
  readonly #reading = new Set<File>();
  readonly #running = new Set<Promise<unknown>>();
  #closing: Promise<void> | undefined;

  /**
   * The last two arguments are for tests.
   * @throws {InvalidArgumentError} if an option is unknown or invalid.
   */
  constructor(
    folder: string,
    options: FsSnapshotsOptions = {},
    fs: FileSystem = nodeFileSystem,
    checkpointBytes = CHECKPOINT_BYTES,
  ) {
    checkOptionNames('FsSnapshots', options, { shared: true, reserveBytes: true });
    const { shared, reserveBytes = DEFAULT_RESERVE } = options;
    if (folder === '') throw new InvalidArgumentError('the snapshot folder path is empty');
    if (shared === '') throw new InvalidArgumentError('the name of a shared folder is empty');
    if (!Number.isSafeInteger(reserveBytes) || reserveBytes < 0) {
      throw new InvalidArgumentError(`reserveBytes ${reserveBytes} is not a number of bytes`);
    }
    this.realm = shared === undefined ? undefined : `fs:${shared}`;
    this.#reserve = reserveBytes;
    this.#fs = fs;
    this.#checkpointBytes = checkpointBytes;
    this.#layout = new Layout(folder, fs);
  }

  create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
    return this.#run('creating', signal, () => this.#create(owner, name, signal));
  }

  /** @internal */
  locate(tag: SnapshotTag): string | undefined {
    const named = parseSnapshotTag(tag);
    const file = named && this.#layout.files(named.owner, named.name).committed;
    return file && `the file ${file}, without its header ("tail -c +${HEADER_BYTES + 1} FILE > backup.lol")`;
  }

  async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
    const { signal } = options;
    const resource = await this.#run('opening', signal, async () => {
      const files = await this.#find(tag);
      const opened = await openResource(this.#fs, files.committed);
      this.#reading.add(opened.file);
      return { ...opened, path: files.committed };
    });
    try {
      yield* readResource(resource, resource.path, options, () => this.#check(signal));
    } finally {
      this.#reading.delete(resource.file);
      await resource.file.close();
    }
  }

  adopt(owner: SnapshotOwner, name: SnapshotName, source: SnapshotTag, signal?: AbortSignal): Promise<SnapshotTag> {
    return this.#run('adopting', signal, async () => {
      const tag = snapshotTag(owner, name);
      const files = this.#layout.files(owner, name);
      const from = await this.#find(source);
      const { file } = await openResource(this.#fs, from.committed);
      await file.close();
      const isLinked = await this.#claimName(owner, files, () => {
        this.#check(signal);
        return this.#link(from, files);
      });
      this.#creating.delete(files.committed);
      if (!isLinked) await this.#copy(owner, name, source, signal);
      return tag;
    });
  }

  delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
    return this.#run('deleting', undefined, async () => {
      const parsed = parseSnapshotTag(tag);
      if (parsed === undefined || !sameSnapshotOwner(parsed.owner, owner)) {
        throw new InvalidArgumentError(`the snapshot to delete does not belong to ${snapshotOwnerPath(owner)}`);
      }
      const files = this.#layout.files(owner, parsed.name);
      if (this.#creating.has(files.committed)) throw new InvalidArgumentError(`${files.committed} is being written`);
      if (!(await this.#layout.exists(owner))) return;
      // No sync: a file that reappears after a power loss is listed and deleted again.
      await this.#unlink(files.partial);
      await this.#unlink(files.committed);
    });
  }

  async *list(owner: SnapshotOwner): AsyncGenerator<ListedSnapshot> {
    const listed = await this.#run('listing', undefined, () => this.#list(owner));
    for (const each of listed) {
      this.#check();
      yield each;
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    await Promise.allSettled(this.#running);
    const ends = [
      ...[...this.#reading].map((file) => file.close()),
      ...[...this.#writers].map((writer) => writer.suspend()),
    ];
    const failed = (await Promise.allSettled(ends)).find((end) => end.status === 'rejected');
    if (failed !== undefined) throw failure(failed.reason, 'closing', this.#layout.root);
  }

  async #create(owner: SnapshotOwner, name: SnapshotName, signal: AbortSignal | undefined): Promise<FsWriter> {
    const tag = snapshotTag(owner, name);
    const files = this.#layout.files(owner, name);
    const check = (): void => this.#check(signal);
    return this.#claimName(owner, files, async () => {
      const writer: FsWriter = await FsWriter.open({
        fs: this.#fs,
        files,
        tag,
        reserve: this.#reserve * (kindOfTag(tag) === 'checkpoint' ? CHECKPOINT_RESERVE : 1),
        checkpointBytes: this.#checkpointBytes,
        check,
        ended: () => {
          this.#creating.delete(files.committed);
          this.#writers.delete(writer);
        },
      });
      this.#writers.add(writer);
      return writer;
    });
  }

  /**
   * Claims an unused name by adding it to `#creating`, and runs `body`. Releases the name if `body` fails.
   * @throws {SnapshotExistsError}
   */
  async #claimName<T>(owner: SnapshotOwner, { committed }: ResourceFiles, body: () => Promise<T>): Promise<T> {
    if (this.#creating.has(committed)) throw new SnapshotExistsError(`snapshot ${committed} is being written`);
    this.#creating.add(committed);
    try {
      await this.#layout.make(owner);
      if ((await this.#sizeOf(committed)) !== undefined)
        throw new SnapshotExistsError(`snapshot ${committed} already exists`);
      return await body();
    } catch (error) {
      this.#creating.delete(committed);
      throw error;
    }
  }

  /**
   * Hard-links a snapshot, which is safe because snapshots are immutable. Returns false if the file system cannot link
   * it.
   * @throws {SnapshotNotFoundError}
   */
  async #link(from: ResourceFiles, to: ResourceFiles): Promise<boolean> {
    try {
      await this.#fs.link(from.committed, to.committed);
    } catch (error) {
      const code = errorCode(error) ?? '';
      if (lacksHardLinks(error) || code === 'EXDEV' || code === 'EMLINK') return false;
      if (code === 'ENOENT') throw new SnapshotNotFoundError(`there is no snapshot ${from.committed}`);
      if (code === 'EEXIST') throw new SnapshotExistsError(`snapshot ${to.committed} already exists`);
      throw error;
    }
    await this.#fs.syncDirectory(to.directory);
    await this.#unlink(to.partial);
    return true;
  }

  async #copy(owner: SnapshotOwner, name: SnapshotName, source: SnapshotTag, signal?: AbortSignal): Promise<void> {
    const writer = await this.#create(owner, name, signal);
    try {
      const options = { from: writer.offset, ...(signal === undefined ? {} : { signal }) };
      for await (const chunk of this.open(source, options)) await writer.write(chunk);
      await writer.commit();
    } catch (error) {
      await writer.abort();
      throw error;
    }
  }

  /** Resolves a tag to its files, and checks that their directory exists and is not behind a symbolic link. */
  async #find(tag: SnapshotTag): Promise<ResourceFiles> {
    const parsed = parseSnapshotTag(tag);
    if (parsed === undefined) throw new SnapshotNotFoundError('no snapshot has such a tag');
    const files = this.#layout.files(parsed.owner, parsed.name);
    if (!(await this.#layout.exists(parsed.owner)))
      throw new SnapshotNotFoundError(`there is no snapshot ${files.committed}`);
    return files;
  }

  async #list(owner: SnapshotOwner): Promise<ListedSnapshot[]> {
    const directory = this.#layout.directory(owner);
    if (!(await this.#layout.exists(owner))) return [];
    const listed = new Map<string, ListedSnapshot>();
    for (const file of await this.#fs.readdir(directory)) {
      const found = parseResourceFile(file);
      if (found === undefined) continue;
      const size = await this.#sizeOf(path.join(directory, file));
      const { committed } = this.#layout.files(owner, found.name);
      // A snapshot that has both files counts as committed. Deleting it deletes both.
      if (size === undefined || (found.partial && listed.has(committed))) continue;
      listed.set(committed, {
        tag: snapshotTag(owner, found.name),
        size: Math.max(0, size - HEADER_BYTES),
        partial: found.partial,
      });
    }
    return [...listed.values()];
  }

  /** The size of a file, or undefined if there is no such regular file. */
  async #sizeOf(file: string): Promise<number | undefined> {
    try {
      const stats = await this.#fs.lstat(file);
      return stats.isFile() ? stats.size : undefined;
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return undefined;
      throw error;
    }
  }

  async #unlink(file: string): Promise<void> {
    await this.#fs.unlink(file).catch((error: unknown) => {
      if (errorCode(error) !== 'ENOENT') throw error;
    });
  }

  #check(signal?: AbortSignal): void {
    if (this.#closing !== undefined) throw new ClosedError('the snapshot store');
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
  }

  /** Runs an operation and tracks it, so that `close` waits for it. */
  #run<T>(action: string, signal: AbortSignal | undefined, body: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      this.#check(signal);
      try {
        return await body();
      } catch (error) {
        throw failure(error, action, this.#layout.root);
      }
    };
    const running = run();
    const done = (): void => void this.#running.delete(tracked);
    const tracked: Promise<void> = running.then(done, done);
    this.#running.add(tracked);
    return running;
  }
}
