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
import { isOutOfDescriptors } from './descriptors.js';
import { errorCode } from './durable.js';
import { canReach, mountOf } from './mount.js';

/** The file system of the directory takes no sockets, so that this storage cannot lock one there. */
export class NoSocketsError extends StorageFailedError {}

/** The socket of a running holder was removed. */
export class LockRemovedError extends Error {
  constructor(folder: string) {
    super(`its lock in ${folder} was removed`);
  }
}

/** What systems say of a folder that takes files and no sockets. */
const NO_SOCKETS: ReadonlySet<string> = new Set(['EPERM', 'EACCES', 'EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS']);
/** Bytes of a path that every system takes for a socket. */
const MAX_SOCKET_PATH = 100;
/** How long a process that is there may take to say whether it holds the directory; one that is paused holds it. */
const ANSWER_MS = 2000;
const AGAIN_MS = 10;
/** How long a holder goes on writing after it has last seen its socket. A process takes longer than this to start. */
const VERIFIED_MS = 50;
/** Makes `open` take an exclusive `flock` on macOS. Node has no name for it. */
const O_EXLOCK = 0x20;

/**
 * `leaving`: it hung up without a word, as one does that gives up, or dies, while it is asked.
 * `unreachable`: the socket was made through another mount, so nothing shows whether its process runs.
 */
type Claim = 'held' | 'wanted' | 'leaving' | 'gone' | 'unreachable';

/**
 * Keeps a directory for one process, without native code. Whoever wants it puts a socket of its own into a folder and listens,
 * and then asks at all other sockets there. The system ends a socket with its process, however that ended, and
 * tells it apart in other containers too; a file with a process number in it could do neither.
 *
 * Of two that come at once, each has put its socket there before it looks, so that one of them at least sees the other. Where
 * both do, the one whose name is lower waits for the other to leave.
 *
 * The name of a socket says through which mount it was made. A socket that cannot be reached from here counts as held
 * until an administrator removes it. No timeout could tell a dead holder from a paused one.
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
    // At most 23 letters: older builds leave no more room for a name in the path of a socket.
    this.#name = `${randomBytes(5).toString('hex')}-${mount}`;
    this.#server = server;
    this.#shortcut = shortcut;
  }

  /**
   * @param folder For the sockets; is made where it is missing.
   * @param holdsStore Whether the directory holds a store, which another process may still write to.
   * @throws {StorageLockedError} if another process has it or may have it, or this one has.
   */
  static async acquire(folder: string, holdsStore: boolean): Promise<DirectoryLock> {
    const made = await mkdir(folder, { recursive: true });
    // If the folder was removed under a holder, the holder must notice that first.
    if (made !== undefined && holdsStore) await setTimeout(2 * VERIFIED_MS);
    const mount = await mountOf(folder);
    let claim: Claim = 'wanted';
    const server = createServer((socket) => socket.on('error', () => undefined).end(claim));
    server.unref();
    const shortcut = isLong(folder) ? await shorten(folder) : undefined;
    const lock = new DirectoryLock(folder, mount, server, shortcut);
    try {
      if (process.platform === 'darwin') lock.#flock = await flock(path.dirname(folder));
      await lock.#listen();
      await lock.#outlast();
      claim = 'held';
      return lock;
    } catch (error) {
      await lock.release();
      // Another storage may take the directory, if it is as it was.
      if (made !== undefined && error instanceof NoSocketsError) await rmdir(folder).catch(ignoreMissing);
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
    // Early, so that a busy store never waits for it. If it fails, it is repeated above when the time is up.
    if (now - this.#verifiedAt >= VERIFIED_MS / 2 && this.#verifying === undefined)
      this.#refresh().catch(() => undefined);
    return undefined;
  }

  /** The check that has just ended may have begun long before `time`. */
  #verifySince(time: number): Promise<void> | undefined {
    return time - this.#verifiedAt >= VERIFIED_MS ? this.#refresh() : undefined;
  }

  async release(): Promise<void> {
    await unlink(path.join(this.#folder, this.#name)).catch(ignoreMissing);
    this.#server.close();
    await this.#flock?.close();
    await this.#shortcut?.remove();
  }

  #refresh(): Promise<void> {
    const begun = performance.now();
    this.#verifying ??= this.#hasSocket()
      .then((hasSocket) => {
        if (!hasSocket) throw new LockRemovedError(this.#folder);
        this.#verifiedAt = begun;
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

  /** The socket has its name only once it listens: with its name it is never taken for one that a process has left. */
  async #listen(): Promise<void> {
    const draft = `${randomBytes(8).toString('hex')}.new`;
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject).listen({ path: this.#socket(draft), exclusive: true }, resolve);
    }).catch((error: unknown) => {
      if (!NO_SOCKETS.has(errorCode(error) ?? '')) throw error;
      throw new NoSocketsError(
        `${this.#folder} cannot be locked, since its file system takes no sockets: name a directory on a local disk, or have storage rocksdb keep it`,
        error,
      );
    });
    await rename(path.join(this.#folder, draft), path.join(this.#folder, this.#name));
  }

  /** Looks at every other socket until none is left. */
  async #outlast(): Promise<void> {
    const names = (await readdir(this.#folder)).filter((name) => name !== this.#name && !name.endsWith('.new'));
    for (const name of names) {
      for (;;) {
        const claim = await this.#ask(name);
        if (claim === 'gone') break;
        if (claim === 'unreachable') throw lockedElsewhere(this.#folder, name);
        if (claim === 'held' || (claim === 'wanted' && name < this.#name)) {
          throw inUse(path.dirname(this.#folder));
        }
        await setTimeout(AGAIN_MS);
      }
      await unlink(path.join(this.#folder, name)).catch(ignoreMissing);
    }
  }

  async #ask(name: string): Promise<Claim> {
    const socket = createConnection({ path: this.#socket(name) });
    try {
      return await new Promise<Claim>((resolve, reject) => {
        socket.setTimeout(ANSWER_MS, () => {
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
          // A process with more callers than it takes is there.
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

function inUse(directory: string): StorageLockedError {
  return new StorageLockedError(
    `${directory} is in use: another process, or another store in this one, has it open. ` +
      'Stop the other one, or give this node a data directory of its own.',
  );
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
    if (errorCode(error) === 'EAGAIN') throw inUse(directory);
    return undefined;
  }
}

/** Another path of a folder, for sockets, whose paths must be short. */
interface Shortcut {
  readonly path: string;
  remove(): Promise<void>;
}

function isLong(folder: string): boolean {
  return Buffer.byteLength(folder) + 24 > MAX_SOCKET_PATH;
}

/** Linux has a short path for what is open; elsewhere a link is one. */
export async function shorten(folder: string, platform: string = process.platform): Promise<Shortcut> {
  if (platform === 'linux') {
    const handle = await open(folder, 'r');
    return { path: `/proc/self/fd/${handle.fd}`, remove: () => handle.close() };
  }
  const place = await mkdtemp(path.join(tmpdir(), 'lol-'));
  const link = path.join(place, 'l');
  await symlink(folder, link);
  return { path: link, remove: () => rm(place, { recursive: true, force: true }) };
}

function ignoreMissing(error: unknown): void {
  if (errorCode(error) !== 'ENOENT') throw error;
}
