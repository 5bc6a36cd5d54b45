import { constants, type Stats } from 'node:fs';
import { type FileHandle, link, lstat, mkdir, open, readdir, realpath, unlink } from 'node:fs/promises';
import { freeBytes, syncDirectory } from '@lolraft/storage-kit';
import { rename } from '@lolraft/storage-kit/internal';

/** The part of a file handle that this package uses. */
export type File = Pick<FileHandle, 'fd' | 'read' | 'write' | 'stat' | 'truncate' | 'datasync' | 'sync' | 'close'>;

/** All system calls of this package, so that tests can inject an error or a crash at each. */
export interface FileSystem {
  readonly open: (file: string, flags: number) => Promise<File>;
  readonly mkdir: (directory: string) => Promise<void>;
  /** Makes the names in a directory durable. */
  readonly syncDirectory: (directory: string) => Promise<void>;
  readonly rename: (from: string, to: string) => Promise<void>;
  readonly link: (from: string, to: string) => Promise<void>;
  readonly unlink: (file: string) => Promise<void>;
  readonly readdir: (directory: string) => Promise<string[]>;
  readonly lstat: (file: string) => Promise<Stats>;
  readonly realpath: (file: string) => Promise<string>;
  /** Bytes that this process may still write to the disk. */
  readonly freeBytes: (directory: string) => Promise<number>;
}

/** The store writes only regular files, so it never follows a symbolic link. */
const NO_FOLLOW = (constants as { readonly O_NOFOLLOW?: number }).O_NOFOLLOW ?? 0;

export const READ = constants.O_RDONLY | NO_FOLLOW;
export const CREATE = constants.O_RDWR | constants.O_CREAT | NO_FOLLOW;

export const nodeFileSystem: FileSystem = {
  open: (file, flags) => open(file, flags, 0o600),
  mkdir: async (directory) => {
    // Owner only: snapshots contain all of the application's data.
    await mkdir(directory, { mode: 0o700 });
  },
  syncDirectory,
  rename,
  link: (from, to) => link(from, to),
  unlink: (file) => unlink(file),
  readdir: (directory) => readdir(directory),
  lstat: (file) => lstat(file),
  realpath: (file) => realpath(file),
  freeBytes,
};
