import { createHash } from 'node:crypto';
import { stat, statfs } from 'node:fs/promises';
import { kernelId } from '@lolraft/storage-kit/internal';

const LOCAL = 'l';
const SHARED = 's';
const HASH_LETTERS = 11;

/** The types that Linux reports for file systems which one kernel mounts at a time. */
const LOCAL_TYPES: ReadonlySet<number> = new Set([
  0xef53, // ext2, ext3, ext4
  0x58465342, // XFS
  0x9123683e, // Btrfs
  0x2fc12fc1, // ZFS
  0xf2f52010, // F2FS
  0xca451a4e, // bcachefs
  0x01021994, // tmpfs
  0x858458f6, // ramfs
  0x794c7630, // overlay
]);

/**
 * Names the mount through which this process sees a folder, in 12 letters. Containers and bind mounts of one mount get
 * the same name. Other machines, later boots and other mounts of the same files get other names.
 */
export async function mountOf(folder: string): Promise<string> {
  const [kernel, { dev }, local] = await Promise.all([kernelId(), stat(folder), isLocal(folder)]);
  const hash = createHash('sha256').update(`${kernel} ${dev}`).digest('hex');
  return `${local ? LOCAL : SHARED}${hash.slice(0, HASH_LETTERS)}`;
}

/**
 * Whether a process can reach every live socket that was made through another mount. A socket belongs to one inode of
 * one kernel. So the mounts must be the same, or both local: then the other one has ended, or the files are a copy.
 * @param other Undefined for sockets of older builds, which do not name their mount.
 */
export function canReach(own: string, other: string | undefined): boolean {
  return own === other || (own.startsWith(LOCAL) && other?.startsWith(SHARED) !== true);
}

async function isLocal(folder: string): Promise<boolean> {
  const { type } = await statfs(folder, { bigint: true });
  if (process.platform === 'linux') return LOCAL_TYPES.has(Number(BigInt.asUintN(32, type)));
  // macOS has no fixed numbers for its file systems.
  return type === (await statfs('/', { bigint: true })).type;
}
