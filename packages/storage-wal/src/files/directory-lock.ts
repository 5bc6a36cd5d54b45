import { randomBytes } from 'node:crypto';
import { constants } from 'node:fs';
import {
  type FileHandle,
  lstat,
  mkdir,
  mkdtemp,
  open,
  readdir,
  rename,
  rm,
  rmdir,
  symlink,
  unlink,
} from 'node:fs/promises';
import { createConnection, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { StorageFailedError, StorageLockedError } from '@lolraft/raft-core';
import { errorCode, isOutOfDescriptors } from '@lolraft/storage-kit';
import { inUseError } from '@lolraft/storage-kit/internal';
import { canReach, mountOf } from './mount.js';

/** The directory's file system does not support sockets, so this storage cannot lock it. */
export class NoSocketsError extends StorageFailedError {}

/** The socket of a running holder was removed. */
export class LockRemovedError extends Error {
  constructor(folder: string) {
    super(`its lock in ${folder} was removed`);
  }
}

/** Errors from a file system that supports files but not sockets. */
const NO_SOCKETS: ReadonlySet<string> = new Set(['EPERM', 'EACCES', 'EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS']);
/** The longest socket path, in bytes, that every system accepts. */
const MAX_SOCKET_PATH = 100;
/**
 * How long to wait for another process to report its claim. A silent process may be paused, and counts as the holder.
 */
const PROBE_TIMEOUT_MS = 2000;
const RETRY_MS = 10;
/** How long a holder keeps writing after it last saw its socket. A process takes longer than this to start. */
const VERIFIED_MS = 50;
/** Makes `open` take an exclusive `flock` on macOS. Node has no name for it. */
const O_EXLOCK = 0x20;

/**
 * - `leaving`: the process closed the connection without a response, because it gave up or died.
 * - `unreachable`: the socket was created through another mount, so it is unknown whether its process runs.
 */
type Claim = 'held' | 'wanted' | 'leaving' | 'gone' | 'unreachable';

/**
 * Locks a directory for one process, without native code. Each contender listens on its own socket in a folder, then
 * probes all other sockets there. The kernel closes a socket however its process exits, and sockets work across
 * containers. A PID file has neither property.
 *
 * Each contender creates its socket before it probes, so at least one of two concurrent contenders sees the other. If
 * both do, the one with the lower name waits for the other to give up.
 *
 * A socket's name identifies the mount through which it was created. A socket that cannot be reached from here counts
 * as held until an administrator removes it, because no timeout can distinguish a dead holder from a paused one.
 */
export class DirectoryLock {
  readonly #folder: string;
  readonly #mount: string;
  readonly #name: string;
  readonly #server: Server;
  readonly #shortcut: Shortcut | undefined;
  #flock: FileHandle | undefined;
  #verifiedAt = Number.NEGATIVE_INFINITY;
  #verifying: Promise<void> | undefined;

  private constructor(folder: string, mount: string, server: Server, shortcut: Shortcut | undefined) {
    this.#folder = folder;
    this.#mount = mount;
    // At most 23 characters: older builds reserve no more for the name in a socket path.
    this.#name = `${randomBytes(5).toString('hex')}-${mount}`;
    this.#server = server;
    this.#shortcut = shortcut;
  }

  /**
   * @param folder The folder for the sockets. Created if it is missing.
   * @param holdsStore Whether the directory holds a store, which another process may still write to.
   * @throws {StorageLockedError} if this or another process holds the lock, or may hold it.
   */
  static async acquire(folder: string, holdsStore: boolean): Promise<DirectoryLock> {
    const created = await mkdir(folder, { recursive: true });
    // If the folder was removed under a holder, the holder must notice that first.
    if (created !== undefined && holdsStore) await setTimeout(2 * VERIFIED_MS);
    const mount = await mountOf(folder);
    let claim: Claim = 'wanted';
    const server = createServer((socket) => socket.on('error', () => undefined).end(claim));
    server.unref();
    const shortcut = isLong(folder) ? await shorten(folder) : undefined;
    const lock = new DirectoryLock(folder, mount, server, shortcut);
    try {
      if (process.platform === 'darwin') lock.#flock = await flock(path.dirname(folder));
      await lock.#listen();
      await lock.#waitForContenders();
      claim = 'held';
      return lock;
    } catch (error) {
      await lock.release();
      // Remove the new lock folder, so that another storage can use the directory.
      if (created !== undefined && error instanceof NoSocketsError) await rmdir(folder).catch(ignoreMissing);
      throw error;
    }
  }

  /**
   * Call it before each change of the directory. Without the socket, another process can take the directory.
   * @returns Undefined if the socket was seen a moment ago, as it mostly is. Rejects with `LockRemovedError`.
   */
  verify(): Promise<void> | undefined {
    const now = performance.now();
    if (now - this.#verifiedAt >= VERIFIED_MS) return this.#refresh().then(() => this.#verifySince(now));
    // Refresh early, so that a busy store never waits. If this fails, the branch above repeats the check when it is
    // due.
    if (now - this.#verifiedAt >= VERIFIED_MS / 2 && this.#verifying === undefined)
      this.#refresh().catch(() => undefined);
    return undefined;
  }

  /** The check that has just ended may have begun long before `time`. */
  #verifySince(time: number): Promise<void> | undefined {
    return time - this.#verifiedAt >= VERIFIED_MS ? this.#refresh() : undefined;
  }

  async release(): Promise<void> {
    try {
      await unlink(path.join(this.#folder, this.#name)).catch(ignoreMissing);
    } finally {
      this.#server.close();
      await this.#flock?.close();
      await this.#shortcut?.remove();
    }
  }

  #refresh(): Promise<void> {
    const startedAt = performance.now();
    this.#verifying ??= this.#hasSocket()
      .then((hasSocket) => {
        if (!hasSocket) throw new LockRemovedError(this.#folder);
        this.#verifiedAt = startedAt;
      })
      .finally(() => {
        this.#verifying = undefined;
      });
    return this.#verifying;
  }

  async #hasSocket(): Promise<boolean> {
    try {
      // NFS and FUSE answer `lstat` from their caches, so it is only the fallback.
      return await readdir(this.#folder).then(
        (names) => names.includes(this.#name),
        async (error: unknown) => {
          if (!isOutOfDescriptors(error)) throw error;
          return (await lstat(path.join(this.#folder, this.#name))).isSocket();
        },
      );
    } catch (error) {
      ignoreMissing(error);
      return false;
    }
  }

  /** Renames the socket only once it listens, so that it is never mistaken for the stale socket of a dead process. */
  async #listen(): Promise<void> {
    const tempName = `${randomBytes(8).toString('hex')}.new`;
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject).listen({ path: this.#socket(tempName), exclusive: true }, resolve);
    }).catch((error: unknown) => {
      if (!NO_SOCKETS.has(errorCode(error) ?? '')) throw error;
      throw new NoSocketsError(
        `${this.#folder} cannot be locked, since its file system does not support sockets: ` +
          (process.platform === 'win32'
            ? 'Windows needs storage rocksdb. Move data from another system with a backup and a restore'
            : 'use a directory on a local disk, or storage rocksdb'),
        error,
      );
    });
    await rename(path.join(this.#folder, tempName), path.join(this.#folder, this.#name));
  }

  /** Waits until every other contender is gone, and removes stale sockets. Throws if another process wins. */
  async #waitForContenders(): Promise<void> {
    const names = (await readdir(this.#folder)).filter((name) => name !== this.#name && !name.endsWith('.new'));
    for (const name of names) {
      for (;;) {
        const claim = await this.#probe(name);
        if (claim === 'gone') break;
        if (claim === 'unreachable') throw lockedElsewhere(this.#folder, name);
        if (claim === 'held' || (claim === 'wanted' && name < this.#name)) {
          throw inUseError(path.dirname(this.#folder));
        }
        await setTimeout(RETRY_MS);
      }
      await unlink(path.join(this.#folder, name)).catch(ignoreMissing);
    }
  }

  async #probe(name: string): Promise<Claim> {
    const socket = createConnection({ path: this.#socket(name) });
    try {
      return await new Promise<Claim>((resolve, reject) => {
        socket.setTimeout(PROBE_TIMEOUT_MS, () => {
          resolve('held');
        });
        socket.once('data', (data) => {
          resolve(data.toString('latin1') === 'wanted' ? 'wanted' : 'held');
        });
        socket.once('end', () => {
          resolve('leaving');
        });
        socket.once('error', (error) => {
          const code = errorCode(error) ?? '';
          if (code === 'ENOENT') resolve('gone');
          else if (code === 'ECONNREFUSED') resolve(canReach(this.#mount, name.split('-')[1]) ? 'gone' : 'unreachable');
          // The backlog is full, so the process is alive.
          else if (code === 'EAGAIN') resolve('held');
          else if (['ECONNRESET', 'EPIPE'].includes(code)) resolve('leaving');
          else reject(error);
        });
      });
    } finally {
      socket.destroy();
    }
  }

  #socket(name: string): string {
    return path.join(this.#shortcut?.path ?? this.#folder, name);
  }
}

function lockedElsewhere(folder: string, name: string): StorageLockedError {
  return new StorageLockedError(
    `${path.dirname(folder)} may be in use: it was locked on another machine, through another mount, before a reboot ` +
      'or by an older build, and this file system cannot show whether that process still runs. ' +
      `Stop it. If it has ended, remove ${path.join(folder, name)} and start again.`,
  );
}

/**
 * On macOS, the socket of a paused process refuses connections once its backlog is full, like that of a dead one. An
 * `flock` tells them apart.
 * @returns Undefined if the file system has no such locks.
 * @throws {StorageLockedError}
 */
async function flock(directory: string): Promise<FileHandle | undefined> {
  try {
    return await open(directory, constants.O_RDONLY | constants.O_NONBLOCK | O_EXLOCK);
  } catch (error) {
    if (errorCode(error) === 'EAGAIN') throw inUseError(directory);
    return undefined;
  }
}

/** A short alias for a folder's path, because socket paths are limited in length. */
interface Shortcut {
  readonly path: string;
  remove(): Promise<void>;
}

function isLong(folder: string): boolean {
  return Buffer.byteLength(folder) + 24 > MAX_SOCKET_PATH;
}

/** Uses `/proc/self/fd` on Linux, and a temporary symbolic link elsewhere. */
export async function shorten(folder: string, platform: string = process.platform): Promise<Shortcut> {
  if (platform === 'linux') {
    const handle = await open(folder, 'r');
    return { path: `/proc/self/fd/${handle.fd}`, remove: () => handle.close() };
  }
  const tempDirectory = await mkdtemp(path.join(tmpdir(), 'lol-'));
  const link = path.join(tempDirectory, 'l');
  await symlink(folder, link);
  return { path: link, remove: () => rm(tempDirectory, { recursive: true, force: true }) };
}

function ignoreMissing(error: unknown): void {
  if (errorCode(error) !== 'ENOENT') throw error;
}
