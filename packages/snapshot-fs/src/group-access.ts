import type { Stats } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { errorCode } from '@lolraft/storage-kit';

const SET_GROUP_ID = 0o2000;
/** The user is not in the group, or the mount's options decide owners and modes. */
const NOT_CHANGEABLE: readonly unknown[] = ['EPERM', 'EACCES', 'EINVAL', 'ENOTSUP', 'ENOSYS'];

/** What the users of a group may do in an archive. All other users but the owner may do nothing. */
export interface GroupAccess {
  readonly gid: number;
  /** The group's bits of a folder's mode. */
  readonly bits: number;
}

/** Undefined unless the folder is set up for a group. The usual 0755, and the 1777 of `/tmp`, are not. */
export function groupAccessOf(folder: Stats | undefined): GroupAccess | undefined {
  if (folder === undefined) return undefined;
  const { mode, gid } = folder;
  const bits = mode & 0o070;
  const isAboveOthers = ((bits >> 3) & ~mode) !== 0;
  return isAboveOthers || (mode & SET_GROUP_ID) !== 0 ? { gid, bits } : undefined;
}

/** For a new archive. Its parent has other uses too, so only the set-group-ID bit shows an intent to share. */
export function inheritedAccessOf(parent: Stats | undefined): GroupAccess | undefined {
  return ((parent?.mode ?? 0) & SET_GROUP_ID) === 0 ? undefined : groupAccessOf(parent);
}

/** Whether this user's folder lacks the access, as after a crash just after its creation. */
export function lacksAccess(folder: Stats, { gid, bits }: GroupAccess): boolean {
  const isOwn = folder.isDirectory() && folder.uid === process.geteuid?.();
  return isOwn && (folder.gid !== gid || (folder.mode & bits) !== bits);
}

/** Gives the group its access to a private file or folder, whatever the umask. No other group ever gets it. */
export async function share(handle: FileHandle, { gid, bits }: GroupAccess): Promise<void> {
  const found = await handle.stat();
  try {
    if (found.gid !== gid) await handle.chown(-1, gid);
    await handle.chmod(found.isDirectory() ? SET_GROUP_ID | 0o700 | bits : 0o600 | (bits & 0o040));
  } catch (error) {
    // A private backup is better than none. A member that cannot use it reports that.
    if (!NOT_CHANGEABLE.includes(errorCode(error))) throw error;
  }
}
