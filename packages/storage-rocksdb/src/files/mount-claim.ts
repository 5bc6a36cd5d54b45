import { createHash, randomBytes } from 'node:crypto';
import { readdir, rm, stat, statfs, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { StorageLockedError } from '@lolraft/raft-core';
import { kernelId } from '@lolraft/storage-kit/internal';

/** RocksDB ignores files with such names. */
const PREFIX = 'LOCK-';
/** The mount id used if the file system's locks apply across all its mounts. */
const COHERENT = 'coherent';

/** The types that Linux reports for file systems that may keep locks to one mount. */
const LOCKS_PER_MOUNT: ReadonlySet<number> = new Set([
  0x65735546, // FUSE, virtiofs
  0x01021997, // 9p
  0x786f4256, // shared folders of VirtualBox
]);

/**
 * Extends RocksDB's lock to file systems that keep locks to one mount. Each process makes an empty file that names its
 * mount, and then looks at the files of others. If the mounts are the same, RocksDB's lock decides. The file of another
 * mount counts as a lock until an administrator removes it.
 */
export class MountClaim {
  readonly #file: string;
  #others: string[] = [];

  private constructor(file: string) {
    this.#file = file;
  }

  /**
   * Call it before RocksDB opens the folder.
   * @throws {StorageLockedError} if a process may have it open through another mount.
   */
  static async make(folder: string): Promise<MountClaim> {
    const mount = await mountOf(folder);
    const own = `${PREFIX}${mount}-${randomBytes(6).toString('hex')}`;
    const claim = new MountClaim(path.join(folder, own));
    await writeFile(claim.#file, '');
    try {
      const others = (await readdir(folder)).filter((name) => name.startsWith(PREFIX) && name !== own);
      const foreign = others.find((name) => !name.startsWith(`${PREFIX}${mount}-`));
      if (foreign !== undefined) throw lockedElsewhere(folder, foreign);
      claim.#others = others.map((name) => path.join(folder, name));
      return claim;
    } catch (error) {
      await claim.release();
      throw error;
    }
  }

  /**
   * Call this while holding RocksDB's lock. The other files then belong to processes that have exited or will be
   * refused.
   */
  async removeOthers(): Promise<void> {
    for (const file of this.#others) await rm(file, { force: true });
  }

  release(): Promise<void> {
    return rm(this.#file, { force: true });
  }
}

async function mountOf(folder: string): Promise<string> {
  if (process.platform !== 'linux' || !LOCKS_PER_MOUNT.has((await statfs(folder)).type)) return COHERENT;
  const [kernel, { dev }] = await Promise.all([kernelId(), stat(folder)]);
  return createHash('sha256').update(`${kernel} ${dev}`).digest('hex').slice(0, 12);
}

function lockedElsewhere(folder: string, name: string): StorageLockedError {
  return new StorageLockedError(
    `${path.dirname(folder)} may be in use: it was locked on another machine, through another mount or before a ` +
      'reboot, and this file system cannot show whether that process still runs. ' +
      `Stop it. If it has ended, remove ${path.join(folder, name)} and start again.`,
  );
}
